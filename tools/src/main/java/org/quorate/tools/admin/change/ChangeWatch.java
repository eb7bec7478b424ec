package org.quorate.tools.admin.change;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.api.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.RefusedException;

/** The services that a change touches, as this node's rgmanager reports them. */
record ChangeWatch(Paths paths, SettleWait settle, Touched touched, Moment began) implements ChangeRun.Watch {
    @Override
    public ChangeRun.End await() throws IOException {
        var ended = ask(settle.limit());
        if (ended.result() == ServiceResult.FAILURE) {
            return new ChangeRun.End(ChangeRun.Result.FAILED, ended.why());
        }
        return new ChangeRun.End(ended.result() == ServiceResult.SUCCESS ? ChangeRun.Result.DONE
                : ChangeRun.Result.UNSETTLED,
                settle.inWords(ended.result()) + (ended.why().isEmpty() ? "." : ": " + ended.why()));
    }

    @Override
    public Optional<String> failure() {
        try {
            return Optional.of(ask(Duration.ZERO)).filter(ended -> ended.result() == ServiceResult.FAILURE)
                    .map(RgReply.Ended::why);
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private RgReply.Ended ask(Duration limit) throws IOException {
        return SettleWait.reporting(paths, ActiveConfig.PROGRAM, System.err, (client, waiting) -> {
            try {
                return client.awaitChange(touched, began.until(Clock.MONOTONIC.now()), limit, waiting);
            } catch (RefusedException notRestarted) {
                // An archive may have been unpacked over the daemons of 0.4.0, and commands must still stop those.
                return client.awaitSettled(limit, waiting);
            }
        });
    }
}

package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.RefusedException;

/** The wait for the services that a change touches, from the moment at which it began. */
public record ChangeWatch(Paths paths, SettleWait settle, Touched touched, Moment began) implements ChangeRun.Watch {
    @Override
    public ChangeRun.End await() throws IOException {
        return endOf(askHere(settle.limit()));
    }

    /**
     * Waits by asking another member, once this node's rgmanager has stopped. Returns the trouble if a service has
     * failed or is late, and prints any other outcome.
     */
    public Optional<String> awaitThrough(String member, PrintWriter progress) throws IOException {
        var deadline = Clock.MONOTONIC.now().plus(settle.limit());
        var ended = reporting((_, waiting) -> {
            var answer = ask(member);
            while (answer.result() == ServiceResult.TRY_AGAIN && Clock.MONOTONIC.now().isBefore(deadline)) {
                waiting.accept(answer.why());
                answer = ask(member);
            }
            return answer;
        });
        if (ended.result() == ServiceResult.FAILURE || ended.result() == ServiceResult.TRY_AGAIN) {
            return Optional.of(ended.why());
        }
        progress.println(endOf(ended).message());
        return Optional.empty();
    }

    @Override
    public Optional<String> failure() {
        try {
            return Optional.of(askHere(Duration.ZERO)).filter(ended -> ended.result() == ServiceResult.FAILURE)
                    .map(RgReply.Ended::why);
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    private ChangeRun.End endOf(RgReply.Ended ended) {
        if (ended.result() == ServiceResult.FAILURE) {
            return new ChangeRun.End(ChangeRun.Result.FAILED, ended.why());
        }
        return new ChangeRun.End(ended.result() == ServiceResult.SUCCESS ? ChangeRun.Result.DONE
                : ChangeRun.Result.UNSETTLED,
                settle.inWords(ended.result()) + (ended.why().isEmpty() ? "." : ": " + ended.why()));
    }

    private RgReply.Ended askHere(Duration limit) throws IOException {
        return reporting((client, waiting) -> client.awaitChange(touched, age(), limit, waiting));
    }

    /** The member waits a few seconds for the services before it answers. */
    private RgReply.Ended ask(String member) {
        var unknown = new RgReply.Ended(ServiceResult.NO_NODE, 0, "ccsd does not answer");
        try {
            return new LocalDaemon<>(paths.socket("ccsd"), CcsProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new MemberRequest.ChangeQuery(member, touched, age().toMillis()))
                    .map(MemberReply.ChangeState::ended).orElse(unknown);
        } catch (IOException | RefusedException silent) {
            return unknown;
        }
    }

    private RgReply.Ended reporting(SettleWait.Call call) throws IOException {
        return SettleWait.reporting(paths, ActiveConfig.PROGRAM, System.err, call);
    }

    private Duration age() {
        return began.until(Clock.MONOTONIC.now());
    }
}

package org.quorate.tools.admin.node;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceResult;
import org.quorate.api.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.RefusedException;
import org.quorate.wire.internal.InternalClient;
import org.quorate.wire.internal.InternalReply;
import org.quorate.wire.internal.InternalRequest;

/** The wait for the services that leave this node, once its rgmanager has stopped. Another member reports them. */
record Handover(Paths paths, String member, Touched moving, SettleWait settle) {
    /** Empty if no service moves. */
    static Optional<Handover> of(Paths paths, String member, Effect effect, SettleWait settle) {
        var moving = effect.services().stream().filter(one -> one.interrupted() && !one.stranded())
                .map(one -> ServiceName.parse(one.name())).toList();
        return Optional.of(new Handover(paths, member, Touched.ofServices(moving), settle))
                .filter(_ -> !moving.isEmpty());
    }

    /** Returns why they have not passed a check, if one has failed or is late. */
    Optional<String> await(Moment began, PrintWriter progress) {
        var deadline = Clock.MONOTONIC.now().plus(settle.limit());
        var ended = new AtomicReference<>(ask(began));
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err, () -> ended.get().why())) {
            while (ended.get().result() == ServiceResult.TRY_AGAIN && Clock.MONOTONIC.now().isBefore(deadline)) {
                ended.set(ask(began));
            }
        }
        var result = ended.get().result();
        String why = ended.get().why();
        if (result == ServiceResult.FAILURE || result == ServiceResult.TRY_AGAIN) {
            return Optional.of(why);
        }
        progress.println(settle.inWords(result) + (why.isEmpty() ? "." : ": " + why));
        return Optional.empty();
    }

    private RgReply.Ended ask(Moment began) {
        var unknown = new RgReply.Ended(ServiceResult.NO_NODE, 0, "ccsd does not answer, or has an older release");
        try {
            return new InternalClient(paths.socket("ccsd"), ActiveConfig.PROGRAM)
                    .ask(new InternalRequest.ChangeQuery(member, moving, began.until(Clock.MONOTONIC.now()).toMillis()))
                    .map(reply -> ((InternalReply.ChangeState) reply).ended()).orElse(unknown);
        } catch (IOException | RefusedException silent) {
            return unknown;
        }
    }
}

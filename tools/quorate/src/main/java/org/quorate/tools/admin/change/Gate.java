package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.Optional;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.tools.service.SettleWait;

/** The course of a change for a command that makes many. None of them is ever forced. */
public record Gate(Paths paths, SettleWait settle) {
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(200);

    /** Makes a change and waits for its services, or fails with the reason. */
    public void pass(PlannedChange planned) throws IOException, InterruptedException {
        var change = SilentNodes.read(paths).objectTo(planned);
        require(change.effect());
        carryOut(change);
    }

    private void carryOut(PlannedChange change) throws IOException, InterruptedException {
        var end = new ChangeRun(false, Consent.NONE, Undoing.NEVER, paths, new PrintWriter(Writer.nullWriter()), true)
                .run(new PlannedChange(change.effect(), change.changes(), change.settles(), change.action()),
                        Optional.of(touched -> new ChangeWatch(paths, settle, touched, Clock.MONOTONIC.now())));
        if (end.result().exitStatus() != 0) {
            throw new IOException(end.message());
        }
    }

    /**
     * Fails unless services keep running for a time, and then pass a check.
     *
     * @param stopped says which of them has stopped meanwhile, if one has
     */
    public void keep(Touched services, Duration time, Patience.Look stopped) throws IOException, InterruptedException {
        var watch = new ChangeWatch(paths, settle, services, Clock.MONOTONIC.now());
        var trouble = stopped.missing();
        while (trouble.isEmpty() && Clock.MONOTONIC.now().isBefore(watch.began().plus(time))) {
            Thread.sleep(LOOK_INTERVAL);
            trouble = stopped.missing();
        }
        if (trouble.isEmpty()) {
            carryOut(PlannedChange.of(Effect.NONE.touching(services), _ -> { }));
            trouble = stopped.missing();
        }
        var failure = watch.failure();
        if (failure.isPresent() || trouble.isPresent()) {
            throw new IOException(failure.orElseGet(trouble::orElseThrow));
        }
    }

    /** Fails if an effect has an objection. */
    private static void require(Effect effect) throws IOException {
        if (!effect.objections().isEmpty()) {
            throw new IOException("it was not begun, because " + String.join("; ", effect.objections()));
        }
    }
}

package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.Optional;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.tools.service.SettleWait;

/** The course of a change for a command that makes many. None of them is ever forced. */
public record Gate(Paths paths, SettleWait settle) {
    /** Makes a change and waits for its services, or fails with the reason. */
    public void pass(PlannedChange planned) throws IOException, InterruptedException {
        var change = SilentNodes.read(paths).objectTo(planned);
        require(change.effect());
        var end = new ChangeRun(false, false, false, paths, new PrintWriter(Writer.nullWriter()), true)
                .run(new PlannedChange(change.effect(), change.changes(), change.settles(), change.action()),
                        Optional.of(touched -> new ChangeWatch(paths, settle, touched, Clock.MONOTONIC.now())));
        if (end.result().exitStatus() != 0) {
            throw new IOException(end.message());
        }
    }

    /** Fails if an effect would need {@code --force}. */
    public static void require(Effect effect) throws IOException {
        if (!effect.objections().isEmpty()) {
            throw new IOException("it was not begun, because " + String.join("; ", effect.objections()));
        }
    }
}

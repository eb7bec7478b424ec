package org.quorate.tools.ccs.edit;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.quorate.tools.service.SettleWait;

/** Stands for a cluster that takes a changed file, or does not. */
final class FakeUpdate implements Edits.Update {
    /** For each update whether it was forced. */
    final List<Boolean> forced = new ArrayList<>();
    Edits.Outcome outcome = Edits.Outcome.IN_FORCE;
    boolean inForce = true;
    private final PrintStream out;

    /** Prints there what it is to predict. */
    FakeUpdate(PrintStream out) {
        this.out = out;
    }

    @Override
    public Edits.Outcome run(Path file, byte[] before, boolean insisted) {
        forced.add(insisted);
        return outcome;
    }

    @Override
    public int dryRun(Path file, byte[] changed) {
        out.writeBytes(changed);
        return 0;
    }

    @Override
    public int settle(SettleWait wait) {
        out.println("waits for " + wait.limit().toSeconds() + " s");
        return 0;
    }

    @Override
    public boolean isInForce(byte[] file) {
        return inForce;
    }

    @Override
    public byte[] withoutChange(byte[] before) {
        return before;
    }
}

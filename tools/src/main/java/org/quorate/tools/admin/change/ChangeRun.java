package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;

/** One change on its course: its effect is printed, it is refused or carried out, and the cluster settles. */
record ChangeRun(boolean dryRun, boolean force, PrintWriter progress) {
    /** How a run has ended. A failure is an {@link IOException} instead. */
    enum Result {
        DONE(0),
        UNCHANGED(0),
        PREDICTED(0),
        REFUSED(4),
        UNSETTLED(5);

        private final int exitStatus;

        Result(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }
    }

    record End(Result result, String message) {
        String json(PlannedChange change) {
            var effect = change.effect();
            return JsonText.of(JsonText.object("result", result.name().toLowerCase(Locale.ROOT),
                    "changed", change.changes() && result != Result.REFUSED, "message", message,
                    "notes", effect.notes(), "services", effect.services().stream().map(one -> JsonText.object(
                            "name", one.name(), "interrupted", one.interrupted(), "stranded", one.stranded(),
                            "lines", one.lines())).toList(),
                    "needsForce", effect.objections()));
        }
    }

    /** Waits until the cluster has settled. */
    @FunctionalInterface
    interface Wait {
        End await() throws IOException;
    }

    End run(PlannedChange change, Optional<Wait> wait) throws IOException, InterruptedException {
        var effect = change.effect();
        (change.changes() ? effect.lines() : effect.notes()).forEach(line -> progress.println(Table.printable(line)));
        if (!force && !effect.objections().isEmpty()) {
            return new End(Result.REFUSED, "nothing was changed, because " + String.join("; ", effect.objections())
                    + ". Add --force to go ahead");
        }
        if (dryRun && effect.fails()) {
            throw new IOException("nothing was changed, and without --dry-run the order would fail");
        }
        if (!dryRun) {
            change.action().run(progress);
        }
        if (dryRun || !change.changes()) {
            return new End(change.changes() ? Result.PREDICTED : Result.UNCHANGED, "Nothing was changed.");
        }
        return change.settles() && wait.isPresent() ? wait.get().await() : new End(Result.DONE, "Done.");
    }
}

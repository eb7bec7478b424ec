package org.quorate.tools.admin.walk;

import org.quorate.walk.Journal;

/** How the command ends, and its last line. */
record Conclusion(Result result, String message) {
    /** The results, each with its exit status. */
    enum Result {
        PASSED(0),
        PLANNED(0),
        STARTED(0),
        ABORTED(0),
        FAILED(1),
        REFUSED(4),
        UNFINISHED(5);

        private final int exitStatus;

        Result(int exitStatus) {
            this.exitStatus = exitStatus;
        }

        int exitStatus() {
            return exitStatus;
        }
    }

    /** That of a walk that is over. */
    static Conclusion of(Journal journal) {
        String drained = journal.drained().map(node -> node + " stays drained; when it is fit for services, run"
                + " 'quorate node resume " + node + "'").orElse("");
        if (!journal.failures().isEmpty()) {
            return new Conclusion(Result.FAILED, String.join("; ", journal.failures())
                    + (drained.isEmpty() ? "" : ". " + drained));
        }
        String end = drained.isEmpty() ? "" : " " + drained + ".";
        return journal.isAborted() ? new Conclusion(Result.ABORTED, "It was aborted, and has cleaned up." + end)
                : new Conclusion(Result.PASSED, "All steps have passed." + end);
    }
}

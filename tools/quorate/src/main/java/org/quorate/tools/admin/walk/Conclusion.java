package org.quorate.tools.admin.walk;

import java.util.Optional;
import java.util.stream.Stream;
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
            return new Conclusion(Result.FAILED, Stream.of(String.join("; ", journal.failures()),
                    progress(journal).orElse(""), drained).filter(part -> !part.isEmpty())
                    .reduce((first, next) -> first + (first.matches("(?s).*[.?!]") ? " " : ". ") + next).orElseThrow());
        }
        String end = drained.isEmpty() ? "" : " " + drained + ".";
        return journal.isAborted() ? new Conclusion(Result.ABORTED, "It was aborted, and has cleaned up."
                + progress(journal).map(words -> " " + words + ".").orElse("") + end)
                : new Conclusion(Result.PASSED, "All steps have passed." + end);
    }

    /** Names the nodes of a patch that has passed, and to which no service has come afterwards. */
    static Optional<String> untried(Journal journal) {
        var course = new StepChooser(journal);
        var nodes = course.nodesWithWork().stream().filter(node -> !course.isTried(node)).toList();
        return nodes.isEmpty() ? Optional.empty() : Optional.of("No service has been tried on "
                + String.join(", ", nodes) + " since the patch; 'quorate drill' does that.");
    }

    /** Says how far a patch has come that has left its nodes in different states. */
    private static Optional<String> progress(Journal journal) {
        var course = new StepChooser(journal);
        var patched = course.nodesWithWork().stream().filter(course::isPatched).toList();
        var others = course.nodesWithWork().stream().filter(node -> !patched.contains(node)).toList();
        return patched.isEmpty() || others.isEmpty() ? Optional.empty()
                : Optional.of("Patched: " + String.join(", ", patched) + "; not patched: " + String.join(", ", others));
    }
}

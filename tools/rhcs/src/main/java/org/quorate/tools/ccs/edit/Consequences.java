package org.quorate.tools.ccs.edit;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.agents.FileFindings;
import org.quorate.config.validation.ClusterValidation;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Problem;
import org.quorate.system.Paths;

/** The problems that an edit adds to a file. */
final class Consequences {
    /** Who moves a resource to a new service removes it from the old one next. */
    private static final String IN_PASSING = "resource-reused";

    private final byte[] before;
    private final byte[] after;

    Consequences(byte[] before, byte[] after) {
        this.before = before;
        this.after = after;
    }

    /**
     * Refuses a change that adds an error in its own lines. Errors elsewhere are left to the validator: a further
     * change may mend them, as where a third node comes into a cluster for two.
     */
    void judge() throws Refusal {
        List<Problem> fresh = Problem.added(errors(before), errors(after));
        int first = lines(start());
        int last = lines(after.length - end());
        for (Problem error : fresh) {
            boolean added = error.at().line() >= first && error.at().line() <= last;
            if (added && after.length > before.length && !error.code().equals(IN_PASSING)) {
                throw refusal(error, "");
            }
        }
    }

    /**
     * Refuses a change that adds an error anywhere; gives back the warnings that it adds.
     *
     * @param draft  whether the file is not to be in force at once, so that further changes may mend it
     * @param forced whether a draft may have errors
     */
    List<Problem> judgeAll(Paths paths, boolean draft, boolean forced) throws Refusal {
        List<Problem> fresh = Problem.added(FileFindings.of(ClusterFile.parse(before), paths).problems(),
                FileFindings.of(ClusterFile.parse(after), paths).problems());
        Optional<Problem> error = fresh.stream().filter(Problem::isError).findFirst();
        if (error.isPresent() && !(draft && forced)) {
            throw refusal(error.get(), draft
                    ? " (--force writes it anyway, so that a later change can fix it)" : "");
        }
        return fresh.stream().filter(problem -> problem.severity() != Problem.Severity.NOTICE).toList();
    }

    /** Without its place: that is one in a file that is not written. */
    private static Refusal refusal(Problem error, String advice) {
        return Refusal.of(error.what() + (error.remedy().isEmpty() ? "" : "; " + error.remedy()) + advice);
    }

    private static List<Problem> errors(byte[] bytes) {
        return ClusterValidation.of(ClusterFile.parse(bytes)).problems().stream().filter(Problem::isError).toList();
    }

    /** How many bytes are the same at the beginning. */
    private int start() {
        return Math.max(0, Arrays.mismatch(before, after));
    }

    /** How many are the same at the end, besides. */
    private int end() {
        int most = Math.min(before.length, after.length) - start();
        int end = 0;
        while (end < most && before[before.length - 1 - end] == after[after.length - 1 - end]) {
            end++;
        }
        return end;
    }

    /** The line in which a byte stands. */
    private int lines(int offset) {
        int line = 1;
        for (int i = 0; i < offset; i++) {
            boolean ends = after[i] == '\n' || after[i] == '\r' && (i + 1 == after.length || after[i + 1] != '\n');
            line += ends ? 1 : 0;
        }
        return line;
    }
}

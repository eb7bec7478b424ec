package org.quorate.agents.ready;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.agents.AgentSecrets;
import org.quorate.cause.FailureCause;

/**
 * The result of a {@link Question}.
 *
 * @param lines    the findings, each with its kind as the first word
 * @param untested why there is no result; else empty
 */
record Answer(List<String> lines, String untested) {
    static final Answer READY = new Answer(List.of(), "");

    private static final Pattern FINDING = Pattern.compile("(lacks|network|boot|essential) .+");
    /** What new values would mean to the running resource. */
    private static final Pattern REMARK = Pattern.compile("(restart|note) .+");
    private static final int MOST_LINES = 10;
    private static final int LONGEST_LINE = 400;
    private static final int INVALID_ARGUMENTS = 2;
    private static final int UNIMPLEMENTED = 3;
    private static final int NOT_INSTALLED = 5;
    private static final int NOT_CONFIGURED = 6;

    static Answer none(String why) {
        return new Answer(List.of(), why);
    }

    static Answer of(Question question, int status, String output) {
        var lines = output.lines().map(line -> line.substring(0, Math.min(line.length(), LONGEST_LINE)))
                .map(line -> line.replaceAll("\\p{Cc}", " "));
        if (status == 0 && question.form() == Question.Form.READY) {
            return new Answer(lines.filter(REMARK.asMatchPredicate()).limit(MOST_LINES).toList(), "");
        } else if (status == 0 || status == UNIMPLEMENTED) {
            return READY;
        }
        var failed = none("its agent exits with " + status);
        if (question.form() != Question.Form.READY) {
            return status > NOT_CONFIGURED ? failed : ofValidation(question, status, output);
        }
        if (status == INVALID_ARGUMENTS || status == NOT_CONFIGURED) {
            return new Answer(List.of("lacks valid attributes for " + question.agent()), "");
        }
        var findings = lines.filter(FINDING.asMatchPredicate()).limit(MOST_LINES).toList();
        return status == NOT_INSTALLED && !findings.isEmpty() ? new Answer(findings, "") : failed;
    }

    /** The agent's own words stand behind its path, which is where {@code Withheld} cuts a lack for other users. */
    private static Answer ofValidation(Question question, int status, String output) {
        if (question.form() == Question.Form.VALIDATE_INSTALLATION && status != NOT_INSTALLED) {
            return READY;
        }
        String reason = FailureCause.of(output, AgentSecrets.hiding(question.environment())).text();
        return new Answer(List.of("lacks setup that satisfies " + question.agent() + " (validate-all exits with "
                + status + (reason.isEmpty() ? "" : ": " + reason) + ")"), "");
    }

    /** The findings of one kind, without that word. */
    Stream<String> findings(String kind) {
        return lines.stream().filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1));
    }
}

package org.quorate.tools.admin.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.wording.Prose;

/**
 * The words for a {@link Topic}.
 *
 * @param self this node
 * @param time writes a wall-clock time in milliseconds
 */
record TopicText(Topic topic, String self, LongFunction<String> time) {
    /** The problem in one line, such as {@code web is down (since 13:36; also: db, mail)}. */
    String title() {
        var first = topic.first();
        var remarks = new ArrayList<String>();
        if (first.sinceMs() > 0) {
            boolean moment = first.is(ProblemKind.SERVICE_RECOVERED, ProblemKind.SERVICE_GIVEN_UP,
                    ProblemKind.START_FAILED, ProblemKind.NODE_ABSENT);
            remarks.add((moment ? "at " : "since ") + time.apply(first.sinceMs()));
        }
        if (!first.seenBy().isEmpty() && !first.seenBy().equals(self) && !first.names().contains(first.seenBy())) {
            remarks.add("seen by " + first.seenBy());
        }
        if (topic.alike().size() > 1) {
            remarks.add("also: " + some(topic.labels().subList(1, topic.alike().size())));
        }
        return first.title() + (remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")");
    }

    /** The paragraphs below the title: the causes, then what to do. */
    List<Prose> details() {
        var first = topic.first();
        var paragraphs = new ArrayList<>(causes());
        paragraphs.add(first.accepted()
                ? Prose.of("Until {0}: {1}", time.apply(first.acceptedUntilMs()), first.acceptedReason())
                : first.markedRemedy());
        if (topic.alike().size() > Topic.FEW + 1
                || !first.accepted() && topic.alike().stream().anyMatch(one -> !one.remedy().equals(first.remedy()))) {
            paragraphs.add(Prose.of("Likewise for the others; `quorate status --all` spells that out."));
        }
        topic.lastVote().ifPresent(vote -> paragraphs.add(Prose.of(
                "Meanwhile, quorum depends on {0}: one more failure there stops all services.", vote.names())));
        return paragraphs;
    }

    private List<Prose> causes() {
        if (!topic.failedStarts().isEmpty()) {
            var nodes = topic.failedStarts().stream().map(HealthProblem::node).toList();
            return byCause(topic.failedStarts(), nodes).entrySet().stream().limit(Topic.FEW)
                    .map(one -> Prose.of("Cause on {0}: {1}", some(one.getValue()), one.getKey())).toList();
        }
        var causes = byCause(topic.alike(), topic.labels());
        return causes.entrySet().stream().limit(Topic.FEW).map(one -> one.getValue().size() == topic.alike().size()
                ? Prose.of("Cause: {0}", one.getKey())
                : Prose.of("Cause for {0}: {1}", some(one.getValue()), one.getKey())).toList();
    }

    /** The labels of the problems that have each cause. */
    private static Map<String, List<String>> byCause(List<HealthProblem> problems, List<String> labels) {
        var causes = new LinkedHashMap<String, List<String>>();
        for (int at = 0; at < problems.size(); at++) {
            causes.computeIfAbsent(problems.get(at).cause(), _ -> new ArrayList<>()).add(labels.get(at));
        }
        causes.remove("");
        return causes;
    }

    /** The first few names, and the number of the rest. */
    static String some(List<String> names) {
        return names.size() <= Topic.FEW + 1 ? String.join(", ", names)
                : String.join(", ", names.subList(0, Topic.FEW)) + " and " + (names.size() - Topic.FEW) + " more";
    }
}

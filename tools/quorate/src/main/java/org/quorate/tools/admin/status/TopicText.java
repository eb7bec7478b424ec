package org.quorate.tools.admin.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.LongFunction;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.tools.admin.check.FailureText;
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
                    ProblemKind.START_FAILED);
            remarks.add((moment ? "at " : "since ") + time.apply(first.sinceMs()));
        }
        if (!first.seenBy().isEmpty() && !first.seenBy().equals(self) && !first.names().contains(first.seenBy())) {
            remarks.add("seen by " + first.seenBy());
        }
        if (topic.alike().size() > 1) {
            remarks.add("also: " + some(topic.labels().subList(1, topic.alike().size())));
        }
        return titleOf(first) + (remarks.isEmpty() ? "" : " (" + String.join("; ", remarks) + ")");
    }

    /** These two titles have RHCS's word for a state, since monitoring reads them. */
    private static String titleOf(HealthProblem problem) {
        String service = ProblemKind.typed(problem.subject());
        if (problem.isBusyIn(ServiceState.STOPPED)) {
            return service + " is about to start";
        }
        return problem.is(ProblemKind.SERVICE_GIVEN_UP) ? service + " failed, and was given up" : problem.title();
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
        if (topic.alike().size() == 1 && !topic.first().failures().isEmpty()) {
            return FailureText.causes(topic.first()).stream().limit(Topic.FEW).map(one -> Prose.of("Cause: {0}", one))
                    .toList();
        }
        if (!topic.failedStarts().isEmpty()) {
            return causes(topic.failedStarts(), topic.failedStarts().stream().map(HealthProblem::node).toList());
        }
        return causes(topic.alike(), topic.labels());
    }

    /** Causes that differ only in the name of their own node or service are quoted once. */
    private List<Prose> causes(List<HealthProblem> problems, List<String> labels) {
        var causes = problems.stream().map(one -> String.join("; ", FailureText.causes(one))).toList();
        String word = FailureText.label(problems.getFirst());
        var alike = new LinkedHashMap<String, List<Integer>>();
        for (int at = 0; at < problems.size(); at++) {
            alike.computeIfAbsent(causes.get(at).replace(labels.get(at), ""), _ -> new ArrayList<>()).add(at);
        }
        alike.remove("");
        return alike.values().stream().limit(Topic.FEW).map(places -> {
            String cause = causes.get(places.getFirst());
            var own = places.stream().map(labels::get).toList();
            if (own.size() > 1 && cause.contains(own.getFirst())) {
                return Prose.of(word + ": {0}; likewise for {1}", cause, some(own.subList(1, own.size())));
            }
            return own.size() == problems.size() && topic.failedStarts().isEmpty() ? Prose.of(word + ": {0}", cause)
                    : Prose.of(word + " for {0}: {1}", some(own), cause);
        }).toList();
    }

    /** The first few names, and the number of the rest. */
    static String some(List<String> names) {
        return names.size() <= Topic.FEW + 1 ? String.join(", ", names)
                : String.join(", ", names.subList(0, Topic.FEW)) + " and " + (names.size() - Topic.FEW) + " more";
    }
}

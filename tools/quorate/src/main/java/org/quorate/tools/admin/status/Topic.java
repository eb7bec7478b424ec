package org.quorate.tools.admin.status;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;
import org.quorate.health.Severity;

/**
 * The problems that a person takes for one. Monitoring counts each symptom on each node; the screen has one entry for
 * problems that are alike, and none for a problem that only follows from another.
 *
 * @param alike        of one kind and with one advice; at least one
 * @param failedStarts those that keep the first one's service down
 * @param lastVote     the lack of a spare vote, which ends when the first one's node is back
 */
record Topic(List<HealthProblem> alike, List<HealthProblem> failedStarts, Optional<HealthProblem> lastVote) {
    /** So many problems that have more than one name of their own keep an entry each. */
    static final int FEW = 3;

    /** Worst first, and the accepted warnings last. With {@code all}, problems that are alike stay apart. */
    static List<Topic> of(Health health, ProblemIndex index, boolean all) {
        boolean fencing = health.problems().stream().anyMatch(one -> one.is(ProblemKind.NODE_LOST));
        var open = health.problems().stream().filter(one -> one.weight() != Severity.NOTICE).toList();
        var away = open.stream().filter(one -> one.is(ProblemKind.NODE_LOST, ProblemKind.NODE_ABSENT)).findFirst();
        var lastVote = open.stream().filter(one -> away.isPresent() && one.is(ProblemKind.NO_SPARE_VOTE)).findFirst();
        var groups = new LinkedHashMap<List<Object>, List<HealthProblem>>();
        Stream.concat(open.stream().filter(one -> !lastVote.equals(Optional.of(one)) && !follows(one, index, fencing)),
                        health.problems().stream().filter(HealthProblem::accepted))
                .forEach(one -> groups.computeIfAbsent(List.of(one.kind(), one.advice(), one.names().size(),
                        one.acceptedUntilMs(), one.acceptedReason()), _ -> new ArrayList<>()).add(one));
        return groups.values().stream()
                .flatMap(group -> all || group.size() <= FEW && HealthProblem.ownNames(group).getFirst().size() > 1
                        ? group.stream().map(List::of) : Stream.of(group))
                .map(group -> new Topic(group, failedStarts(group.getFirst(), index),
                        lastVote.filter(_ -> away.equals(Optional.of(group.getFirst()))))).toList();
    }

    /** Whether the entry of another problem says all that there is to do about this one. */
    private static boolean follows(HealthProblem problem, ProblemIndex index, boolean fencing) {
        String subject = problem.subject();
        if (problem.is(ProblemKind.SERVICE_UNKNOWN) && problem.advice().equals(problem.kind())) {
            return index.about(problem.node()).anyMatch(one -> one.is(ProblemKind.NODE_LOST));
        } else if (problem.is(ProblemKind.SERVICE_FROZEN) && problem.isAdvised(Remedy.RESUME_NODE)) {
            return index.about(problem.related().getFirst())
                    .anyMatch(one -> one.is(ProblemKind.HANDS_OFF) && !one.accepted());
        } else if (problem.is(ProblemKind.START_FAILED)) {
            return index.about(subject).anyMatch(Topic::isDownByStarts);
        } else if (problem.is(ProblemKind.UNCHECKED)) {
            return hasTrouble(index, "ccsd", subject);
        } else if (problem.is(ProblemKind.NO_RGMANAGER)) {
            return hasTrouble(index, "rgmanager", subject);
        } else if (problem.is(ProblemKind.SERVICES_UNKNOWN)) {
            return hasTrouble(index, "rgmanager", problem.seenBy());
        }
        return fencing && problem.isAdvised(Remedy.AWAIT_FENCING);
    }

    private static boolean hasTrouble(ProblemIndex index, String daemon, String node) {
        return index.about(node).anyMatch(one -> one.isOfDaemon(daemon, node) && !one.accepted());
    }

    private static boolean isDownByStarts(HealthProblem problem) {
        return problem.is(ProblemKind.SERVICE_DOWN) && problem.isAdvised(Remedy.AWAIT_RETRY);
    }

    private static List<HealthProblem> failedStarts(HealthProblem problem, ProblemIndex index) {
        return index.about(problem.subject()).filter(one -> isDownByStarts(problem) && one.is(ProblemKind.START_FAILED))
                .toList();
    }

    HealthProblem first() {
        return alike.getFirst();
    }

    /** The names that tell each problem from the others, in the order of the problems. */
    List<String> labels() {
        return HealthProblem.ownNames(alike).stream().map(names -> String.join("/", names)).toList();
    }
}

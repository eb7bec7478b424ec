package org.quorate.tools.admin.status;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.health.ClusterStatus;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Remedy;

/** The problems by the node or service that they are about, since a thousand rows each look for theirs. */
record ProblemIndex(Map<String, List<HealthProblem>> bySubject) {
    static ProblemIndex of(Health health) {
        return new ProblemIndex(health.problems().stream().collect(Collectors.groupingBy(HealthProblem::subject)));
    }

    Stream<HealthProblem> of(ClusterStatus.Service service, ProblemKind kind) {
        return about(service.name()).filter(one -> one.is(kind));
    }

    Stream<HealthProblem> about(String subject) {
        return bySubject.getOrDefault(subject, List.of()).stream();
    }

    /** Whether a member has not answered, and may be about to be lost. */
    boolean isSilent(String node) {
        return about(node).anyMatch(one -> one.isAdvised(Remedy.AWAIT_ANSWER));
    }

    /** A time in UTC; empty if the ban has no end. */
    static String endOf(HealthProblem ban) {
        return ban.related().stream().findFirst().orElse("");
    }
}

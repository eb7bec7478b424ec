package org.quorate.health;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The judgement of a cluster.
 *
 * @param problems worst first, and causes before their consequences
 */
public record Health(List<HealthProblem> problems) {
    /** Judges a cluster. */
    public static Health of(Survey survey) {
        var troubles = survey.troubles();
        return ranked(found(survey).map(problem -> problem.unless(survey.best().evidence().accepted()))
                .map(problem -> troubles.containsKey(problem.subject())
                        ? troubles.get(problem.subject()).detail(problem) : problem));
    }

    /** The same after a test of the fence devices that these members have not made, each with its reason. */
    public Health untested(Map<String, String> why) {
        return ranked(Stream.concat(problems.stream(), new TreeMap<>(why).entrySet().stream()
                .map(one -> ProblemKind.FENCING_UNTESTED.ofNode(one.getKey()).because(one.getValue()))));
    }

    /** The same after the members could not be probed, if there is such a reason. */
    public Health unprobed(Optional<String> why) {
        return ranked(Stream.concat(problems.stream(), why.map(ProblemKind.UNPROBED.ofCluster()::because).stream()));
    }

    /** The same after a demand for status checks that not all services have passed, if there is such a reason. */
    public Health notPassed(Optional<String> why) {
        return ranked(Stream.concat(problems.stream(), why.map(ProblemKind.NOT_PASSED.ofCluster()::because).stream()));
    }

    /** This verdict on a machine that is no member, and knows why. */
    public Health outside(Absence why) {
        return new Health(problems.stream().map(why::explain).toList());
    }

    /** This verdict for an observer who knows that these nodes have been fenced, and have not been back since. */
    public Health afterFencing(Set<String> nodes) {
        return new Health(problems.stream().map(one -> one.is(ProblemKind.NODE_ABSENT) && nodes.contains(one.subject())
                ? one.advised(Remedy.SWITCH_ON) : one).toList());
    }

    private static Health ranked(Stream<HealthProblem> found) {
        var problems = new LinkedHashMap<List<Object>, HealthProblem>();
        found.sorted(Comparator.comparing(HealthProblem::weight).thenComparing(Remedy::isConsequence)
                        .thenComparingInt(problem -> ProblemKind.rank(problem.kind())))
                .forEachOrdered(problem -> problems.putIfAbsent(problem.identity(), problem));
        return new Health(List.copyOf(problems.values()));
    }

    /** The judgement of an observer that could not read its own node's status. */
    public static Health unread(String why) {
        return new Health(List.of(ProblemKind.NO_MEMBER.ofCluster("the other nodes").because(why)));
    }

    private static Stream<HealthProblem> found(Survey survey) {
        var membership = new MembershipProblems(survey);
        if (!survey.best().member()) {
            return Stream.of(membership.withoutMember());
        }
        if (!survey.best().quorum().quorate()) {
            var kernel = survey.partition().flatMap(view -> view.evidence().findings().stream())
                    .filter(KernelProblems::isOne);
            // All else that a partition without quorum believes may be out of date.
            return Stream.of(exclusions(Stream.of(survey.best())), membership.withoutQuorum(), kernel)
                    .flatMap(some -> some);
        }
        // If the excluded nodes run already, the best view may be theirs, which knows of no override.
        return Stream.of(membership.withQuorum(), new ServiceProblems(survey).all(),
                survey.partition().flatMap(view -> view.evidence().findings().stream())
                        .filter(one -> !one.isAdvised(Remedy.AWAIT_ABSENT)),
                exclusions(new TreeMap<>(survey.answers()).values().stream().filter(view -> view.quorum().quorate())))
                .flatMap(some -> some);
    }

    private static Stream<HealthProblem> exclusions(Stream<ClusterStatus> views) {
        return views.flatMap(view -> view.evidence().findings().stream()).filter(ProblemKind::isExclusion);
    }

    /** The severity of the worst problem; {@link Severity#NOTICE} if all is well. */
    public Severity worst() {
        return problems.isEmpty() ? Severity.NOTICE : problems.getFirst().weight();
    }

    /** {@code well}, {@code busy}, {@code warning}, {@code unknown} or {@code critical}. */
    public String verdict() {
        return worst().verdict();
    }

    /** Dates the problems whose beginning no daemon knows: as in the earlier judgement, or else now. */
    public Health datedAfter(List<HealthProblem> earlier, long nowMs) {
        var since = new HashMap<List<Object>, Long>();
        earlier.forEach(problem -> since.put(problem.identity(), problem.sinceMs()));
        return new Health(problems.stream().map(problem -> problem.sinceMs() > 0 ? problem
                : problem.since(since.getOrDefault(problem.identity(), nowMs))).toList());
    }
}

package org.quorate.health;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of the members' probes, as a prediction needs them. An accepted warning counts like any other.
 *
 * @param unfit         by service, the nodes on which its start would fail
 * @param cannotStore   the members whose cmand exits when it has to store the next voting record
 * @param watchdogFails the members whose watchdog does not work; one that holds no lock yet cannot take any
 * @param brokenDevices the devices that failed their latest test
 */
public record ProbeResults(Map<String, List<String>> unfit, Set<String> cannotStore, Set<String> watchdogFails,
        Set<BrokenDevice> brokenDevices) {
    private static final Set<ProblemKind> FAIL_A_START =
            EnumSet.of(ProblemKind.NODE_LACKS, ProblemKind.SCRIPT_UNUSABLE, ProblemKind.NO_NETWORK);

    /** A fence device that could not fence this node. */
    public record BrokenDevice(String node, String device) {}

    /** The results among the findings of a status. */
    public static ProbeResults of(List<HealthProblem> findings) {
        var unfit = having(findings, FAIL_A_START).map(one -> List.of(one.subject(), one.names().get(1))).distinct()
                .collect(Collectors.groupingBy(List::getFirst, TreeMap::new,
                        Collectors.mapping(List::getLast, Collectors.toList())));
        var devices = having(findings, EnumSet.of(ProblemKind.FENCE_DEVICE_FAILS, ProblemKind.WRONG_PLUG))
                .map(one -> new BrokenDevice(one.subject(), one.names().get(1))).collect(Collectors.toSet());
        return new ProbeResults(unfit, subjects(findings, ProblemKind.STATE_READ_ONLY),
                subjects(findings, ProblemKind.WATCHDOG_FAILS), devices);
    }

    private static Set<String> subjects(List<HealthProblem> findings, ProblemKind kind) {
        return having(findings, EnumSet.of(kind)).map(HealthProblem::subject)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<HealthProblem> having(List<HealthProblem> findings, Set<ProblemKind> kinds) {
        var texts = kinds.stream().map(ProblemKind::text).toList();
        return findings.stream().filter(one -> texts.contains(one.kind()));
    }
}

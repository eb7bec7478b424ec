package org.quorate.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.config.AcceptedWarning;
import org.quorate.protocol.ccs.Proof;
import org.quorate.protocol.fence.PassedTest;
import org.quorate.protocol.rgmanager.ServiceFacts;

/**
 * The part of a node's status that only serves the judgement.
 *
 * @param configured the nodes of its cluster.conf, while it is not a member
 * @param causes     the daemons' words, by service or node; those about quorum are under the empty name
 * @param findings   the problems that cannot be read off the states of nodes and services
 * @param waits      why stopped services do not start
 * @param accepted   the accepted warnings whose end has not come
 * @param fenceTestedMs wall-clock time of the oldest of the members' latest tests of fence devices; 0 if one is
 *                   untested, and -1 if there are none. Devices that cannot be tested do not count
 * @param proofs     the latest that the members have witnessed
 * @param passedTests the latest test of each node's fence devices, unless it fails from some member
 * @param troubles   of the services that are down, or have failed
 */
public record Evidence(List<String> configured, Map<String, String> causes, List<HealthProblem> findings,
        List<ServiceFacts.Wait> waits, List<AcceptedWarning> accepted, long fenceTestedMs, List<Proof> proofs,
        List<PassedTest> passedTests, List<ServiceTrouble> troubles) {
    /** The time of the tests in a cluster without fence devices that can be tested. */
    public static final long NO_DEVICES = -1;
    /** No evidence at all. */
    public static final Evidence NONE = new Evidence(List.of(), Map.of(), List.of());

    public Evidence {
        waits = waits == null ? List.of() : waits;
        accepted = accepted == null ? List.of() : accepted;
        proofs = proofs == null ? List.of() : proofs;
        passedTests = passedTests == null ? List.of() : passedTests;
        troubles = troubles == null ? List.of() : troubles;
    }

    Evidence(List<String> configured, Map<String, String> causes, List<HealthProblem> findings) {
        this(configured, causes, findings, List.of(), List.of(), 0, List.of(), List.of(), List.of());
    }

    Optional<ServiceFacts.Wait> waitOf(String service) {
        return waits.stream().filter(one -> one.service().equals(service)).findFirst();
    }

    Evidence withoutOutput() {
        return new Evidence(configured, causes.containsKey("") ? Map.of("", causes.get("")) : Map.of(),
                findings.stream().map(HealthProblem::withoutOutput).toList(), waits, accepted, fenceTestedMs, proofs,
                passedTests, troubles.stream().map(one -> new ServiceTrouble(one.service(), one.downSinceMs(),
                        one.failures().stream().map(Failure::withoutOutput).toList())).toList());
    }

    String causeOf(String subject) {
        return causes.getOrDefault(subject, "");
    }
}

package org.quorate.health;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.InstanceState;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;

/**
 * The cluster as the daemons of one node see it. States and roles are text, so that luci can show those of a newer
 * ricci. The text is for display; code decides by the typed accessors, such as {@link #is}.
 *
 * @param node          this node's name; empty unless it is a member
 * @param servicesKnown whether rgmanager answers and has the state of the services
 * @param locked        whether starts are locked
 */
public record ClusterStatus(String cluster, String node, int configVersion, Quorum quorum, List<Node> nodes,
        boolean servicesKnown, boolean locked, List<Service> services, List<Instance> instances, Evidence evidence) {
    /** The status of a node that is not a member, and whose cluster.conf has these nodes. */
    public static ClusterStatus stopped(List<String> configured) {
        return stopped(configured, Optional.empty());
    }

    /** The status of a node that is not a member, with the reason that cmand gave for staying out. */
    public static ClusterStatus stopped(List<String> configured, Optional<String> why) {
        return new ClusterStatus("", "", 0, new Quorum(0, false, 0, 0, 0, 0), List.of(), false, false, List.of(),
                List.of(), new Evidence(configured, why.map(text -> Map.of("", text)).orElse(Map.of()), List.of()));
    }

    /** The votes of an epoch. */
    public record Quorum(long epoch, boolean quorate, int votes, int needed, int expected, int deviceVotes) {}

    /** A node. Its state is {@code member}, {@code lost} (not fenced yet) or {@code offline}. */
    public record Node(String name, int id, int votes, String state, boolean rgmanager, boolean maintenance,
            int configVersion, long joinedAtMs, long fencedAtMs, List<String> addresses) {
        static final String MEMBER = "member";
        static final String LOST = "lost";
        static final String OFFLINE = "offline";

        /** Whether it is in the current epoch. */
        public boolean member() {
            return state.equals(MEMBER);
        }

        /** Whether it has failed and is not fenced yet. */
        public boolean lost() {
            return state.equals(LOST);
        }

        /** Whether it is absent, and needs no fencing. */
        public boolean offline() {
            return state.equals(OFFLINE);
        }
    }

    /** A service, in the words of clustat. */
    public record Service(String name, String state, String owner, String lastOwner, int restarts, long sinceMs,
            boolean frozen, boolean partial) {
        /** Whether its record has this state. {@link ClusterStatus#is} also asks whether the record still holds. */
        public boolean isRecordedAs(ServiceState one) {
            return one.text().equals(state);
        }
    }

    /**
     * The instance of a service on a node, in the words of clustat.
     *
     * @param role        {@code primary} or {@code replica}; empty unless it runs in a service with a primary
     * @param canTakeOver whether it is a replica that could be promoted now
     * @param lagBytes    how far a replica is behind the primary; -1 if that is not known
     */
    public record Instance(String service, String node, String state, String score, String note, String role,
            boolean canTakeOver, long lagBytes) {
        /** Without a role, as from the ricci of an older cluster, the state and the score decide. */
        public Instance {
            if (role == null) {
                role = List.of(InstanceState.PRIMARY.text(), InstanceState.REPLICA.text()).contains(state) ? state : "";
                canTakeOver = role.equals(InstanceState.REPLICA.text()) && !score.isEmpty()
                        && Long.parseLong(score) >= 0;
                lagBytes = ServiceFacts.NO_LAG;
            }
        }

        /** An instance whose lag is not known, and whose role follows from its state. */
        public Instance(String service, String node, String state, String score, String note) {
            this(service, node, state, score, note, null, false, 0);
        }

        /** Whether it is in this state. */
        public boolean is(InstanceState one) {
            return one.text().equals(state);
        }

        /** Whether it is known to run. */
        public boolean runs() {
            return is(InstanceState.PRIMARY) || is(InstanceState.REPLICA) || is(InstanceState.STARTED);
        }

        /** Whether it runs as the primary. */
        public boolean primary() {
            return role.equals(InstanceState.PRIMARY.text());
        }

        /** Whether it runs as a replica. */
        public boolean replica() {
            return role.equals(InstanceState.REPLICA.text());
        }

        /** Whether it runs in a service with a primary. */
        public boolean hasRole() {
            return !role.isEmpty();
        }

        Instance with(ServiceFacts.Replica replica) {
            return !replica() ? this
                    : new Instance(service, node, state, score, note, role, replica.canTakeOver(), replica.lagBytes());
        }
    }

    /** This status with further findings. */
    public ClusterStatus with(List<HealthProblem> more) {
        return new ClusterStatus(cluster, node, configVersion, quorum, nodes, servicesKnown, locked, services,
                instances, new Evidence(evidence.configured(), evidence.causes(),
                        Stream.concat(evidence.findings().stream(), more.stream()).toList(), evidence.waits(),
                        evidence.accepted(), evidence.fenceTestedMs(), evidence.proofs(), evidence.passedTests(),
                        evidence.troubles()));
    }

    /** This status without the texts that may quote an agent. */
    public ClusterStatus withoutOutput() {
        return new ClusterStatus(cluster, node, configVersion, quorum, nodes, servicesKnown, locked, services,
                instances.stream().map(one -> new Instance(one.service(), one.node(), one.state(), one.score(), "",
                        one.role(), one.canTakeOver(), one.lagBytes())).toList(), evidence.withoutOutput());
    }

    /** Whether this node is a member. */
    public boolean member() {
        return !node.isEmpty();
    }

    /** Whether the node of this name is a member. */
    public boolean has(String name) {
        return nodes.stream().anyMatch(one -> one.name().equals(name) && one.member());
    }

    /** Whether the services of this node are left alone, and may run without its daemons. */
    public boolean isHandsOff(String name) {
        return evidence.findings().stream()
                .anyMatch(one -> one.is(ProblemKind.HANDS_OFF) && one.subject().equals(name));
    }

    /** Whether the record of a service holds. If its owner is gone, the record still says "started". */
    public boolean knows(Service service) {
        return servicesKnown && (service.owner().isEmpty() || has(service.owner()));
    }

    /** Whether a service is known to be in this state. */
    public boolean is(Service service, ServiceState state) {
        return knows(service) && service.isRecordedAs(state);
    }

    /** A service's state for display, which is {@code unknown} unless its record holds. */
    public String stateOf(Service service) {
        return knows(service) ? service.state() : "unknown";
    }

    /** A service's state in the words of {@code quorate}, which tell an order to stop from a failure. */
    public String wordFor(Service service) {
        return isGivenUp(service) ? "given-up" : Wording.QUORATE.text(Phrase.state(stateOf(service)));
    }

    /** Whether a service has failed, and its recovery policy has disabled it. */
    public boolean isGivenUp(Service service) {
        return is(service, ServiceState.DISABLED) && evidence.findings().stream()
                .anyMatch(one -> one.is(ProblemKind.SERVICE_GIVEN_UP) && one.subject().equals(service.name()));
    }
}

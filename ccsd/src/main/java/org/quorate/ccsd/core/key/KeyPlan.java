package org.quorate.ccsd.core.key;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;
import org.quorate.protocol.ccs.KeyStep.Action;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.wire.Refused;

/**
 * The next step of a change of the cluster key.
 *
 * @param nodes the members that take it, in any order
 */
public record KeyPlan(KeyStep step, List<String> nodes) {
    public KeyPlan {
        nodes = List.copyOf(nodes);
    }

    /**
     * Chooses the step; empty when the change is finished.
     *
     * @param members the state of each member, by name
     * @param first   whether the command has not taken a step yet
     */
    public static Optional<KeyPlan> next(SortedMap<String, KeyState> members, boolean first) {
        var states = members.values();
        Predicate<KeyState> overtaken = state -> KeyRules.isOvertaken(state, states);
        var leading = states.stream().filter(KeyState::changing).min(Comparator
                .comparing((KeyState state) -> !overtaken.test(state))
                .thenComparing(state -> !state.switched())
                .thenComparing(KeyState::newest));
        if (leading.isEmpty()) {
            // Always on the same member, so that two commands at once make one key.
            var begin = new KeyStep(Action.BEGIN, members.firstEntry().getValue().oldest(), "", false);
            return first ? Optional.of(new KeyPlan(begin, List.of(members.firstKey()))) : Optional.empty();
        }
        var change = leading.get();
        String key = change.newest();
        var share = new KeyStep(Action.SHARE, change.oldest(), key, change.switched() || overtaken.test(change));
        if (!states.stream().allMatch(state -> state.holds(key))) {
            return Optional.of(new KeyPlan(share, having(members, change::equals).subList(0, 1)));
        }
        var unswitched = having(members, state -> state.newest().equals(key) && !state.switched());
        return Optional.of(unswitched.isEmpty()
                ? new KeyPlan(share.with(Action.DROP), having(members, state -> !state.oldest().equals(key)))
                : new KeyPlan(share.with(Action.SWITCH), unswitched));
    }

    private static List<String> having(SortedMap<String, KeyState> members, Predicate<KeyState> wanted) {
        return members.keySet().stream().filter(node -> wanted.test(members.get(node))).toList();
    }

    /** Why no step may be taken in this epoch, if so. The absent nodes must not become a rival cluster. */
    public static Optional<Refused> obstacle(Epoch epoch, ClusterConfig config) {
        if (!config.totem().secauth()) {
            return Optional.of(new Refused("EINVAL", "cluster.conf has <totem secauth=\"off\"/>, so no key is in use"));
        }
        if (!epoch.quorate()) {
            return Optional.of(new Refused("EAGAIN", "this node is not a member of a quorate cluster",
                    "see cman_tool status"));
        }
        if (!epoch.victims().isEmpty()) {
            return Optional.of(new Refused("EAGAIN", epoch.victims().getFirst().name() + " has failed and is not fenced"
                    + " yet", "wait until it is"));
        }
        var absent = absent(epoch, config);
        int all = config.nodes().stream().mapToInt(NodeConfig::votes).sum();
        int expected = Math.min(all, config.cman().expectedVotes());
        if (!config.cman().twoNode() && 2 * absent.stream().mapToInt(NodeConfig::votes).sum() > expected) {
            return Optional.of(new Refused("EAGAIN", "the absent nodes (" + String.join(", ",
                    absent.stream().map(NodeConfig::name).toList()) + ") have enough votes to start a cluster with the"
                    + " old key", "start them once they can reach this node, or remove them from cluster.conf if they"
                    + " will never start again"));
        }
        return Optional.empty();
    }

    /** The configured nodes that are no members. */
    public static List<NodeConfig> absent(Epoch epoch, ClusterConfig config) {
        return config.nodes().stream().filter(node -> !epoch.names().contains(new NodeName(node.name()))).toList();
    }
}

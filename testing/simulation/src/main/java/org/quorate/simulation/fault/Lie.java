package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;
import org.quorate.time.Moment;

/** The ways in which a script's status errs on a node where its program does not run. */
public enum Lie {
    /** It succeeds. */
    ALWAYS,
    /** It succeeds on one node. */
    ON_ONE_NODE,
    /** It reads a lock file that its stop leaves behind, until the node reboots. */
    ONCE_STARTED,
    /** It asks over the network. */
    OVER_THE_NETWORK,
    /** The same, and the program listens only some seconds after its start. */
    OVER_THE_NETWORK_LATER,
    /** It finds the process of another service. */
    BESIDE_ANOTHER,
    /** It says neither running nor stopped. */
    UNSURE;

    private static final int UNKNOWN = 1;

    /**
     * Lets a script lie from now on.
     *
     * @param other the script of another service that has the same program
     */
    public void begin(Site site, String script, String other, Chance chance) {
        site.world().trace().say("fault", script + " lies: " + this + (this == BESIDE_ANOTHER ? " " + other : ""));
        Predicate<NodeId> errs = switch (this) {
            case ALWAYS -> _ -> true;
            case ON_ONE_NODE -> chance.oneOf(site.nodes()).machine().id()::equals;
            case ONCE_STARTED -> onceStarted(site, script);
            case OVER_THE_NETWORK -> listening(site, script, Duration.ZERO);
            case OVER_THE_NETWORK_LATER ->
                    listening(site, script, chance.between(Duration.ofSeconds(1), Duration.ofSeconds(10)));
            case BESIDE_ANOTHER -> node -> site.resources().nodesWith(other).contains(node);
            case UNSURE -> chance.permille(500) ? _ -> true : chance.oneOf(site.nodes()).machine().id()::equals;
        };
        site.agents().falseAnswers().lie(script,
                node -> errs.test(node) ? OptionalInt.of(this == UNSURE ? UNKNOWN : 0) : OptionalInt.empty());
    }

    private static Predicate<NodeId> onceStarted(Site site, String script) {
        var nodes = new TreeSet<NodeId>();
        site.world().watch(event -> {
            if (event instanceof WorldEvent.ResourceStarted(var node, _, var resource) && resource.equals(script)) {
                nodes.add(node);
            } else if (event instanceof WorldEvent.PoweredOff(var node)) {
                nodes.remove(node);
            }
        });
        return nodes::contains;
    }

    private static Predicate<NodeId> listening(Site site, String script, Duration delay) {
        var time = site.world().time();
        var listens = new TreeMap<NodeId, Moment>();
        site.world().watch(event -> {
            if (event instanceof WorldEvent.ResourceStarted(var node, _, var resource) && resource.equals(script)) {
                listens.put(node, time.now().plus(delay));
            }
        });
        return _ -> site.resources().nodesWith(script).stream()
                .anyMatch(node -> !time.now().isBefore(listens.get(node)));
    }
}

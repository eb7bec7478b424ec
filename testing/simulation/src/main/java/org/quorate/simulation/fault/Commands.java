package org.quorate.simulation.fault;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.daemon.CmanTool;
import org.quorate.simulation.daemon.SimulatedNode;

/** People who use {@code cman_tool} and {@code fence_node}, also at the wrong moment. */
public final class Commands {
    private Commands() {}

    /** All uses of {@code cman_tool}. */
    public static List<Fault> all() {
        return List.of(leaves(false), leaves(true), expected(), votes(), kills());
    }

    /**
     * A node leaves while its programs run, most often by force, and its daemons are started again some time later.
     *
     * @param remove whether the others are to expect fewer votes from then on
     */
    static Fault leaves(boolean remove) {
        return new Fault(remove ? "leave remove" : "leave", Duration.ofSeconds(70), scene ->
                scene.nodeThatIsOn().ifPresent(node -> {
                    boolean force = scene.chance().permille(700);
                    scene.say("cman_tool leave" + (force ? " force" : "") + (remove ? " remove" : "") + " on "
                            + node.machine());
                    CmanTool.leave(node, force, remove);
                    scene.site().world().time().after(scene.chance().between(Duration.ofSeconds(1),
                            Duration.ofSeconds(12)), () -> CmanTool.startAgain(node));
                }));
    }

    /** Somebody sets how many votes are expected: those of all nodes, fewer or more. */
    static Fault expected() {
        return new Fault("expected", Duration.ofSeconds(60), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            int votes = scene.chance().between(1, scene.site().nodes().size() + 1);
            scene.say("cman_tool expected -e " + votes + " on " + node.machine());
            CmanTool.expect(node, votes);
        }));
    }

    /** Somebody gives a node other votes. */
    static Fault votes() {
        return new Fault("votes", Duration.ofSeconds(60), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            int votes = scene.chance().between(0, 3);
            SimulatedNode whose = scene.node();
            scene.say("cman_tool votes -v " + votes + " -n " + whose.machine() + " on " + node.machine());
            CmanTool.vote(node, whose, votes);
        }));
    }

    /** Somebody fences a node, whether it is a member or not. */
    public static Fault fenceNode() {
        return new Fault("fence_node", Duration.ofSeconds(25), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            SimulatedNode whom = scene.node();
            scene.say("fence_node " + whom.machine() + " on " + node.machine());
            node.fenceManually(whom);
        }));
    }

    /** Somebody kills a node. */
    static Fault kills() {
        return new Fault("kill", Duration.ofSeconds(80), scene -> scene.nodeThatIsOn().ifPresent(node -> {
            SimulatedNode whom = scene.node();
            scene.say("cman_tool kill -n " + whom.machine() + " on " + node.machine());
            CmanTool.kill(node, whom);
        }));
    }
}

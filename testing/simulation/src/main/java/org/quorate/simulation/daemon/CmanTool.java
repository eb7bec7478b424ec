package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;

/** {@code cman_tool} as people use it on a node; nothing happens where no cmand runs. */
public final class CmanTool {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private CmanTool() {}

    /** {@code cman_tool leave}: by force also while programs need the cluster, and with fewer votes for the rest. */
    public static void leave(SimulatedNode node, boolean force, boolean remove) {
        run(node, new CmanRequest.Leave(force, remove));
    }

    /** {@code cman_tool expected}. */
    public static void expect(SimulatedNode node, int votes) {
        run(node, new CmanRequest.SetExpectedVotes(votes));
    }

    /** {@code cman_tool votes}. */
    public static void vote(SimulatedNode node, SimulatedNode whose, int votes) {
        run(node, new CmanRequest.SetVotes(whose.machine().name().name(), votes));
    }

    /** {@code cman_tool kill}. */
    public static void kill(SimulatedNode node, SimulatedNode whom) {
        run(node, new CmanRequest.Kill(whom.machine().name().name(), ""));
    }

    /** {@code cman_tool status}, with the voting records. */
    public static void describe(SimulatedNode node, BiConsumer<CmanReply.Status, CmanReply.Nodes> answer) {
        connect(node, link -> link.ask(new CmanRequest.StatusQuery(), status -> link.ask(new CmanRequest.NodesQuery(),
                nodes -> answer.accept((CmanReply.Status) status, (CmanReply.Nodes) nodes))));
    }

    private static void run(SimulatedNode node, CmanRequest request) {
        connect(node, link -> link.tell(request));
    }

    private static void connect(SimulatedNode node, Consumer<CmanLink> use) {
        node.cmand().ifPresent(cmand -> {
            var tool = node.machine().start("cman_tool");
            use.accept(cmand.connect(tool, _ -> { }, tool::end));
            node.site().world().time().after(PATIENCE, tool::end);
        });
    }

    /** Starts the daemons of a node again on which none runs any more, without a reboot. */
    public static void startAgain(SimulatedNode node) {
        boolean idle = node.cmand().isEmpty() && node.dlmd().isEmpty() && node.rgmanager().isEmpty();
        if (node.machine().isOn() && idle) {
            node.say("init", "starting the daemons again");
            node.startAgain();
        }
    }
}

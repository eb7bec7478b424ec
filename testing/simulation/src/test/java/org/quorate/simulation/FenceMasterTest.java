package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.daemon.Site;

/** The node whose turn it is to fence has trouble of its own. */
class FenceMasterTest {
    private static final NodeId MASTER = new NodeId(1);
    private static final NodeId VICTIM = new NodeId(3);

    private final List<String> trace = new ArrayList<>();

    private void run(Consumer<Site> fault) {
        Simulation.of(1, "three-nodes.conf").servicesLeftAlone().tracedTo(trace::add)
                .with(site -> site.strike(Duration.ofSeconds(60), () -> fault.accept(site)))
                .run(Duration.ofMinutes(3));
    }

    @Test
    void anotherNodeFencesIfTheMasterCannotReachTheDevice() {
        run(site -> {
            site.fences().unreachable(MASTER, VICTIM);
            site.world().machine(VICTIM).process("cmand").orElseThrow().pause();
        });

        assertThat(trace).anyMatch(line -> line.contains("node1 cmand node3 is fenced (agent, by node 2)"));
    }
}

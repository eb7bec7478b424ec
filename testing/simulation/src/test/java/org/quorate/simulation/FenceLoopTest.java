package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.NodeId;

/** Two nodes do not hear each other for five minutes; both reach the fence devices, and start when they have power. */
class FenceLoopTest {
    @Test
    void theNodeThatWonIsLeftAlone() {
        var lines = new ArrayList<String>();
        Simulation.of(1, "two-nodes.conf").with(site -> site.world().time().after(Duration.ofSeconds(60), () -> {
            site.links().cut(new NodeId(1), new NodeId(2));
            site.links().cut(new NodeId(2), new NodeId(1));
        })).tracedTo(lines::add).run(Duration.ofMinutes(6));
        var cuts = lines.stream().filter(line -> line.contains("is cut by")).toList();
        assertThat(cuts).hasSizeLessThan(2);
    }
}

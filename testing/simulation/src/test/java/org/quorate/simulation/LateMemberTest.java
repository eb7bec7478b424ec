package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;

/** Three nodes with the default token timeout, which is long enough for a late member's kernel to be probed. */
class LateMemberTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 3);
    private static final byte[] CONF = Simulation.text("three-nodes.conf").replace("<totem token=\"1000\"/>", "")
            .getBytes(UTF_8);
    private static final Duration SETTLED = Duration.ofSeconds(40);

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # fault   | device lies | watched, ms | removed | because
        power cut | false       | 2700        | true    | without power, it is removed before a third of the timeout
        pause     | false       | 9000        | false   | a paused machine has the whole timeout
        hang      | true        | 2700        | false   | the device is not asked early while the kernel answers
        hang      | true        | 5000        | true    | the device is asked after a third of the timeout
        """)
    void asksTheDeviceEarlyOnlyIfTheKernelIsSilent(String fault, boolean lies, long watchedMillis, boolean removed,
            String because) {
        var lines = new ArrayList<String>();
        var watched = new ArrayList<String>();
        Scenario.always(Simulation.of(1, "1", CONF), false).tracedTo(lines::add).with(site -> {
            var machine = site.node(new NodeId(3)).machine();
            site.fences().answerAtOnce();
            site.links().worsen(Duration.ZERO, 0);
            site.strike(SETTLED, () -> {
                int before = lines.size();
                if (lies) {
                    site.fences().deny(machine.id(), 1);
                }
                switch (fault) {
                    case "power cut" -> machine.powerOff();
                    case "pause" -> machine.pause();
                    default -> machine.hangs("cmand", Duration.ZERO);
                }
                site.world().time().after(Duration.ofMillis(watchedMillis),
                        () -> watched.addAll(lines.subList(before, lines.size())));
            });
        }).run(SETTLED.plusSeconds(10));

        assertThat(watched.stream().anyMatch(line -> line.contains("node3 failed"))).as(because).isEqualTo(removed);
    }

    @Test
    void allInvariantsHoldUnderFaults() {
        for (long seed = FIRST_SEED + 1; seed <= FIRST_SEED + SEEDS; seed++) {
            Scenario.of(seed, "three-nodes.conf without its token", CONF).run(Duration.ofMinutes(Scenario.MINUTES));
        }
    }
}

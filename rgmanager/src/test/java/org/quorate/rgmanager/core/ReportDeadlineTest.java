package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A report is due after 15 s, but nobody is removed within 5 s of the last one that has arrived. */
class ReportDeadlineTest {
    @ParameterizedTest(name = "reports after {0}, {1} and {2} s")
    @CsvSource({
        " 0,  0, 14, ''",
        " 0,  0, 19, n5",
        "12, 16, 19, ''",
        "12, 16, 23, n5",
        " 8, 16, 19, n4 n5"})
    void removesALateManagerOnceReportsHaveStoppedArriving(int third, int fourth, int fifth, String removed) {
        var cluster = new ServiceWorld(4, 5, false, "<service name='web'><script name='app'/></service>");
        var world = cluster.world;
        cluster.pass(30);
        world.heldUntil.put(3, world.now().plus(Duration.ofSeconds(third)));
        world.heldUntil.put(4, world.now().plus(Duration.ofSeconds(fourth)));
        world.heldUntil.put(5, world.now().plus(Duration.ofSeconds(fifth)));

        world.membership.newEpoch();
        cluster.pass(60);

        var blamed = IntStream.rangeClosed(1, 5).mapToObj(id -> "n" + id).filter(node -> world.story.stream()
                .anyMatch(line -> line.contains("rgmanager on " + node + " has not reported"))).toList();
        assertThat(String.join(" ", blamed)).as(cluster::story).isEqualTo(removed);
        assertThat(cluster.nodeOf("web")).isNotZero();
    }
}

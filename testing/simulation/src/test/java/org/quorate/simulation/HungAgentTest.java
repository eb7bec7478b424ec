package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.world.WorldEvent;

/** An agent hangs. The other services of its node are looked after as usual, unless the node has lost quorum. */
class HungAgentTest {
    private static final String CONF = Simulation.text("three-nodes.conf");
    private static final String WEB = "service:web";
    private static final String DB = "service:db";
    private static final String MAIL = "service:mail";

    private enum Update {
        FENCE_DELAY("post_join_delay=\"3\"", "post_join_delay=\"4\""),
        NEW_SERVICE("</rm>", "<service name='ftp'><ip address='10.1.0.4'/></service></rm>"),
        OTHER_SERVICE("10.1.0.1", "10.1.0.11");

        private final String conf;

        Update(String before, String after) {
            conf = CONF.replace(before, after);
        }
    }

    @ParameterizedTest(name = "{0} hangs across {1}")
    @CsvSource({"status, FENCE_DELAY", "status, NEW_SERVICE", "status, OTHER_SERVICE", "start, FENCE_DELAY",
        "start, NEW_SERVICE", "start, OTHER_SERVICE", "stop, FENCE_DELAY", "stop, OTHER_SERVICE"})
    void otherServicesAreRestartedAndTakenOver(String operation, Update update) {
        Script.play(CONF, script -> {
            script.startAll();
            script.place(DB, 2);
            script.place(MAIL, 2);
            script.place(WEB, 1);
            var hung = script.hang("script:db", operation, () -> {
                if (!operation.equals("status")) {
                    script.ask(2, ServiceRequest.RESTART, DB, 0);
                }
            });
            script.update(update.conf);
            script.runFor(4);

            script.kill(MAIL, "ip:10.1.0.3", 2);
            script.await("mail is restarted", 12, () -> script.resources(MAIL, 2).contains("ip:10.1.0.3"));
            // node2 is next in web's failover domain.
            script.node(1).machine().dismantle();
            script.await("web is taken over", 15, () -> script.isStarted(WEB, 2));

            assertThat(hung.isHanging()).as("the agent still hangs").isTrue();
            assertThat(script.resources(WEB, 2)).contains(update == Update.OTHER_SERVICE ? "ip:10.1.0.11"
                    : "ip:10.1.0.1");
            hung.release();
            script.await("all services run", () -> script.site().services().stream()
                    .allMatch(service -> script.isStarted(service.text(), 2) || script.isStarted(service.text(), 3)));
        });
    }

    /** A service's three stops take more than 60 s together. All invariants must accept the reboot. */
    @Test
    void hungStopsAfterAnOutageRebootTheNodeThoughQuorumIsBack() {
        var trace = new ArrayList<String>();
        Simulation.of(1, "three-nodes.conf").tracedTo(trace::add).with(site -> {
            var time = site.world().time();
            time.after(Duration.ofSeconds(50), () -> {
                var end = time.now().plus(Duration.ofSeconds(4));
                site.world().happened(new WorldEvent.Disturbed(List.of(), end));
                site.agents().hanging(1000);
                eachLink(site, site.links()::cut);
                time.at(end, () -> eachLink(site, site.links()::mend));
            });
        }).run(Duration.ofSeconds(120));
        assertThat(String.join("\n", trace)).containsSubsequence("node1 rgmanager #1: Quorum Dissolved",
                "node1 rgmanager Quorum Regained", "node1 rgmanager rebooting this node: services are still running");
    }

    private static void eachLink(Site site, BiConsumer<NodeId, NodeId> action) {
        var nodes = site.nodes().stream().map(node -> node.machine().id()).toList();
        nodes.forEach(from -> nodes.stream().filter(to -> !to.equals(from)).forEach(to -> action.accept(from, to)));
    }
}

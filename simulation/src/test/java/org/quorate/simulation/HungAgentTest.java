package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.rgmanager.ServiceRequest;

/** One agent hangs while cluster.conf changes elsewhere. The other services of its node are looked after as usual. */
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
}

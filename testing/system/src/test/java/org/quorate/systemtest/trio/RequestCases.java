package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;

/** The replies and effects of clusvcadm. */
interface RequestCases extends Cases {
    @Test
    @Order(1)
    default void eachServiceIsWhereItsDomainLikesItBest() {
        Stream.of("web", "app", "log", "again", "away", "off").forEach(name -> trio().awaitOn(1, "work:" + name));
        trio().awaitOn(2, "work:db");
        trio().awaitOn(2, "work:parts");
        // These do not go back: they are where the first node that came started them.
        for (String name : List.of("service:mail", "service:cold")) {
            if (!trio().state(name).equals("started 3")) {
                trio().says(3, 0, "Trying to relocate " + name + " to amcluster3...Success\n" + name
                        + " is now running on amcluster3", "-r", name, "-m", "amcluster3");
            }
            trio().awaitOn(3, name.replace("service:", "work:"));
        }
        if (!trio().state("vm:guest").equals("started 3")) {
            assertThat(trio().clusvcadm(1, "-M", "vm:guest", "-m", "amcluster3")).matches(Output::success, "migrates");
        }
        trio().awaitOn(3, "guest:guest");
        assertThat(trio().state("service:alone")).isEqualTo("disabled");
        assertThat(trio().where("work:alone")).isEmpty();
    }

    @Test
    @Order(2)
    default void agentsOfOcfRunAsTheyCome() {
        assertThat(trio().at(1, "ip", "-br", "-4", "address", "show", "bond0").text()).contains("192.168.100.30/24");
        assertThat(trio().at(1, "ls", "/run/resource-agents").text()).contains("web-dummy");
        trio().says(2, 0, """
                Trying to relocate service:web to amcluster2...Success
                service:web is now running on amcluster2""", "-r", "web", "-m", "amcluster2");
        trio().awaitOn(2, "work:web");
        assertThat(trio().at(2, "ip", "-br", "-4", "address", "show", "bond0").text()).contains("192.168.100.30/24");
        assertThat(trio().at(1, "ip", "-br", "-4", "address", "show", "bond0").text()).doesNotContain("100.30");
        // The agent puts the address back.
        trio().at(2, "ip", "address", "del", "192.168.100.30/24", "dev", "bond0").text();
        trio().await("the address is back", () -> trio().at(2, "ip", "-br", "-4", "address", "show", "bond0").text()
                .contains("192.168.100.30/24"));
        trio().says(3, 0, """
                Trying to relocate service:web...Success
                service:web is now running on amcluster1""", "-r", "web");
        trio().awaitOn(1, "work:web");
    }

    @Test
    @Order(3)
    default void commandsAnswerInTheWordsThatTheyHaveAlwaysHad() {
        trio().says(1, 0, "Local machine disabling service:off...Success", "-d", "off");
        assertThat(trio().state("service:off")).isEqualTo("disabled");
        assertThat(trio().where("work:off")).isEmpty();
        trio().says(1, 0, """
                Local machine trying to enable service:off...Success
                service:off is now running on amcluster1""", "-e", "off");
        trio().says(2, 0, "Local machine trying to enable service:off...Service is already running", "-e", "off");
        trio().says(2, 0, "Local machine stopping service:off...Success", "-s", "off");
        assertThat(trio().state("service:off")).isEqualTo("stopped");
        trio().says(1, 0, """
                Member amcluster3 trying to enable service:off...Success
                service:off is now running on amcluster3""", "-e", "off", "-m", "amcluster3");
        trio().awaitOn(3, "work:off");
        int pid = trio().pid("work:off");
        trio().says(2, 0, "Local machine trying to restart service:off...Success", "-R", "off");
        trio().awaitOn(3, "work:off");
        assertThat(trio().pid("work:off")).isNotEqualTo(pid);
        trio().says(2, 0, "Local machine disabling service:off...Success", "-d", "off");
        trio().says(3, 0, """
                Local machine trying to enable service:off...Success
                service:off is now running on amcluster1""", "-F", "-e", "off");
        trio().awaitOn(1, "work:off");
        trio().says(1, 0, """
                Trying to relocate service:db to amcluster3...Success
                service:db is now running on amcluster3""", "-r", "db", "-n", "amcluster3");
        // Node 1 is none of the domain's, and it is restricted: the service stays where it is.
        trio().says(1, 239, "Trying to relocate service:db to amcluster1...Failed; service running on original owner",
                "-r", "db", "-m", "amcluster1");
        trio().says(1, 0, """
                Trying to relocate service:db...Success
                service:db is now running on amcluster2""", "-r", "db");
        trio().awaitOn(2, "work:db");
        trio().awaitOn(1, "work:app");
    }

    @Test
    @Order(4)
    default void aMoveIsPreparedWhileTheServiceStillRuns() {
        String script = "/etc/init.d/worker-moved";
        String service = """
                <service name="moved" domain="first1"><ip address="192.168.100.41"/>
                <script name="moved" file="%s"/></service></rm>
                <logging><logging_daemon name="rgmanager" debug="on"/></logging>""".formatted(script);
        trio().at(1, "ln", "-s", "worker", script).text();
        trio().update("</rm>", service);
        trio().awaitOn(1, "work:moved");
        int pid = trio().pid("work:moved");

        Output refused = trio().clusvcadm(2, "-r", "moved", "-m", "amcluster2");
        assertThat(refused.status()).as(refused.toString()).isEqualTo(239);
        assertThat(refused.err()).contains("amcluster2", "not ready, since it has no " + script);
        assertThat(trio().pid("work:moved")).isEqualTo(pid);

        trio().at(3, "ln", "-s", "worker", script).text();
        Output moved = trio().clusvcadm(2, "-r", "moved", "-m", "amcluster2");
        assertThat(moved.text()).contains("Warning: service:moved is now running on amcluster3");
        assertThat(moved.err()).contains("amcluster2: not ready, since it has no " + script);
        assertThat(logOf(2)).doesNotContainPattern("Starting .* service:moved");
        trio().await("the log of the target", () -> logOf(3).contains("Service service:moved started"));
        assertThat(logOf(3)).containsSubsequence("service:moved: stop on amcluster1", "lock of service:moved requested",
                "lock of ip 192.168.100.41 requested", "Service service:moved is stopped");

        trio().update(service, "</rm>");
        trio().await("it is gone", () -> trio().where("work:moved").isEmpty());
    }

    private String logOf(int node) {
        return trio().at(node, "grep", "-e", "moved", "-e", "100.41", "/var/log/cluster/rgmanager.log").out();
    }
}

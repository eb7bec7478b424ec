package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Output;

/** {@code ccs_tool import} with the real predictions, and its result on running nodes. */
interface ImportCases extends Cases {
    String NODES = "<node id='1' uname='amcluster1'/><node id='2' uname='amcluster2'/>";
    String PDU = "<primitive id='pdu' class='stonith' type='fence_apc'/>";

    private static String worker(String name) {
        return "<primitive id='%1$s' class='lsb' type='worker-%1$s'><operations><op name='monitor' interval='1'/>"
                .formatted(name) + "</operations></primitive>";
    }

    /** The number of nodes on which the script /tmp/flag is started. */
    private long flags() {
        return IntStream.rangeClosed(1, 3).filter(node -> trio().at(node, "test", "-e", "/tmp/flag.up").status() == 0)
                .count();
    }

    private Output imported(String resources, String constraints) {
        trio().put(1, "/tmp/cib.xml", "<configuration><nodes>" + NODES + "</nodes><resources>" + resources
                + "</resources><constraints>" + constraints + "</constraints></configuration>");
        return trio().at(1, "ccs_tool", "import", "/tmp/cib.xml");
    }

    @Test
    @Order(16)
    default void importPredictsWhoGivesWayAndFailsWithoutFailover() {
        String rivals = "<rsc_colocation id='c' rsc='b' with-rsc='a' score='-INFINITY'/>";
        var fenced = imported(PDU + worker("b") + worker("a"), rivals);
        assertThat(fenced.err()).containsPattern("fails:\\s+service:a moves from .*\\s+service:b goes down");
        assertThat(fenced.status()).as(fenced.toString()).isZero();

        var unfenced = imported(worker("a"), "");
        assertThat(unfenced.err()).contains("If amcluster2 fails, quorum is lost").endsWith("down: service:a\n");
        assertThat(unfenced.status()).isEqualTo(1);
    }

    @Test
    @Order(16)
    default void importedInstancesRunOnlyWhileAnotherServiceHasAPrimary() {
        String conf = imported(PDU + "<master id='first'><primitive id='r' class='ocf' provider='trio' type='Roles'/>"
                + "</master><clone id='c'><primitive id='flag' class='lsb' type='/tmp/flag'/></clone>",
                "<rsc_order id='o' first='first' first-action='promote' then='c' then-action='start'/>").text();
        String services = conf.substring(conf.indexOf("<service "), conf.indexOf("</rm>"));
        for (int node = 1; node <= 3; node++) {
            trio().put(node, "/tmp/flag", "#!/bin/sh\ncase $1 in start) touch $0.up ;; stop) rm -f $0.up ;; esac\n");
            trio().at(node, "chmod", "+x", "/tmp/flag");
        }
        trio().settle();
        trio().update("</rm>", services + "</rm>");
        trio().await("all instances run", () -> flags() == 3);
        assertThat(trio().state("service:first-primary")).startsWith("started")
                .isEqualTo(trio().state("service:first"));

        assertThat(trio().clusvcadm(1, "-r", "first", "--wait").status()).isZero();
        assertThat(trio().state("service:first-primary")).startsWith("started")
                .isEqualTo(trio().state("service:first"));
        trio().await("they run after a switchover", () -> flags() == 3);

        assertThat(trio().clusvcadm(1, "-d", "first").status()).isZero();
        trio().await("they stop with the primary", () -> flags() == 0);
        trio().update(services, "");
        trio().settle();
    }

    @Test
    @Order(16)
    default void importedServerRestartsWithoutWhatLiesBelowIt() {
        String conf = imported(PDU + "<master id='ms'><primitive id='roles' class='ocf' provider='trio' type='Roles'/>"
                + "</master><group id='g'>" + worker("leader") + worker("follower") + "</group>",
                "<rsc_colocation id='c' rsc='g' with-rsc='ms' with-rsc-role='Promoted' score='INFINITY'/>").text();
        String service = conf.substring(conf.indexOf("<service "), conf.indexOf("</service>")) + "</service>";
        trio().settle();
        trio().update("</rm>", service + "</rm>");
        trio().pid("work:follower");
        trio().await("it is started", () -> trio().state("service:ms").startsWith("started"));
        int below = trio().pid("work:leader");

        int killed = trio().kill("work:follower");

        trio().await("it runs again", () -> trio().running("work:follower").orElse(killed) != killed);
        assertThat(trio().pid("work:leader")).isEqualTo(below);
        trio().update(service, "");
        trio().await("it is gone", () -> trio().where("work:leader").isEmpty());
    }
}

package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.Violations;

/** What a pause leaves undone ends the verdict "well" on every node, and the command that the verdict names helps. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PausesTest extends OneCluster {
    private static final String FIRST = "192.168.110.101";
    private static final String SECOND = "192.168.110.102";
    private static final String APP = "<script name='app' file='/etc/app'/>";

    PausesTest() {
        super(Layout.THREE, "pauses");
    }

    /** The service web runs on node3, and all commands run on node1. */
    @BeforeAll
    void addService() {
        cluster.nodes().forEach(node -> sh(node, """
                cat > /etc/app <<'END'
                #!/bin/sh
                case $1 in
                    start) echo start >> /run/app.starts; : > /run/app;;
                    stop) [ ! -e /run/app.stuck ] && rm -f /run/app;;
                    *) [ -e /run/app ];;
                esac
                END
                cat > /etc/fence_mute <<'END'
                #!/bin/sh
                echo '<resource-agent name="fence_mute"><parameters><parameter name="blade"/></parameters>
                    <actions><action name="off"/><action name="status"/></actions></resource-agent>'
                END
                chmod +x /etc/app /etc/fence_mute"""));
        apply(conf(ip(FIRST), ""));
        exits(0, "clusvcadm -r shop -m node2 && clusvcadm -e web -m node3");
    }

    @AfterEach
    void nothingRanTwice() {
        Violations.assertNone(cluster.service().twoOwners());
    }

    private static String ip(String address) {
        return "<ip address='" + address + "'/>";
    }

    private static String conf(String ofWeb, String ofShop) {
        return Layout.THREE.configuration().replace("</service>",
                ofShop + "</service><service name='web' autostart='0'>" + ofWeb + APP + "</service>");
    }

    private String apply(String conf) {
        draft(conf);
        return exits(0, "quorate config apply /tmp/new.conf --override later-changes");
    }

    private Blade node(int number) {
        return cluster.nodes().get(number - 1);
    }

    private String exits(int status, String line) {
        var output = node(1).run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    @Test
    @Order(1)
    void pausedResourceAndBanAreShown() {
        exits(0, "quorate service pause web app && clusvcadm --ban shop -m node3");
        sh(node(3), "/etc/app stop");

        assertThat(exits(1, "quorate check -v -t 20")).contains("script:app of web is paused", "shop is banned");
        assertThat(Cluster.asNobody(node(2), "quorate status").out())
                .contains("script:app paused", "banned from node3");

        sh(node(3), "/etc/app start");
        assertThat(exits(0, "quorate service resume web")).contains("script:app of service:web is checked again");
    }

    @Test
    @Order(2)
    void resumeAppliesWhatHasWaited() {
        String starts = NodeFiles.text(node(3), "run/app.starts");
        exits(0, "quorate pause");
        assertThat(apply(conf(ip(SECOND), ip(FIRST)))).contains("the change waits for 'quorate resume node3'");
        assertThat(exits(0, "quorate status")).contains("web still runs by version 2", "update pending");

        assertThat(exits(0, "quorate resume")).containsPattern("stop +ip:" + FIRST)
                .containsPattern("start +ip:" + FIRST).containsPattern("start +ip:" + SECOND);

        assertThat(sh(node(3), "ip address")).contains(SECOND).doesNotContain(FIRST);
        assertThat(sh(node(2), "ip address")).contains(FIRST);
        assertThat(NodeFiles.text(node(3), "run/app.starts")).isEqualTo(starts);
        assertThat(exits(0, "quorate status")).startsWith("OK");
    }

    @Test
    @Order(3)
    void removedServiceIsAProblemUntilItIsStopped() {
        exits(0, "clusvcadm -Z web");
        assertThat(exits(4, "quorate service remove web")).contains("service:web would keep running");
        exits(0, "quorate service remove web --force");
        assertThat(exits(1, "quorate check -t 20")).contains("may still run on node3", "quorate service stop web");

        assertThat(exits(0, "quorate service stop web")).contains("service:web on node3 stops");

        assertThat(NodeFiles.exists(node(3), "run/app")).isFalse();
        assertThat(sh(node(3), "ip address")).doesNotContain(SECOND);
    }

    @Test
    @Order(4)
    void removedServiceWhoseStopFailedCanBeStoppedAgain() {
        String unfenced = " stop_failure=\"fence\"";
        apply(conf("", "").replace(unfenced, "").replace("'web'", "'old'"));
        sh(node(3), "clusvcadm -e old && : > /run/app.stuck");
        assertThat(exits(1, "quorate service remove old --no-undo")).contains("stop on script");
        assertThat(exits(0, "quorate status")).contains("old was removed", "Its stop has failed");

        sh(node(3), "rm /run/app.stuck");
        exits(0, "quorate service stop old");

        assertThat(NodeFiles.exists(node(3), "run/app")).isFalse();
        assertThat(exits(0, "quorate status")).startsWith("OK");
    }

    @Test
    @Order(5)
    void deviceThatCannotBeAskedIsNotCalledTested() {
        apply(Layout.THREE.configuration()
                .replaceAll("(blade='.')/></method>", "$0<method name='second'><device name='mute' $1/></method>")
                .replace("<fencedevices>", "<fencedevices><fencedevice name='mute' agent='/etc/fence_mute'/>"));

        assertThat(exits(0, "quorate check --now -v -t 20")).doesNotContain("fence devices tested")
                .contains("fence devices that cannot be tested: mute", "lists no parameter action");
    }

    @Test
    @Order(6)
    void resumeAcceptsAFencingAsProof() {
        exits(0, "quorate pause node2");
        assertThat(exits(2, "quorate resume node2 --off")).contains("node2 is a member");
        node(2).powerOff();
        cluster.await("the fencing", () -> cluster.verdicts().now().contains("node-absent")
                && node(1).run("quorate", "status").out().contains("Run quorate resume node2 to release"));

        assertThat(exits(0, "quorate resume")).contains("service:shop: it starts on node1");

        cluster.await("the service", () -> cluster.owner().equals(Optional.of(node(1))));
    }
}

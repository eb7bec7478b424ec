package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.systemtest.ordinary.Upkeep.sh;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Violations;

/** Nodes stop, start and get new names as their previews say, and orders outlast that. All commands run on node1. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeCommandsTest extends OneCluster {
    NodeCommandsTest() {
        super(Layout.THREE, "node-commands");
    }

    /** shop prefers node1, and db node3. */
    @BeforeAll
    void addService() {
        Needs.programs("/usr/sbin/sshd");
        cluster.nodes().forEach(node -> sh(node, BladeSsh.START + """

                sed -i 's/ node3$/ node3 new3/' /etc/hosts
                printf '#!/bin/sh\\ncase $1 in start) : > /run/db;; stop) rm -f /run/db;; *) [ -e /run/db ];; esac' \
                    > /etc/db; chmod +x /etc/db
                sed -i '1a [ $1 != stop ] || [ ! -e /run/stuck ] || { echo "ERROR: db is busy"; exit 1; }' /etc/db
                sed -i '1a [ $1 != stop ] || [ ! -d /run/data ] || for p in /proc/[0-9]*; do \
                    [ "$(readlink $p/cwd)" != /run/data ] || kill ${p#/proc/}; done' /etc/db"""));
        update(Layout.THREE.configuration().replace("<service name=\"shop\"", """
                <failoverdomains>
                  <failoverdomain name='one'><failoverdomainnode name='node1'/></failoverdomain>
                  <failoverdomain name='three'><failoverdomainnode name='node3'/></failoverdomain>
                </failoverdomains>
                <service name='db' domain='three' stop_failure='wait'><script name='db' file='/etc/db'/></service>
                <service name='shop' domain='one'"""), "");
        exits(0, "clusvcadm --wait && clusvcadm -r shop -m node1");
    }

    @AfterEach
    void nothingRanTwice() {
        Violations.assertNone(cluster.service().twoOwners());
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

    private List<Blade> runningDb() {
        return cluster.nodes().stream().filter(node -> NodeFiles.exists(node, "run/db")).toList();
    }

    private List<Long> starts() {
        return cluster.nodes().stream().map(node -> NodeFiles.text(node, "var/log/cluster/rgmanager.log").lines()
                .filter(line -> line.contains("Service service:shop started")).count()).toList();
    }

    @Test
    @Order(1)
    void aStopThatWouldFailIsRefused() {
        exits(0, "clusvcadm -Z db");

        assertThat(exits(1, "quorate stop --all; s=$?; clusvcadm -U db; exit $s"))
                .contains("node3 would not stop, because service:db is paused");
    }

    @Test
    @Order(2)
    void aFailedStopEndsTheCommandBeforeTheOtherDaemonsStop() {
        sh(node(3), ": > /run/stuck");

        for (String command : List.of("node remove node3 --force", "stop --all --force", "stop node3 --force")) {
            assertThat(exits(1, "quorate " + command))
                    .contains("service:db could not be stopped on node3", "db is busy")
                    .doesNotContain("Stopping the other daemons", "Removing the key");
            if (command.startsWith("node")) {
                exits(0, "quorate start node3");
            }
        }
        assertThat(node(3).run(Cluster.PATIENCE, "/etc/init.d/cman", "stop").status()).isEqualTo(1);
        cluster.nodes().forEach(node -> sh(node, "cman_tool status && test -e /etc/cluster/authkey"));
        assertThat(runningDb()).containsExactly(node(3));

        sh(node(3), "rm /run/stuck");
        exits(0, "quorate start --all --no-wait && quorate service stop db && quorate service start db node3");
        exits(0, "clusvcadm --wait && clusvcadm -r shop -m node1 && clusvcadm --wait");
    }

    /** db's stop kills the processes in /run/data, as an agent does that unmounts it. */
    @Test
    @Order(3)
    void aCommandSurvivesTheStopOfTheServiceInWhoseFolderItWasTyped() {
        sh(node(3), "mkdir /run/data; cd /run/data; exec quorate service restart db");
        sh(node(3), "cd /run/data; cp /etc/cluster/cluster.conf mine.conf; exec quorate config apply -n mine.conf");
        sh(node(3), "cd /run/data; exec clusvcadm -R db");
    }

    @Test
    @Order(4)
    void ordersOutlastANewNameAndAStopOfAllNodes() {
        exits(0, "quorate service stop db && clusvcadm --ban db -m node3");
        assertThat(exits(0, "quorate service set db name=db2")).contains("an order keeps it stopped");
        var before = starts();

        assertThat(exits(0, "quorate stop --all")).contains("service:shop on node1 stops").doesNotContain("Warning");
        assertThat(starts()).isEqualTo(before).anyMatch(count -> count > 0);
        assertThat(exits(0, "quorate start --all")).contains("service:db2 stays stopped", "service:shop: it starts");

        assertThat(runningDb()).isEmpty();
        assertThat(cluster.owner()).contains(node(1));
    }

    @Test
    @Order(5)
    void aStartNamesTheFailbackAndWaitsForIt() {
        assertThat(exits(0, "quorate stop")).containsPattern("service:shop on node1 .*moves to node[23]");

        assertThat(exits(0, "quorate start")).contains("moves to node1").doesNotContain("No running service is");

        assertThat(cluster.owner()).contains(node(1));
    }

    @Test
    @Order(6)
    void aRenamedNodeStaysBanned() {
        exits(0, "clusvcadm -e db2 -m node2");

        assertThat(exits(0, "quorate node rename node3 new3")).contains("service:db2 stays banned", "No running");

        assertThat(exits(0, "clusvcadm --wait && quorate status")).contains("banned from new3");
        assertThat(runningDb()).containsExactly(node(2));
    }

    @Test
    @Order(7)
    void theWordThatAPausedNodeIsOffReleasesItsServices() {
        exits(0, "quorate pause node2");
        assertThat(exits(0, "quorate stop node2 --no-wait")).contains("service:db2 stays on node2");
        assertThat(runningDb()).containsExactly(node(2));
        node(2).powerOff();
        assertThat(exits(1, "quorate start node2 --force")).hasLineCount(1).contains("nothing was started");

        assertThat(exits(0, "quorate resume node2 --off")).containsPattern("service:db2.* node1");

        assertThat(NodeFiles.exists(node(1), "run/db")).isTrue();
    }
}

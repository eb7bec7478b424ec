package org.quorate.systemtest.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;

/** The usual session of ccs from RHEL 6, on two machines. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class CcsHostsTest {
    /** The requests of the button "Send to Cluster" in system-config-cluster. */
    private static final String SEND_TO_CLUSTER = """
            cp /etc/cluster/cluster.conf /tmp/next && ccs -f /tmp/next --setversion 40
            system-config-cluster -n /tmp/next | {
                read -r _; IFS='#' read -r base ticket
                call() { curl -fsS -H 'Content-Type: application/json' -H "Authorization: Bearer $bearer" "$@"; }
                bearer=$(call ${base}api/v1/session -d '{"token":"'$ticket'"}' | cut -d'"' -f4)
                call -X POST ${base}api/v1/send/preview && call -X POST ${base}api/v1/send
                call -X DELETE ${base}api/v1/session
            }""";

    @Test
    void buildsStartsUpdatesAndStopsACluster(@TempDir Path folder) throws Exception {
        Needs.programs("curl", "useradd");
        try (var machines = Machines.boot(folder, 2)) {
            var one = machines.machine(1);
            var two = machines.machine(2);
            machines.install(Build.TREE, one);
            machines.install(Build.TREE, two);
            machines.everywhere("rm /etc/cluster/authkey && /etc/init.d/ricci start");
            String fingerprint = machines.sh(two,
                    "useradd ricci && echo ricci:sesame | chpasswd && ricci_admin fingerprint").strip();
            machines.sh(one, "ccs --createcluster pair --addnode amcluster1"
                    + " && ccs --addnode amcluster2 --setcman two_node=1 expected_votes=1");
            assertThat(machines.sh(one, "! ccs --sync -p sesame")).contains(fingerprint, "--fingerprint");
            assertThat(machines.sh(one, "! ccs --sync -p wrong --fingerprint " + fingerprint))
                    .isEqualTo("Unable to authenticate with ricci node, please check password.\n");
            assertThat(machines.sh(one, "ccs --sync --activate -p sesame && ccs --startall"))
                    .isEqualTo("Started amcluster1\nStarted amcluster2\n");

            machines.sh(one, "ccs --addservice web --sync --activate");
            machines.await("the service in the metrics", () -> machines.sh(one,
                    "curl -sSk --cert ~/.ccs/identity.pem https://amcluster2:11111/metrics")
                    .lines().anyMatch(line -> line.startsWith("quorate_service_state{")
                            && line.contains("service=\"service:web\",state=\"started\"")));
            assertThat(machines.sh(one, "curl -sSk --cert ~/.ccs/identity.pem -d '{\"node\":\"amcluster1\"}'"
                    + " https://amcluster2:11111/agent/v1/confirm-off")).as("a member is not off").contains("conflict");
            machines.sh(one, SEND_TO_CLUSTER);
            assertThat(machines.sh(two, "cat /etc/cluster/cluster.conf")).contains("config_version=\"40\"");
            assertThat(machines.sh(one, "ccs --checkconf --status --stopall"))
                    .contains("All nodes in sync.", "quorate=\"true\"", "running=\"true\"", "Stopped amcluster2");
            // The first phase of the console's start ends although the other node stays away.
            machines.sh(one, "timeout 60 quorate start amcluster1 amcluster2 --own-part=1 --force"
                    + " && cman_tool status && ! /etc/init.d/fenced status && /etc/init.d/cman stop");

            machines.sh(two, "/etc/init.d/ricci stop && ! ls /run/cluster/ricci*"
                    + " && rm /etc/default/cman && /etc/init.d/cman start");
            machines.await("ricci started by cman", () -> one.run("ccs", "-h", "amcluster2", "--lsnodes").success());
            machines.sh(two, "ricci_admin revoke ccs@am1");
            assertThat(machines.sh(one, "! ccs -h amcluster2 --lsnodes")).contains("Not yet authenticated");
        }
    }
}

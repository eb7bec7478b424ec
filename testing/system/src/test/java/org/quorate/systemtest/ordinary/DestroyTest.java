package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Needs;

/** {@code quorate destroy}, which leaves no cluster for another test. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
class DestroyTest extends OneCluster {
    private static final String CONF = "etc/cluster/cluster.conf";

    DestroyTest() {
        super(Layout.THREE, "destroy");
    }

    private String exits(int status, String line) {
        var output = cluster.nodes().getFirst().run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    @Test
    void removesTheClusterOnlyByItsNameAndWithAYes() {
        Needs.programs("/usr/sbin/sshd");
        assertThat(exits(1, "quorate destroy ordinary --force")).contains("nothing was changed", "ssh");
        cluster.nodes().forEach(node -> node.run("sh", "-c", BladeSsh.START).text());
        exits(2, "quorate destroy other --force");
        assertThat(exits(4, "quorate destroy ordinary")).contains("service:shop").containsOnlyOnce("no longer exist");
        exits(0, "quorate pause node2");
        assertThat(exits(1, "quorate destroy ordinary --force")).contains("quorate resume node2");
        exits(0, "quorate resume node2");
        assertThat(cluster.nodes()).allMatch(node -> NodeFiles.exists(node, CONF));
        assertThat(cluster.owner()).isPresent();
        exits(0, "quorate config set fence_daemon post_join_delay=31");
        var boots = cluster.boots();

        exits(0, "quorate destroy ordinary --yes");

        assertThat(cluster.owner()).isEmpty();
        assertThat(cluster.boots()).isEqualTo(boots);
        for (Blade node : cluster.nodes()) {
            assertThat(node.run("sh", "-c", "pgrep -a java; ls -A /var/lib/cluster; ls /etc/cluster").out()).isEmpty();
            assertThat(Cluster.asNobody(node, "PATH=/usr/bin:/bin quorate status").out())
                    .startsWith("This machine has no cluster.");
            assertThat(node.run("sh", "-c", "cd /var/backups/quorate-destroyed-* && stat -c %a . && find . -type f")
                    .text()).startsWith("700").contains(CONF, "etc/cluster/authkey", "var/lib/cluster/cmand.votes");
        }

        aNewClusterKnowsNothingOfTheOld();
        norDoesOneWhoseFilesWereDeletedByHand();
        theFilesOfAnOldTrialReachNoOtherCluster();
    }

    /** node1 gets the files of the first cluster back, while the other two run the third. */
    private void theFilesOfAnOldTrialReachNoOtherCluster() {
        exits(0, "quorate stop --force && cp -a /var/backups/quorate-destroyed-*/etc/cluster /etc");
        assertThat(exits(1, "quorate destroy ordinary --force")).contains("node2: its key is not", "--skip-foreign");
        exits(0, "sed -i 's/name=.ordinary./name=\"trial\"/' /" + CONF);
        for (String command : List.of("destroy trial", "stop --all", "stop node2", "start --all")) {
            assertThat(exits(1, "quorate " + command + " --force")).contains("node2: it belongs to the cluster");
        }
        assertThat(exits(4, "quorate start")).contains("may fence it");
        assertThat(exits(1, "quorate open-firewall node2")).contains("node2: it belongs to the cluster");
        assertThat(exits(3, "cd /tmp && quorate report")).contains("node2 is left out: it belongs to the cluster");
        exits(0, "quorate destroy trial --skip-foreign --yes && test ! -e /" + CONF);
        for (Blade node : cluster.nodes().subList(1, 3)) {
            assertThat(node.run("sh", "-c", "test -s /etc/cluster/authkey && clustat").text()).contains("Quorate");
        }
    }

    /** The machines have not rebooted, and the new cluster.conf has a lower version than the old one had. */
    private void aNewClusterKnowsNothingOfTheOld() {
        assertThat(exits(0, "quorate setup ordinary node1 node2 node3 -a none")).contains("is running on");
        assertThat(exits(0, "clustat -x")).doesNotContain("service:shop");
        assertThat(cluster.owner()).isEmpty();
        assertThat(exits(1, "quorate setup other node1 node2 node3 -a none"))
                .containsOnlyOnce("'quorate destroy ordinary'");
    }

    private void norDoesOneWhoseFilesWereDeletedByHand() {
        exits(0, "quorate service add extra ip address=192.168.110.177 && quorate stop --all --force");
        cluster.nodes().forEach(node -> node.run("sh", "-c", "rm -r /" + CONF + " /var/lib/cluster/*").text());

        exits(0, "quorate setup ordinary node1 node2 node3 -a none");

        assertThat(exits(0, "clustat -x")).doesNotContain("service:extra");
    }
}

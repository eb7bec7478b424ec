package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.LoopDevice;

/** Work by hand and failed starts on three nodes, judged by their mounts and by the calls that their scripts get. */
@Tag("installed")
@Tag("nightly")
@Tag("part-nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StrayCopiesTest extends OneCluster {
    /** Each link to /etc/program is a program of its own. /run/NAME.broken fails its start, and .stuck its stop. */
    private static final String PREPARE = """
            mkdir -p /run/restore /run/data /usr/lib/ocf/resource.d/test
            cat > /etc/program <<'END'
            #!/bin/sh
            me=/run/${0##*/}
            case $1 in
                start) [ ! -e $me.broken ] && echo start >> $me.calls && : > $me ;;
                stop) [ ! -e $me.stuck ] || exit 1; [ ! -e $me ] || { echo stop >> $me.calls; rm $me; } ;;
                *) [ ! -e $me.hangs ] || exec tail -f /dev/null; [ -e $me ] || [ $me = /run/careless ] ;;
            esac
            END
            cat > /usr/lib/ocf/resource.d/test/Db <<'END'
            #!/bin/sh
            case $1 in
                meta-data) echo '<resource-agent name="Db"><version>1.1</version><parameters/><actions>
                    <action name="monitor" timeout="20" interval="2"/><action name="promote" timeout="20"/>
                    <action name="demote" timeout="20"/></actions></resource-agent>' ;;
                start | demote) echo 0 > /run/db ;;
                promote) echo 8 > /run/db ;;
                stop) [ ! -e /run/db ] || mv /run/db /run/db.stopped ;;
                monitor) [ -e /run/db ] || exit 7; [ "$OCF_RESKEY_CRM_meta_interval" != 0 ] || exit 0
                    crm_master -l reboot -v 5; exit "$(cat /run/db)" ;;
            esac
            END
            chmod +x /etc/program /usr/lib/ocf/resource.d/test/Db
            for name in files moved added running careless a b c d f; do ln -s program /etc/$name; done""";
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name='pair' restricted='1' ordered='1'>
                <failoverdomainnode name='node1' priority='1'/><failoverdomainnode name='node2' priority='2'/>
              </failoverdomain><failoverdomain name='odd' ordered='1'>
                <failoverdomainnode name='node1' priority='1'/><failoverdomainnode name='node3' priority='2'/>
              </failoverdomain><failoverdomain name='second'><failoverdomainnode name='node2'/></failoverdomain>
            </failoverdomains>""";

    StrayCopiesTest() {
        super(Layout.THREE, "stray-copies");
    }

    @BeforeAll
    void installPrograms() {
        cluster.nodes().forEach(node -> Upkeep.sh(node, PREPARE));
    }

    private static String service(String name, String attributes) {
        return "<service name='%s' %s><script name='%1$s' file='/etc/%1$s'/></service>".formatted(name, attributes);
    }

    private void configure(String services) {
        update(Layout.THREE.configuration().replace("</rm>", DOMAINS + services + "</rm>"), "--force");
        exits(0, "clusvcadm --wait");
    }

    private void on(int node, String line) {
        Upkeep.sh(cluster.nodes().get(node - 1), line);
    }

    private List<Integer> nodesWhere(String condition) {
        return cluster.nodes().stream().filter(node -> node.run("sh", "-c", condition).success()).map(Blade::number)
                .toList();
    }

    private void assertUntouchedOnThird(String program) {
        assertThat(exits(0, "clustat")).containsPattern(program + " +node3 +started");
        assertThat(nodesWhere("test -e /run/" + program)).containsExactly(3);
        assertThat(NodeFiles.text(cluster.nodes().getLast(), "run/" + program + ".calls").lines())
                .containsExactly("start");
    }

    private String exits(int status, String line) {
        var output = cluster.nodes().get(1).run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }

    @Test
    @Order(1)
    void aDiskThatIsMountedForARestoreIsNotMountedAgain(@TempDir Path folder) throws Exception {
        try (var disk = LoopDevice.create(folder.resolve("disk"))) {
            String mounted = "grep -q '^" + disk.path() + " ' /proc/mounts";
            on(1, "mkfs.ext4 -q " + disk.path());
            on(3, "mount " + disk.path() + " /run/restore");
            assertThat(exits(4, "quorate service add new fs name=data mountpoint=/run/data device=" + disk.path()))
                    .contains("fs:data is in use on node3");
            on(3, "umount /run/restore");
            configure(service("files", "domain='pair'").replace("<script",
                    "<fs name='data' device='" + disk.path() + "' mountpoint='/run/data' fstype='ext4'/><script"));
            exits(0, "clusvcadm -d files");
            on(2, "mount " + disk.path() + " /run/restore");

            assertThat(exits(1, "quorate service start files")).contains("fs:data is in use on node2");
            assertThat(nodesWhere(mounted)).containsExactly(2);
            assertThat(exits(1, "quorate check --now -t 20"))
                    .contains("is active on node2, while the service is stopped", "/run/restore");
            assertThat(exits(0, "quorate status files; quorate service why files"))
                    .containsPattern("files +stopped").containsPattern("State: +stopped").doesNotContain("disable");

            on(2, "umount /run/restore");
            exits(0, "quorate service start files node1");
            assertThat(nodesWhere(mounted)).containsExactly(1);

            on(2, "mount " + disk.path() + " /run/restore");
            assertThat(exits(4, "quorate node drain node1")).contains("files");
            assertThat(nodesWhere("mountpoint -q /run/data")).containsExactly(1);
            on(2, "umount /run/restore");
            exits(0, "clusvcadm -d files");
        }
    }

    @Test
    @Order(2)
    void aResumeAdoptsWhatWasMovedAddedAndPromotedDuringThePause() {
        configure(service("moved", "domain='odd'")
                + "<service name='db' instances='all'><ocf name='db' provider='test' type='Db'/><primary/></service>");
        exits(0, "clusvcadm -r db -m node3 && quorate pause");
        on(1, "/etc/moved stop; echo 8 > /run/db");
        on(3, "/etc/moved start; /etc/added start; echo 0 > /run/db");
        exits(0, "quorate service add added script file=/etc/added --force");
        exits(0, "quorate resume");

        assertUntouchedOnThird("moved");
        assertUntouchedOnThird("added");
        assertThat(exits(0, "clustat")).containsPattern("db +node1 +started");
        assertThat(nodesWhere("grep -q 8 /run/db")).containsExactly(1);
        assertThat(nodesWhere("test -e /run/db.stopped")).isEmpty();
        exits(0, "quorate check -t 20");
        exits(0, "quorate service restart db --on node2");
        assertThat(nodesWhere("test -e /run/db.stopped")).containsExactly(2);
        exits(0, "clusvcadm -d db");
        exits(4, "quorate service start db node3 --old-data");
        exits(0, "quorate service start db node3 --old-data --force");
        assertThat(nodesWhere("grep -q 8 /run/db")).containsExactly(3);
    }

    @Test
    @Order(3)
    void thePreviewOfANewServiceSaysThatItIsAdopted() {
        on(3, "/etc/running start");

        assertThat(exits(0, "quorate service add running script file=/etc/running")).contains("adopted on node3");
        assertUntouchedOnThird("running");
    }

    @Test
    @Order(3)
    void aScriptThatAlwaysSucceedsOrHangsStillStarts() {
        configure(service("careless", "domain='pair'"));
        exits(0, "clusvcadm -d careless");
        on(3, "touch /run/careless.hangs");
        assertThat(exits(0, "clusvcadm -e careless -m node2")).contains("has given no answer on node3");
        assertThat(nodesWhere("test -e /run/careless")).containsExactly(2);
        on(3, "rm /run/careless.hangs");
        exits(0, "quorate check --now -t 20");
    }

    @Test
    @Order(4)
    void daemonsThatStartDuringAPauseStopNothing() {
        configure(service("careless", "domain='pair'"));
        exits(0, "clusvcadm -r shop -m node1 && quorate pause");
        on(3, "/etc/init.d/rgmanager stop && /etc/careless start && /etc/init.d/rgmanager start && clusvcadm --wait");
        assertThat(nodesWhere("test -e /run/careless")).contains(3);
        on(3, "/etc/careless stop");
        exits(0, "quorate resume");
    }

    @Test
    @Order(5)
    void theVerdictCountsOnNoNodeWithAFailedStart() {
        configure(service("f", "domain='pair'"));
        on(2, "touch /run/f.broken");
        exits(1, "quorate service move f node2");
        exits(0, "clusvcadm -Z f && clusvcadm -U f");
        assertThat(exits(1, "quorate check -t 20")).contains("The last start of f on node2 has failed");
        assertThat(exits(2, "quorate check --if-down node1")).doesNotContain("service:f moves");
        exits(0, "quorate service clear f && quorate check -t 20");
    }

    @Test
    @Order(5)
    void aNewApartMovesARunningServiceOrWarns() {
        configure(service("a", "domain='second'") + service("b", "domain='second'"));
        assertThat(exits(0, "quorate service set b apart=a")).contains("apart from service:a");
        assertThat(nodesWhere("test -e /run/a")).containsExactly(2);
        assertThat(nodesWhere("test -e /run/b")).hasSize(1).doesNotContain(2);

        configure(service("a", "domain='pair'") + service("b", "domain='pair'"));
        exits(0, "clusvcadm --ban a -m node1 && clusvcadm --ban b -m node1 && clusvcadm --wait");
        exits(0, "quorate service set b apart=a --force");
        assertThat(exits(1, "quorate check -v -t 20")).contains("b runs on node2 against a rule");
        exits(0, "clusvcadm --unban a && clusvcadm --unban b");
        configure("");
    }

    @Test
    @Order(5)
    void noMoveStartsAServiceWhoseDependencyIsDisabled() {
        configure(service("c", "") + service("d", "with='c'"));
        exits(0, "clusvcadm -d c");
        List.of(1, 2, 3).forEach(node -> on(node, "rm -f /run/d.calls"));
        exits(249, "clusvcadm -r d");
        assertThat(exits(0, "! quorate service move d node1")).contains("depends on");
        assertThat(nodesWhere("test -e /run/d.calls")).isEmpty();
        exits(0, "clusvcadm -e c");
        configure("");
    }

    @Test
    @Order(5)
    void predictionsStartFromAMoveThatHasStrandedAFollower() {
        configure(service("c", "") + service("d", "with='c' domain='pair'"));
        exits(0, "clusvcadm -r c -m node3");
        assertThat(exits(0, "quorate check -t 20 --if-down node3")).contains("service:c moves from node3");
        assertThat(exits(0, "quorate node drain node3 --dry-run")).contains("service:c")
                .doesNotContain("No running service is interrupted");
        configure("");
    }

    @Test
    @Order(5)
    void quorateHasTheCommandsThatItAdvises() {
        configure(service("c", "domain='pair'"));
        exits(0, "clusvcadm -l");
        assertThat(exits(0, "quorate status")).contains("quorate service unlock");
        exits(0, "quorate service unlock && clusvcadm -S | grep -i unlocked");
        on(1, "touch /run/c.stuck");
        exits(1, "quorate service stop c");
        assertThat(exits(1, "quorate service stop c")).doesNotContain("clusvcadm");
        on(1, "rm /run/c");
        exits(4, "quorate service stop c --stopped");
        exits(0, "quorate service stop c --stopped --yes");
        on(1, "rm /run/c.stuck");
        exits(0, "quorate service start c node2");
        assertThat(nodesWhere("test -e /run/c")).containsExactly(2);
        configure("");
    }

    @Test
    @Order(6)
    void servicesGetPastANodeOnWhichTheirStartsFail() {
        configure(service("a", "domain='odd' importance='10' apart='b'") + service("b", "domain='second'")
                + service("c", "domain='odd'") + service("d", "with='c'"));
        on(3, "touch /run/a.broken /run/d.broken");
        var stop = cluster.nodes().getFirst().run(Cluster.PATIENCE, "quorate", "stop");

        assertThat(stop.status()).as(stop.toString()).isEqualTo(1);
        assertThat(stop.err()).contains("has stopped, but", "has failed on node3");
        cluster.await("a, c and d on node2, and b on node3", () -> nodesWhere("test -e /run/b").equals(List.of(3))
                && nodesWhere("test -e /run/a -a -e /run/c -a -e /run/d").equals(List.of(2)));
    }
}

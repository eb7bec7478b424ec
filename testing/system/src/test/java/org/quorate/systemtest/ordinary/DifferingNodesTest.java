package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.kit.LoopDevice;
import org.quorate.systemtest.kit.OwnerWatch;
import org.quorate.systemtest.kit.Polling;

/** Probes before retries, probes that find something other than a copy, and the ways to overrule them. */
@Tag("installed")
@Tag("part-nodes")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DifferingNodesTest extends OnDifferingNodes {
    private static final String DOMAINS = """
            <failoverdomains><failoverdomain name='pair' restricted='1' ordered='1' nofailback='1'>
                <failoverdomainnode name='node1' priority='1'/><failoverdomainnode name='node2' priority='2'/>
              </failoverdomain><failoverdomain name='all' ordered='1' nofailback='1'>
                <failoverdomainnode name='node1' priority='1'/><failoverdomainnode name='node3' priority='2'/>
                <failoverdomainnode name='node2' priority='3'/>
              </failoverdomain>
            </failoverdomains>""";
    /** Its server listens 3 s after the start, and its status connects to the service's address from any node. */
    private static final String SLOW_SERVER = """
            cat > /etc/server <<'END'
            #!/bin/bash
            case $1 in
                start) /etc/web status || {
                    setsid perl -MIO::Socket::INET -e 'sleep 3;
                        $s = IO::Socket::INET->new(LocalPort => 8080, Listen => 9, ReuseAddr => 1) or die;
                        close $s->accept while 1' < /dev/null > /dev/null 2>&1 &
                    echo $! > /run/web.pid; } ;;
                stop) /etc/web stop ;;
                *) timeout 1 bash -c ': < /dev/tcp/%s/8080' || exit 3 ;;
            esac
            END
            chmod +x /etc/server""".formatted(Workloads.ADDRESS);
    /** Its monitor fails while /run/cache.closed keeps all clients out. */
    private static final String OCF_AGENT = """
            mkdir -p /usr/lib/ocf/resource.d/test
            cat > /usr/lib/ocf/resource.d/test/Cache <<'END'
            #!/bin/sh
            case $1 in
                meta-data) echo '<resource-agent name="Cache"><version>1.1</version><parameters/><actions>
                    <action name="monitor" timeout="20" interval="10"/></actions></resource-agent>' ;;
                start | stop) /etc/cache $1 ;;
                monitor) /etc/cache status || exit 7; [ ! -e /run/cache.closed ] ;;
            esac
            END
            chmod +x /usr/lib/ocf/resource.d/test/Cache""";

    private OwnerWatch watch;

    DifferingNodesTest() {
        super("differing-nodes");
    }

    @BeforeEach
    void watchForSecondOwners() {
        watch = new OwnerWatch(Duration.ofMillis(100), workloads::twice);
    }

    @AfterEach
    void judgeAndRemoveTheServices() {
        watch.close();
        List<String> damage = differences.damage();
        cluster.nodes().forEach(Blade::powerOn);
        cluster.awaitHealth();
        configure("");
        Workloads.DISTINCT.forEach(workloads::stop);
        assertThat(watch.twice()).isEmpty();
        assertThat(damage).isEmpty();
    }

    @Test
    @Order(1)
    void aRetryWaitsForTheDiskThatIsMountedForTheRepair() {
        configure(files(Differences.DEVICE, "domain='pair'"));
        failEverywhereThenRepair("files", "mount " + Differences.DEVICE + " /etc/restore");

        awaitWait("files", "fs:data", "node2");
        assertThat(active("files")).containsExactly("disk on node2");

        exits(0, "umount /etc/restore");
        awaitOwner("files", "node1");
    }

    @Test
    @Order(1)
    @Tag("nightly")
    void aRetryAdoptsTheProgramThatWasTriedByHand() {
        configure(script("cache", "domain='pair'"));
        failEverywhereThenRepair("cache", "/etc/cache start");
        var byHand = workloads.now();

        await("an owner").until(() -> node(2).run("clustat").out().matches("(?s).*cache +node\\d +started.*"));
        assertThat(workloads.now()).isEqualTo(byHand);
        assertThat(exits(0, "clustat")).containsPattern("cache +node2 +started");
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void anOwnDiskOutsideTheDomainHoldsUpNoFailover() {
        failOverBesideOwnDisk("pair", "node2");
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void aNodeWithAnOwnDiskUsesTheStoredOneAndKeepsItsOwnOverAReboot() {
        failOverBesideOwnDisk("all", "node3");
        assertThat(differences.damage()).isEmpty();

        exits(0, "quorate service move files node2");
        awaitOwner("files", "node2");

        Upkeep.reboot(cluster, node(3));
        cluster.awaitHealth();
    }

    private void failOverBesideOwnDisk(String domain, String successor) {
        configure(files(Differences.DEVICE, "domain='" + domain + "'"));
        awaitOwner("files", "node1");
        var check = run("quorate check --now -t 20 -v");
        assertThat(check.status()).as(check.out()).isLessThan(2);

        node(1).powerOff();
        awaitOwner("files", successor);
        powerOn(1);
    }

    @Test
    @Order(2)
    @Tag("nightly")
    void servicesKeepTheirDisksWhenTheNamesAreSwapped(@TempDir Path folder) throws Exception {
        try (var till = LoopDevice.create(folder.resolve("till")); var mail = LoopDevice.create(folder.resolve("mail"));
                var spare = LoopDevice.create(folder.resolve("spare"))) {
            String links = "ln -sfn %s /etc/sdx; ln -sfn %s /etc/sdy";
            List.of(till, mail, spare).forEach(disk -> Upkeep.sh(node(1), "mkfs.ext4 -q " + disk.path()));
            cluster.nodes().forEach(node -> Upkeep.sh(node, links.formatted(till.path(), mail.path())));
            try {
                configure("""
                        <service name='till' domain='pair'><fs name='till' device='/etc/sdx' mountpoint='/run/till'/>
                        </service><service name='mail' domain='pair'>
                        <fs name='mail' device='/etc/sdy' mountpoint='/run/mail'/></service>""");
                Upkeep.sh(node(2), links.formatted(mail.path(), till.path()));

                exits(0, "quorate service move mail node2");
                assertThat(NodeFiles.mountPoints(node(2), till.path())).isEmpty();
                assertThat(NodeFiles.mountPoints(node(2), mail.path())).containsExactly("/run/mail");
                assertThat(run("quorate check --now -t 20").out()).doesNotContain("unmount");

                exits(0, "quorate service stop mail");
                cluster.nodes().forEach(node -> Upkeep.sh(node, links.formatted(till.path(), spare.path())));
                exits(0, "quorate service accept-disk mail && quorate service start mail node2");
                assertThat(NodeFiles.mountPoints(node(2), spare.path())).containsExactly("/run/mail");
            } finally {
                configure("");
            }
        }
    }

    @Test
    @Order(3)
    void aRealMountHoldsUpAFailoverUntilItIsOverruled() {
        mountBesideTheOwner("");
        assertThat(exits(2, "quorate check --now -t 20"))
                .contains("/etc/restore", "quorate service overrule files node3", "__no_probe_on");

        node(1).powerOff();
        awaitWait("files", "fs:data", "node3");
        assertThat(active("files")).containsExactly("disk on node3");

        exits(0, "quorate service overrule files node3 --force");
        awaitBesideTheMount();
        powerOn(1);

        Upkeep.sh(node(3), "umount /etc/restore");
        assertThat(run("quorate check --now -t 20").status()).isLessThan(2);
        Upkeep.sh(node(3), "mount " + workloads.disk() + " /etc/restore");
        assertThat(exits(2, "quorate check --now -t 20")).as("a later finding counts again").contains("/etc/restore");
    }

    @Test
    @Order(3)
    @Tag("nightly")
    void clusterConfOverrulesANodeForGood() {
        mountBesideTheOwner("__no_probe_on='node3'");
        exits(0, "quorate check --now -t 20");

        exits(0, "quorate service move files node2");
        awaitBesideTheMount();
    }

    /** Here the administrator is the one who mounts the disk twice, so the watch for that ends. */
    private void mountBesideTheOwner(String attributes) {
        configure(files(workloads.disk().toString(), "domain='pair' " + attributes));
        awaitOwner("files", "node1");
        watch.close();
        Upkeep.sh(node(3), "mount " + workloads.disk() + " /etc/restore");
    }

    private void awaitBesideTheMount() {
        await("files on node2").untilAsserted(() -> assertThat(active("files"))
                .containsExactly("program on node2", "disk on node2", "disk on node3"));
    }

    @Test
    @Order(4)
    @Tag("nightly")
    void aStatusThatAsksTheServiceAddressHoldsUpNoCommand() {
        cluster.nodes().forEach(node -> Upkeep.sh(node, SLOW_SERVER));
        configure("<service name='web' domain='all'><ip address='" + Workloads.ADDRESS + "'/>"
                + "<script name='web' file='/etc/server'/></service>");
        awaitServer("node1");
        exits(0, "quorate check --now -t 20");

        exits(0, "quorate service move web node3");
        awaitServer("node3");
        var beforeRestart = workloads.now();
        exits(0, "quorate service restart web");
        awaitServer("node3");
        assertThat(workloads.now()).isNotEqualTo(beforeRestart);

        exits(0, "quorate node drain node3");
        awaitServer("node1");
        exits(0, "quorate node resume node3");
        exits(0, "quorate check --now -t 20");
    }

    private void awaitServer(String owner) {
        awaitOwner("web", owner);
        await("the server's port").until(() -> node(2).run("/etc/server", "status").success());
    }

    @Test
    @Order(4)
    @Tag("nightly")
    void aMonitorThatFailsIsNotTakenForStopped() {
        cluster.nodes().forEach(node -> Upkeep.sh(node, OCF_AGENT));
        configure("<service name='cache' domain='pair'><ocf name='cache' provider='test' type='Cache'/></service>");
        exits(0, "quorate service stop cache");
        exits(0, "/etc/cache start; touch /run/cache.closed");

        assertThat(exits(1, "quorate check --now -t 20")).contains("cache", "node2");
        assertThat(exits(1, "quorate service start cache")).containsPattern("quorate service overrule .*cache node2");
        assertThat(active("cache")).containsExactly("program on node2");

        exits(0, "/etc/cache stop; rm /run/cache.closed");
        exits(0, "quorate service start cache");
        awaitOwner("cache", "node1");
    }

    private static String script(String name, String attributes) {
        return "<service name='%s' %s><script name='%1$s' file='/etc/%1$s'/></service>".formatted(name, attributes);
    }

    private static String files(String device, String attributes) {
        return script("files", attributes).replace("<script", "<fs name='data' device='" + device
                + "' mountpoint='/etc/data' fstype='ext4' force_unmount='1'/><script");
    }

    private void configure(String services) {
        update(Layout.THREE.configuration().replace("</rm>", DOMAINS + services + "</rm>"), "--force");
        exits(0, "clusvcadm --wait");
    }

    /** One shell does it all, so the work on node2 is done well within the pause before the retry. */
    private void failEverywhereThenRepair(String service, String work) {
        awaitOwner(service, "node1");
        exits(0, """
                clusvcadm -d %1$s && touch /srv/shared/%1$s.broken && ! clusvcadm -e %1$s &&
                rm /srv/shared/%1$s.broken && %2$s""".formatted(service, work));
    }

    private void powerOn(int node) {
        node(node).powerOn();
        cluster.awaitHealth();
    }

    private void awaitOwner(String service, String node) {
        await(service + " on " + node)
                .until(() -> Workloads.ownerOf(service, workloads.now()), Optional.of(node)::equals);
    }

    /** Waits until the cluster has decided not to start a service, and gives a reason with these words. */
    private void awaitWait(String service, String... words) {
        await("the reason").untilAsserted(() -> assertThat(node(2).run("quorate", "service", "why", service).out()
                .lines().filter(line -> line.startsWith("Waits for:"))).singleElement(STRING).contains(words)
                .contains("an administrator", "quorate service overrule", "__no_probe_on"));
    }

    private static ConditionFactory await(String event) {
        return Polling.await(event, Duration.ofSeconds(90), Duration.ofMillis(500));
    }

    private List<String> active(String service) {
        return Workloads.of(service, workloads.now()).stream().map(one -> one.kind() + " on " + one.node()).toList();
    }

    private Blade node(int number) {
        return cluster.nodes().get(number - 1);
    }

    private Output run(String line) {
        var output = node(2).run(Cluster.PATIENCE, "sh", "-c", "exec 2>&1; " + line);
        System.out.println("# " + line + "\n" + output.out());
        return output;
    }

    private String exits(int status, String line) {
        var output = run(line);
        assertThat(output.status()).as(output.out()).isEqualTo(status);
        return output.out();
    }
}

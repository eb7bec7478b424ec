package org.quorate.systemtest.trio;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.systemtest.kit.Violations;

/** Starts and stops that fail, on three nodes. What the nodes logged is in {@code target/recovery}. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("installed")
@Tag("nightly")
@Tag("part-trio")
class RecoveryTest {
    @TempDir
    private static Path folder;
    private static Trio trio;

    @BeforeAll
    static void boot() throws IOException {
        trio = Trio.boot(folder);
        trio.settle();
    }

    @AfterEach
    void nothingWasOnTwoNodes() {
        Violations.assertNone(trio.counter().twice());
    }

    @AfterAll
    static void close() throws IOException {
        if (trio != null) {
            try (Trio ending = trio) {
                ending.report(Path.of("target", "recovery"));
            }
        }
    }

    private static void add(String service, String attributes, String resource) {
        trio.update("</rm>", "<service name=\"%s\" %s>%s</service></rm>".formatted(service, attributes, resource));
    }

    private static String why(String service) {
        return trio.at(2, "clustat", "--why", service).out();
    }

    @Test
    @Order(1)
    void serviceThatStartsNowhereIsTriedAgain() {
        trio.awaitOn(1, "work:again");
        trio.share("again.start", "");
        trio.kill("work:again");
        trio.await("the next attempt is planned", () -> why("again").contains("the next attempt to start it, in "));

        trio.unshare("again.start");

        trio.awaitOn(1, "work:again");
    }

    @Test
    @Order(2)
    void lostScriptGetsItsNodeFencedButNoSecondOne() {
        add("a", "domain=\"stays\"", "<script name=\"a\" file=\"/etc/init.d/worker-a\">"
                + "<action name=\"status\" depth=\"*\" interval=\"1\"/></script>");
        trio.awaitOn(3, "work:a");
        // Without failback, it is wherever the first node to boot has put it.
        trio.clusvcadm(1, "-r", "mail", "-m", "amcluster3").text();
        int pid = trio.pid("work:a");
        // A stop that fails before rgmanager has the setting waits for the administrator.
        trio.awaitApplied(3, trio.update("<rm ", "<rm stop_failure=\"fence\" "));
        assertThat(trio.pid("work:a")).as("the setting restarts nothing").isEqualTo(pid);

        trio.at(3, "rm", "/etc/init.d/worker-a").text();

        trio.awaitOn(1, "work:a");
        assertThat(trio.switched()).contains("blade 3 off");
        assertThat(why("mail")).contains("amcluster3 is to be fenced");
        assertThat(why("a")).contains("amcluster3, where it failed, is fenced");

        trio.at(1, "rm", "/etc/init.d/worker-a").text();

        trio.await("it waits", () -> why("a").contains("it has had a node fenced within the last hour"));
        assertThat(trio.state("service:a")).isEqualTo("failed");
        assertThat(trio.where("work:a")).containsExactly(1);
        assertThat(trio.switched()).doesNotContain("blade 1 off");
    }

    @Test
    @Order(3)
    void routeThatNeverStartedDoesNotBlockFailover() {
        trio.settle();
        trio.at(2, "sh", "-c", "ip link add eth7 type veth peer name eth8 && ip link set eth7 up").text();

        add("route", "domain=\"first1\"", "<ocf name=\"route\" provider=\"heartbeat\" type=\"Route\""
                + " destination=\"10.7.0.0/16\" device=\"eth7\"/>");

        trio.await("it runs where its device is", () -> trio.state("service:route").equals("started 2"));
    }

    @Test
    @Order(4)
    void disableEndsARoundOfStartsThatTimeOut() {
        // The first attempt must outlast the starts of two commands on a busy machine.
        add("slow", "autostart=\"0\"", "<ocf name=\"slow\" provider=\"heartbeat\" type=\"Delay\" startdelay=\"60\""
                + " stopdelay=\"0\" mondelay=\"0\"><action name=\"start\" timeout=\"20\"/></ocf>");
        trio.await("it is known", () -> trio.state("service:slow").equals("disabled"));
        var enable = CompletableFuture.supplyAsync(() -> trio.clusvcadm(1, "-e", "slow"));
        trio.await("the first attempt", () -> trio.state("service:slow").equals("starting 1"));

        assertThat(trio.clusvcadm(2, "-d", "slow").text()).isEqualTo("Local machine disabling service:slow...Success");

        assertThat(enable.join().err()).contains("no other member is tried");
        assertThat(why("slow")).doesNotContain("start on amcluster2", "start on amcluster3");
    }

    /** As in EVPN, where the switch answers with the MAC address of the last owner. */
    @Test
    @Order(4)
    void addressMovesThoughTheSwitchAnswersArpForIt() {
        add("proxied", "domain=\"stays\"", "<ip address=\"192.168.100.40\"/>");
        trio.await("it runs", () -> trio.state("service:proxied").equals("started 3"));
        trio.atSwitch("ip address add 192.168.100.99/24 dev business; for host in 40 21 22 23; do"
                + " ping -c 1 192.168.100.$host; done; ip link set am3-bond0 type bridge_slave neigh_suppress on");

        trio.clusvcadm(2, "-r", "proxied", "-m", "amcluster2").text();

        assertThat(trio.state("service:proxied")).isEqualTo("started 2");
        assertThat(trio.at(2, "cat", "/var/log/cluster/rgmanager.log").text()).contains("answers for 192.168.100.40");
    }

    @Test
    @Order(5)
    void stopThatHangsRebootsTheNodeWithSelfFence() {
        add("hung", "domain=\"stays\" stop_failure=\"wait\"", "<ocf name=\"hung\" provider=\"heartbeat\""
                + " type=\"Delay\" startdelay=\"0\" stopdelay=\"60\" mondelay=\"0\" self_fence=\"1\">"
                + "<action name=\"stop\" timeout=\"2\"/></ocf>");
        trio.await("it runs", () -> trio.state("service:hung").equals("started 3"));

        trio.clusvcadm(3, "-r", "hung");

        trio.await("it runs elsewhere", () -> trio.state("service:hung").equals("started 1"));
    }

    @Test
    @Order(6)
    void healthyServiceIsNotMovedWhileAVictimIsUnfenced() {
        trio.settle();
        trio.update("passwd=\"PASSW0RD\"", "passwd=\"wrong\"");
        trio.awaitOn(1, "work:web");
        int web = trio.pid("work:web");
        trio.blade(3).powerOff();
        trio.await("it is a victim", () -> trio.at(1, "clustat").err().contains("fencing of amcluster3"));

        var refused = trio.clusvcadm(1, "-r", "web");

        assertThat(refused.err()).contains("might not start again before amcluster3 is fenced");
        assertThat(trio.pid("work:web")).isEqualTo(web);
    }
}

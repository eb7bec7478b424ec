package org.quorate.systemtest.trouble;

import static java.util.function.UnaryOperator.identity;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.systemtest.trouble.TwoLinkCluster.WITHOUT_ALTNAMES;
import static org.quorate.systemtest.trouble.TwoLinkCluster.awaitLinks;
import static org.quorate.systemtest.trouble.TwoLinkCluster.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.SwitchPort;
import org.quorate.systemtest.kit.SwitchPort.Fault;

/** Real nodes on two networks. It bounds the waits for locks, so no other cluster may run beside it. */
@Tag("installed")
@Tag("alone")
@Tag("part-alone")
class SecondLinkTest {
    private static final Duration TOKEN = Duration.ofSeconds(4);
    private static final String TOTEM = "<totem token=\"4000\"/>";
    private static final String PAIR = "<cman two_node=\"1\" expected_votes=\"1\"/>";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aLinkThatIsAddedByAnUpdateCarriesAllTrafficAndCanBeRemoved() throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 2, TOTEM + PAIR)) {
            var a = cluster.hosts.getFirst();
            cluster.write(WITHOUT_ALTNAMES);
            cluster.start();
            var loads = List.of(new LockLoad(a), new LockLoad(cluster.hosts.get(1)));
            String plain = a.run("cman_tool", "nodes").out();

            cluster.update(a, identity());
            cut(cluster, loads, 1, Fault.BOTH, TOKEN);
            assertThat(a.logs()).contains("link 1 to 10.77.0.2 is down: ", "link 1 to 10.77.0.2 is up");

            cluster.update(a, WITHOUT_ALTNAMES);
            for (var host : cluster.hosts) {
                eventually(() -> assertThat(host.run("ss", "-Htuan", "exclude", "time-wait").out())
                        .doesNotContain("10.78.0."));
                host.logsArePlain();
            }
            assertThat(a.run("cman_tool", "nodes").out()).isEqualTo(plain);
            assertThat(loads.getFirst().longestWait()).isLessThan(TOKEN.dividedBy(3));
        }
    }

    @Tag("nightly")
    @ParameterizedTest(name = "token {0} {1} {2}: {3}")
    @CsvSource(delimiter = '|', textBlock = """
        4000  | udp  | on  | 1:INBOUND 2:OUTBOUND 1:OUTBOUND 2:INBOUND 1:BOTH 2:BOTH 1:UNPLUGGED 2:UNPLUGGED
        4000  | udpu | off | 1:BOTH 2:INBOUND
        10000 | udp  | on  | 1:UNPLUGGED
        """)
    void noCutInterruptsAnything(int token, String transport, String secauth, String cuts) throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 3,
                "<totem token=\"%d\" secauth=\"%s\"/><cman transport=\"%s\"/>".formatted(token, secauth, transport))) {
            cluster.start();
            var loads = List.of(new LockLoad(cluster.hosts.getFirst()), new LockLoad(cluster.hosts.get(1)));
            for (String cut : cuts.split(" ")) {
                cut(cluster, loads, cut.charAt(0) - '0', Fault.valueOf(cut.substring(2)), Duration.ofMillis(token));
            }
            for (var host : cluster.hosts) {
                host.logsArePlain();
            }
        }
    }

    /** Cuts a link of the second node for two token timeouts, which is longer than a roll call of dlmd. */
    private static void cut(TwoLinkCluster cluster, List<LockLoad> loads, int link, Fault fault, Duration token)
            throws Exception {
        var a = cluster.hosts.getFirst();
        var b = cluster.hosts.get(1);
        cluster.awaitAllUp();
        var members = cluster.members();
        long end = System.nanoTime() + token.multipliedBy(2).toNanos();

        new SwitchPort(b, link).set(fault);
        cluster.update(a, identity());
        cluster.update(b, identity());
        awaitLinks(a, 2, link == 1 ? "down,up" : "up,down");
        awaitLinks(b, 1, link == 1 ? "down,up" : "up,down");
        assertThat(a.run("clustat").err()).contains("Warning: link " + link + " to 10.77.0.2 is down since ");
        await().atMost(token.multipliedBy(3)).until(() -> System.nanoTime() > end);
        new SwitchPort(b, link).set(Fault.NONE);
        cluster.awaitAllUp();

        for (var load : loads) {
            var longest = load.longestWait();
            System.out.printf("token %d ms, link %d %s: longest lock wait %d ms%n", token.toMillis(), link, fault,
                    longest.toMillis());
            assertThat(longest).as("link %d %s", link, fault).isLessThan(token.dividedBy(3));
        }
        assertThat(cluster.members()).isEqualTo(members);
    }

    @Tag("nightly")
    @ParameterizedTest(name = "link {0}, {1}")
    @CsvSource({"1, udp", "1, udpu", "2, udpb"})
    void aNodeStartsWithALinkDownAndUsesItLater(int link, String transport) throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 2,
                TOTEM + PAIR.replace("/>", " transport=\"" + transport + "\"/>"))) {
            var port = new SwitchPort(cluster.hosts.get(1), link);
            port.set(Fault.UNPLUGGED);
            cluster.start();
            var load = new LockLoad(port.host());
            awaitLinks(cluster.hosts.getFirst(), 2, link == 1 ? "down,up" : "up,down");
            assertThat(port.host().run("clustat").err())
                    .contains("link " + link + " of this node is down: eth" + (link - 1) + " with ");

            port.set(Fault.NONE);
            cut(cluster, List.of(load), 3 - link, Fault.BOTH, TOKEN);
        }
    }

    @Tag("nightly")
    @Test
    void aCrashIsFoundAtOnceOnTheSecondLink() throws Exception {
        try (var cluster = new TwoLinkCluster(folder, 2, "<totem token=\"20000\"/>" + PAIR)) {
            var a = cluster.hosts.getFirst();
            var b = cluster.hosts.get(1);
            cluster.start();
            new SwitchPort(b, 1).set(Fault.BOTH);
            awaitLinks(a, 2, "down,up");

            b.killWithSupervisor("cmand");

            await().atMost(Duration.ofSeconds(5)).until(() -> a.run("cman_tool", "status").out().contains("Nodes: 1"));
        }
    }

    @Tag("nightly")
    @Test
    void aNameThatDoesNotResolveIsLoggedOnceNotifiedAndUsedWhenItDoes() throws Exception {
        var told = folder.resolve("told");
        var program = Files.writeString(folder.resolve("tell"), "#!/bin/sh\necho \"$event_text\" >> " + told + "\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        try (var cluster = new TwoLinkCluster(folder, 2,
                TOTEM + PAIR + "<rm><notify program=\"" + program + "\"/></rm>")) {
            var a = cluster.hosts.getFirst();
            var names = onlyNamesOfAFile(a);
            cluster.write(text -> text.replace("10.78.0.2", "b-alt"));
            cluster.start();
            for (var host : cluster.hosts) {
                assertThat(host.run("sh", "-ec", "fenced; fence_tool join -w -t 30; rgmanager").status()).isZero();
            }

            awaitLinks(a, 2, "up,down");
            String line = "altname b-alt of 10.77.0.2 does not resolve; add it to /etc/hosts of every node";
            assertThat(a.run("clustat").err()).contains(line);
            eventually(() -> assertThat(told).content().contains("link 2 between 10.77.0.1 and 10.77.0.2 is down"));
            Files.writeString(names, "10.78.0.2 b-alt\n");

            cluster.awaitAllUp();
            eventually(() -> assertThat(told).content().contains("link 2 between 10.77.0.1 and 10.77.0.2 is up"));
            assertThat(a.logs().lines().filter(one -> one.contains(line) && !one.contains(" is down"))).hasSize(1);
        }
    }

    /** Replaces the name service in the mount namespace that the hosts share. */
    private Path onlyNamesOfAFile(Host any) throws Exception {
        var names = Files.writeString(folder.resolve("hosts"), "");
        var order = Files.writeString(folder.resolve("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n");
        any.run("sh", "-ec", "mount --bind $0 /etc/hosts; mount --bind $1 /etc/nsswitch.conf", names.toString(),
                order.toString()).well();
        return names;
    }
}

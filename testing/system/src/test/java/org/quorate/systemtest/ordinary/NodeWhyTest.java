package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Together;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Seeded faults on real nodes. {@code quorate node why} is asked while the node is away and when it is back, and is
 * judged by what was injected. Each fault follows the return from the one before, and must leave the cause of that one
 * as it was. The properties {@code quorate.first} and {@code quorate.seeds} choose the seeds;
 * {@code quorate.losses} names constants of {@link Loss} instead. The answers are in {@code target/why}.
 */
@Tag("installed")
@Tag("nightly")
@Tag("part-why")
class NodeWhyTest {
    private static final long FIRST = Long.getLong("quorate.first", 0);
    private static final int SEEDS = Integer.getInteger("quorate.seeds", 25);
    private static final List<Loss> NAMED = Stream.of(System.getProperty("quorate.losses", "").split(",", -1))
            .filter(name -> !name.isEmpty()).map(Loss::valueOf).toList();
    private static final Path ANSWERS = Path.of("target", "why");
    private static final String UNKNOWN = "unknown";
    /** After a blackout, only the last sign of life on a node's own disk dates its end. */
    private static final long HEARTBEAT_MILLIS = 30_000;
    /** The script of a service whose check and stop fail while a file exists. */
    private static final String FRAGILE = """
            #!/bin/sh
            state=/run/${0##*/}
            [ ! -e $state.broken ] || exit 1
            case $1 in start) : > $state ;; stop) rm -f $state ;; status) [ -e $state ] || exit 3 ;; esac
            """;

    @TempDir
    private Path folder;
    private Cluster cluster;

    private record Case(long seed, Loss loss, int victim) {
        /** Each cause is as likely as any other, however many faults have it. */
        static Case of(long seed, Layout layout) {
            var random = new SplittableRandom(seed);
            var fitting = Stream.of(Loss.values()).filter(one -> one.fits(layout)).toList();
            var causes = fitting.stream().map(Loss::cause).distinct().toList();
            String cause = causes.get(random.nextInt(causes.size()));
            var losses = fitting.stream().filter(one -> one.cause().equals(cause)).toList();
            return new Case(seed, NAMED.isEmpty() ? losses.get(random.nextInt(losses.size()))
                    : NAMED.get((int) (seed - FIRST)), random.nextInt(layout.nodes()));
        }
    }

    private record Result(Case injected, String away, String back) {
        boolean isWrong() {
            return !List.of(injected.loss().cause(), UNKNOWN).containsAll(List.of(away, back));
        }
    }

    @Test
    void namesTheCausesAmongThreeNodes() throws IOException {
        run(Layout.THREE, 4000);
    }

    @Test
    void namesTheCausesInAPairWithAQuorumDisk() throws IOException {
        // A quorum disk allows no shorter token timeout.
        run(Layout.DISK, 10_000);
    }

    private void run(Layout layout, int tokenMillis) throws IOException {
        Needs.packagedFenceAgent();
        Needs.programs("bindfs", "nft");
        Needs.namespaces(false);
        var cases = IntStream.range(0, NAMED.isEmpty() ? SEEDS : NAMED.size())
                .mapToObj(index -> Case.of(FIRST + index, layout)).toList();
        long stops = cases.stream().filter(one -> one.loss() == Loss.STOP_FAILS).count();
        var results = new ArrayList<Result>();
        Files.createDirectories(ANSWERS);
        try (var built = Cluster.build(layout, folder, disk -> prepare(disk, tokenMillis, (int) stops))) {
            cluster = built;
            try {
                cluster.nodes().forEach(Blade::powerOn);
                for (var one : cases) {
                    awaitReadiness();
                    results.add(one.loss() == Loss.BLACKOUT ? blackOut(one) : inject(one));
                    assertEarlierCauseStays(results);
                    Files.writeString(ANSWERS.resolve("results"), layout + " " + results.getLast() + "\n",
                            StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
            } finally {
                cluster.report(ANSWERS.resolve(layout + "-" + FIRST));
            }
        }
        assertThat(results).filteredOn(Result::isWrong).as("wrong causes").isEmpty();
        assertThat(results).filteredOn(one -> one.back().equals(UNKNOWN)).as("unknown when the node is back")
                .hasSizeLessThanOrEqualTo(results.size() / 10);
    }

    private static void prepare(Path disk, int tokenMillis, int fragileServices) throws IOException {
        var names = IntStream.rangeClosed(1, fragileServices).mapToObj(number -> "fragile" + number).toList();
        for (String name : names) {
            var script = Files.writeString(disk.resolve("etc/init.d/" + name), FRAGILE);
            assertThat(script.toFile().setExecutable(true)).isTrue();
        }
        var conf = disk.resolve("etc/cluster/cluster.conf");
        Files.writeString(conf, Files.readString(conf)
                .replace("<clusternodes>", "<totem token='" + tokenMillis + "'/><clusternodes>")
                .replace("<rm ", "<rm status_poll_interval='1' ")
                .replace("</rm>", names.stream().map("""
                        <service name="%1$s" autostart="0" recovery="relocate">
                          <script name="%1$s" file="/etc/init.d/%1$s"><action name="status" interval="1"/></script>
                        </service>"""::formatted).collect(Collectors.joining()) + "</rm>"));
    }

    /** Every node holds locks and may fence, and the service runs. */
    private void awaitReadiness() {
        cluster.await("all daemons", () -> cluster.owner().isPresent() && cluster.fenceDevicesAreChecked()
                && cluster.nodes().stream().allMatch(node -> NodeFiles.exists(node, "run/cluster/rgmanager.active")));
        cluster.awaitHealth();
    }

    /** No member is left to be asked while the victim is away. */
    private Result blackOut(Case one) throws IOException {
        Blade victim = cluster.nodes().get(one.victim());
        long began = System.currentTimeMillis() - HEARTBEAT_MILLIS;
        Together.forEach(cluster.nodes(), node -> one.loss().inject(node, node));
        cluster.nodes().forEach(Blade::powerOn);
        awaitReadiness();
        var back = ask(cluster.others(victim).getFirst(), "node" + victim.number(), one + " back", began);
        return new Result(one, UNKNOWN, back.path("cause").asString());
    }

    private void assertEarlierCauseStays(List<Result> results) throws IOException {
        var latest = results.getLast().injected();
        var earlier = results.get(Math.max(0, results.size() - 2));
        if (latest.loss() != Loss.BLACKOUT && earlier.injected().victim() != latest.victim()) {
            Blade node = cluster.nodes().get(earlier.injected().victim());
            assertThat(ask(node, "node" + node.number(), earlier.injected() + " later", 0).path("cause").asString())
                    .as("%s after %s", earlier, latest).isIn(earlier.back(), earlier.injected().loss().cause());
        }
    }

    private Result inject(Case one) throws IOException {
        Blade victim = cluster.nodes().get(one.victim());
        Blade other = cluster.others(victim).getFirst();
        String name = "node" + victim.number();
        long fencings = count(other, name + " is fenced");
        // Fencing switches the node on again, and it must stay away until it has been asked about.
        victim.run("touch", "/etc/cluster/noboot").text();
        long began = System.currentTimeMillis();

        one.loss().inject(victim, other);
        cluster.await(one + " is fenced", () -> count(other, name + " is fenced") > fencings);
        cluster.await("the service runs", () -> cluster.owner().filter(owner -> owner != victim).isPresent());
        var away = ask(other, name, one + " away", began);
        assertThat(away.path("back").asBoolean()).as(away.toString()).isFalse();

        victim.links(Links.BOTH);
        victim.powerOn();
        // Each fault counts as the node's first. Its return would otherwise be delayed by up to four minutes.
        victim.run("sh", "-c", "rm -f /etc/cluster/noboot /var/lib/cluster/cman.failure;"
                + " setsid -f /etc/init.d/cluster.sh > /var/log/boot.log 2>&1").text();
        cluster.await(one + " is back", () -> NodeFiles.exists(victim, "run/cluster/rgmanager.active"));
        var back = ask(other, name, one + " back", began);
        assertThat(back.path("back").asBoolean()).as(back.toString()).isTrue();
        if (one.loss() == Loss.POWER_CUT) {
            assertThat(other.run("quorate", "node", "why", name).text()).doesNotContain("upper bounds");
        } else if (one.loss() == Loss.CMAND_KILLED && !back.path("outages").isEmpty()) {
            assertThat(other.run("quorate", "node", "why", name).text()).contains("upper bounds");
        }
        if (one.loss() == Loss.STOP_FAILS) {
            other.run("sh", "-c", "clusvcadm -d fragile$(wc -l < /srv/shared/fragile)").text();
        }
        return new Result(one, away.path("cause").asString(), back.path("cause").asString());
    }

    private static long count(Blade node, String words) {
        return NodeFiles.text(node, "var/log/cluster/cmand.log").lines().filter(line -> line.contains(words)).count();
    }

    private static JsonNode ask(Blade asked, String node, String title, long beganMillis) throws IOException {
        String json = asked.run("quorate", "node", "why", node, "--json").text();
        Files.writeString(ANSWERS.resolve("answers"), title + "\n" + json + "\n", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        var answer = new ObjectMapper().readTree(json);
        // The node was last heard up to a heartbeat before the fault.
        assertThat(answer.path("atMs").asLong()).as("it is about this fault: %s", json)
                .isGreaterThan(beganMillis - 2000);
        return answer;
    }
}

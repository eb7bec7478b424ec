package org.quorate.systemtest.ordinary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Share;

/**
 * In each cell the service has one owner at all times and is back within the stated time without a person, and no
 * healthy node is fenced. The verdict is not "well" while the trouble lasts, and is again afterwards.
 * {@code -Dquorate.trouble} {@linkplain Cell#select selects} among the cells of a column.
 *
 * <p>The cells of a column share a cluster until one fails. Times and logs are in {@code target/ordinary-trouble}.
 */
@Tag("installed")
class OrdinaryTroubleTest {
    private static final Path OUTPUT = Path.of("target", "ordinary-trouble");
    private static final String CHOSEN = System.getProperty("quorate.trouble", "all");

    @TempDir
    private Path folder;
    private final List<Executable> failures = new ArrayList<>();

    @Test
    void serviceComesBackInASampleWithAQuorumDisk() throws IOException {
        run(Layout.DISK, "storage,shortage,address,script,power");
    }

    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("part-table-two")
    void serviceComesBackOnTwoNodes() throws IOException {
        run(Layout.TWO, CHOSEN);
    }

    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("part-table-disk")
    void serviceComesBackWithAQuorumDisk() throws IOException {
        run(Layout.DISK, CHOSEN);
    }

    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("part-table-three")
    void serviceComesBackOnThreeNodes() throws IOException {
        run(Layout.THREE, CHOSEN);
    }

    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("part-table-arbiter")
    void serviceComesBackWithAnArbiter() throws IOException {
        run(Layout.ARBITER, CHOSEN);
    }

    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("part-table-watchdog")
    void serviceComesBackWithWatchdogs() throws IOException {
        run(Layout.WATCHDOG, CHOSEN);
    }

    private void run(Layout column, String names) throws IOException {
        var waiting = new ArrayDeque<>(Share.ofThisRun()
                .of(Cell.select(names).stream().filter(cell -> cell.layout() == column).toList()));
        assertThat(waiting).as("the cells of '%s' in the column %s", names, column).isNotEmpty();
        Needs.tree();
        Needs.packagedFenceAgent();
        Needs.programs("bindfs", "arping", "nft");
        BladeWatchdog.require();
        Needs.namespaces(false);
        Files.createDirectories(OUTPUT);
        if (Share.ofThisRun().number() == 1 || !Files.exists(times(column))) {
            Files.writeString(times(column), "");
        }

        while (!waiting.isEmpty()) {
            runOnFreshCluster(waiting);
        }
        assertAll(failures);
    }

    /** Runs and removes cells up to the first that fails. */
    private void runOnFreshCluster(Deque<Cell> waiting) throws IOException {
        Cell cell = waiting.getFirst();
        boolean slowDisks = waiting.stream().anyMatch(one -> one.trouble() == Trouble.SLOW);
        try (var cluster = Cluster.build(cell.layout(), Files.createTempDirectory(folder, "cluster"), slowDisks)) {
            try {
                cluster.boot();
                for (; !waiting.isEmpty(); waiting.removeFirst()) {
                    cell = waiting.getFirst();
                    run(cell, cluster);
                    cluster.report(logs(cell));
                }
            } catch (RuntimeException | AssertionError cause) {
                waiting.removeFirst();
                var failure = new AssertionError(cell + ", logs in " + logs(cell) + ": " + cause.getMessage(), cause);
                failures.add(() -> {
                    throw failure;
                });
                log(cell, "FAILED " + failure.getMessage());
                cluster.report(logs(cell));
            }
        }
    }

    private static void run(Cell cell, Cluster cluster) throws IOException {
        List<Fault> faults = cell.trouble().faults(cell.layout());
        for (int index = 0; index < faults.size(); index++) {
            run(cell, faults.get(index), cluster, index == faults.size() - 1);
        }
        log(cell, "passed " + cell);
    }

    private static void run(Cell cell, Fault fault, Cluster cluster, boolean last) throws IOException {
        // A node's return takes twice as long with each failure in a row, so faults must not count against later ones.
        cluster.nodes().forEach(node -> Upkeep.sh(node, "rm -f /run/cman.failure /var/lib/cluster/cman.failure"));
        fault.before().accept(cluster);
        Blade owner = cluster.owner().orElseThrow();
        var bootsBefore = cluster.boots();
        cluster.verdicts().forget();
        long start = System.nanoTime();

        fault.inject().accept(cluster, owner);
        cluster.awaitHealth();
        if (last) {
            cluster.awaitQuiet();
        }

        var back = Duration.ofNanos(Math.max(0, cluster.service().run().orElseThrow().sinceNanos() - start));
        var boots = new HashMap<>(cluster.boots());
        boots.replaceAll((node, count) -> count - bootsBefore.get(node));
        boots.values().removeIf(count -> count == 0);
        log(cell, String.format(Locale.ROOT, "%-16s %-36s back after %5.1f s, %s -> %s, boots %s", cell, fault.title(),
                back.toMillis() / 1000.0, owner, cluster.owner().orElseThrow(), boots));
        assertThat(cluster.service().twoOwners()).as("two owners").isEmpty();
        assertThat(fault.reboots().allow(boots, owner))
                .as("%s: nodes that may boot: %s; the owner was %s; boots: %s", fault.title(), fault.reboots(), owner,
                        boots).isTrue();
        assertThat(cluster.fencedSince(start)).as("%s: fencings", fault.title()).doesNotHaveDuplicates();
        assertThat(back).as("%s: time until the service ran again", fault.title())
                .isLessThanOrEqualTo(TimeLimits.read().of(fault));
        cluster.await(fault.title() + ": a verdict other than well",
                () -> !fault.reported() || !cluster.verdicts().seen().isEmpty());
        log(cell, "    problems of " + cell + ": " + cluster.verdicts().seen());
        if (fault.failsStarts()) {
            // The warning of a start that fell into the fault rightly stands until somebody clears it.
            cluster.nodes().getFirst().run("quorate", "service", "clear", "shop").text();
        }
        cluster.awaitWell();
    }

    private static Path logs(Cell cell) {
        return OUTPUT.resolve(cell.toString().replace(':', '-'));
    }

    private static Path times(Layout column) {
        return OUTPUT.resolve("times-" + column.name().toLowerCase(Locale.ROOT));
    }

    private static void log(Cell cell, String line) throws IOException {
        System.out.println(line);
        Files.writeString(times(cell.layout()), line + "\n", StandardOpenOption.APPEND);
    }
}

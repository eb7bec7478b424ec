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
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.BladeWatchdog;
import org.quorate.systemtest.kit.Needs;

/**
 * In each cell the service has one owner at all times and is back within the stated time without a person, and no
 * healthy node is fenced. The verdict is not "well" while the trouble lasts, and is again afterwards.
 * {@code -Dquorate.trouble} {@linkplain Cell#select selects} cells of the whole table.
 *
 * <p>The cells mostly wait, so some columns run side by side. The cells of a column share a cluster until one fails.
 * Times and logs are in {@code target/ordinary-trouble}.
 */
@Tag("installed")
class OrdinaryTroubleTest {
    private static final Path OUTPUT = Path.of("target", "ordinary-trouble");
    private static final Path TIMES = OUTPUT.resolve("times");
    /** More overload two cores, so that a cell's time would measure the boots of the other clusters. */
    private static final int CLUSTERS_AT_ONCE = 3;

    @TempDir
    private Path folder;
    private final List<Executable> failures = new CopyOnWriteArrayList<>();

    @Test
    void serviceComesBackInOneColumnOfEachRow() throws Exception {
        run(Cell.select("ci"));
    }

    /** Its clusters keep both cores busy for long, so that tests beside it miss their time limits. */
    @Test
    @Tag("alone")
    @Tag("nightly")
    @Tag("table")
    void serviceComesBackInTheWholeTable() throws Exception {
        run(Cell.select(System.getProperty("quorate.trouble", "all")));
    }

    private void run(List<Cell> cells) throws Exception {
        Needs.tree();
        Needs.packagedFenceAgent();
        Needs.programs("bindfs", "arping", "nft");
        BladeWatchdog.require();
        Needs.namespaces(false);
        Files.createDirectories(OUTPUT);
        Files.writeString(TIMES, "");

        var columns = new ArrayList<Callable<Void>>();
        for (Layout layout : Layout.values()) {
            var waiting = new ArrayDeque<>(cells.stream().filter(cell -> cell.layout() == layout).toList());
            columns.add(() -> {
                while (!waiting.isEmpty()) {
                    runOnFreshCluster(waiting);
                }
                return null;
            });
        }
        try (var threads = Executors.newFixedThreadPool(CLUSTERS_AT_ONCE)) {
            threads.invokeAll(columns).forEach(column -> failures.add(column::get));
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
                log("FAILED " + failure.getMessage());
                cluster.report(logs(cell));
            }
        }
    }

    private static void run(Cell cell, Cluster cluster) throws IOException {
        List<Fault> faults = cell.trouble().faults(cell.layout());
        for (int index = 0; index < faults.size(); index++) {
            run(cell, faults.get(index), cluster, index == faults.size() - 1);
        }
        log("passed " + cell);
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
        log(String.format(Locale.ROOT, "%-16s %-36s back after %5.1f s, %s -> %s, boots %s", cell, fault.title(),
                back.toMillis() / 1000.0, owner, cluster.owner().orElseThrow(), boots));
        assertThat(cluster.service().twoOwners()).as("two owners").isEmpty();
        assertThat(fault.reboots().allow(boots, owner))
                .as("%s: nodes that may boot: %s; the owner was %s; boots: %s", fault.title(), fault.reboots(), owner,
                        boots).isTrue();
        assertThat(cluster.fencedSince(start)).as("%s: fencings", fault.title()).doesNotHaveDuplicates();
        assertThat(back).as("%s: time until the service ran again", fault.title())
                .isLessThanOrEqualTo(TimeLimits.read().of(fault));
        cluster.await(fault.title() + ": a verdict other than well", () -> !cluster.verdicts().seen().isEmpty());
        log("    problems of " + cell + ": " + cluster.verdicts().seen());
        cluster.awaitWell();
    }

    private static Path logs(Cell cell) {
        return OUTPUT.resolve(cell.toString().replace(':', '-'));
    }

    private static void log(String line) throws IOException {
        System.out.println(line);
        Files.writeString(TIMES, line + "\n", StandardOpenOption.APPEND);
    }
}

package org.quorate.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongFunction;
import org.quorate.config.ClusterConfig;
import picocli.CommandLine.Option;

/** The options of {@link ClusterSim} that select a scenario; they exclude each other. */
final class ScenarioOptions {
    private LongFunction<Simulation> selected = Scenario::of;

    @Option(names = "--conf", paramLabel = "FILE", description = "The cluster of this cluster.conf.")
    private Path conf;

    @Option(names = "--central", description = "Central processing: one member places all services.")
    void central(boolean given) {
        select(given, Scenario::central);
    }

    @Option(names = "--random", description = "Nodes, services and policies are drawn from the seed.")
    void random(boolean given) {
        select(given, Scenario::random);
    }

    @Option(names = "--lasting", description = "A minority of the nodes stays broken.")
    void lasting(boolean given) {
        select(given, Scenario::lasting);
    }

    @Option(names = "--passing", description = "All faults end by themselves, and no administrator helps.")
    void passing(boolean given) {
        select(given, PassingScenario::of);
    }

    @Option(names = "--slow", description = "Daemons pause and launches fail; nothing may be interrupted.")
    void slow(boolean given) {
        select(given, SlowScenario::of);
    }

    @Option(names = "--worn", description = "Machines are slow and lose files.")
    void worn(boolean given) {
        select(given, Scenario::worn);
    }

    @Option(names = "--commanded", description = "Administrators run cman_tool at bad moments.")
    void commanded(boolean given) {
        select(given, Scenario::commanded);
    }

    @Option(names = "--standing", description = "Last node standing, with cman_tool at bad moments.")
    void standing(boolean given) {
        select(given, Scenario::standing);
    }

    @Option(names = "--upgrading", description = "Nodes change between the last release's rules and these.")
    void upgrading(boolean given) {
        select(given, Scenario::upgrading);
    }

    @Option(names = "--manual", description = "Administrators run fence_node at bad moments.")
    void manual(boolean given) {
        select(given, Scenario::manual);
    }

    @Option(names = "--pair", description = "Two nodes lose each other, and their devices are slow to switch.")
    void pair(boolean given) {
        select(given, PairScenario::of);
    }

    @Option(names = "--gfs2", description = "Kernels mount and unmount GFS2 under the faults of another scenario.")
    void gfs2(boolean given) {
        select(given, FileSystemsScenario::of);
    }

    @Option(names = "--shifting", description = "Quorum moves between partitions while fencing fails.")
    void shifting(boolean given) {
        select(given, Scenario::shifting);
    }

    @Option(names = "--rearranged", description = "Services are renamed, split, frozen and removed.")
    void rearranged(boolean given) {
        select(given, Rearranged::of);
    }

    @Option(names = "--updated", description = "ccsd distributes changes of nodes, votes and services.")
    void updated(boolean given) {
        select(given, Scenario::updated);
    }

    @Option(names = "--large", description = "The same with eleven nodes.")
    void large(boolean given) {
        select(given, Scenario::large);
    }

    @Option(names = "--qdisk", description = "A quorum disk that is slow, fails and hangs.")
    void qdisk(boolean given) {
        select(given, QuorumDiskScenario::of);
    }

    @Option(names = "--watchdog", description = "Nodes fence themselves, with stalls and clocks that drift.")
    void watchdog(boolean given) {
        select(given, WatchdogScenario::of);
    }

    @Option(names = "--storage", description = "Fencing takes the disks away and leaves the nodes running.")
    void storage(boolean given) {
        select(given, StorageScenario::of);
    }

    @Option(names = "--orderly", description = "Watchdogs, with disks that stall and nodes that shut down in order.")
    void orderly(boolean given) {
        select(given, WatchdogScenario::orderly);
    }

    @Option(names = "--arbiter", description = "An arbiter and a second link fail, among all other faults.")
    void arbiter(boolean given) {
        select(given, RedundancyScenario::amongOthers);
    }

    @Option(names = "--redundant", description = "Only the arbiter and one link fail; nothing may be interrupted.")
    void redundant(boolean given) {
        select(given, RedundancyScenario::alone);
    }

    @Option(names = "--replicated", description = "A primary with replicas, instances, and rules between services.")
    void replicated(boolean given) {
        select(given, ReplicatedScenario::of);
    }

    @Option(names = "--stored", description = "Stored values, with stopped rgmanagers and power cuts of all nodes.")
    void stored(boolean given) {
        select(given, StoredValuesScenario::of);
    }

    @Option(names = "--forced", description = "Forced starts of a database, and nodes that return in any order.")
    void forced(boolean given) {
        select(given, ForcedStartsScenario::of);
    }

    @Option(names = "--wrong-records", description = "Service records are written at random.")
    void wrongRecords(boolean given) {
        select(given, WrongRecordsScenario::of);
    }

    @Option(names = "--rules", description = "Random rules between services, with many orders and updates.")
    void rules(boolean given) {
        select(given, RulesScenario::of);
    }

    @Option(names = "--hands-off", description = "Daemons restart under the services of hands-off nodes.")
    void handsOff(boolean given) {
        select(given, HandsOffScenario::of);
    }

    @Option(names = "--by-hand", description = "Resources are started by hand while services rest, wait or move.")
    void byHand(boolean given) {
        select(given, ByHandScenario::of);
    }

    @Option(names = "--sloppy", description = "The stops of scripts return before their programs have ended.")
    void sloppy(boolean given) {
        select(given, Scenario::sloppy);
    }

    @Option(names = "--namesakes", description = "Nodes have disks of their own under shared names, and scripts lie.")
    void namesakes(boolean given) {
        select(given, NamesakesScenario::of);
    }

    @Option(names = "--soft-drain", description = "A node that a patch has left drained, during all faults.")
    void softDrain(boolean given) {
        select(given, SoftDrainScenario::of);
    }

    @Option(names = "--health", description = "Health checks fail on some nodes or on all, during all faults.")
    void health(boolean given) {
        select(given, HealthScenario::of);
    }

    @Option(names = "--moves", description = "Planned moves to nodes that lack something, with a fault at any step.")
    void moves(boolean given) {
        select(given, MovesScenario::of);
    }

    private void select(boolean given, LongFunction<Simulation> scenario) {
        if (given) {
            selected = scenario;
        }
    }

    Simulation simulation(long seed) throws IOException {
        return conf == null ? selected.apply(seed) : Scenario.of(seed, conf.toString(), readConf());
    }

    private byte[] readConf() throws IOException {
        try {
            byte[] text = Files.readAllBytes(conf);
            if (ClusterConfig.read(text).config().isPresent()) {
                return text;
            }
        } catch (IOException unreadable) {
            throw new IOException("cannot read " + conf + ": " + unreadable, unreadable);
        }
        throw new IOException(conf + " is not a valid configuration; see ccs_config_validate -f " + conf);
    }
}

package org.quorate.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.simulation.daemon.Reservations;
import org.quorate.simulation.daemon.ServiceLocks;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.simulation.fault.Fault;
import org.quorate.simulation.fault.Faults;
import org.quorate.simulation.invariant.FencedBeforeRecovered;
import org.quorate.simulation.invariant.Invariant;
import org.quorate.simulation.invariant.MemberOrVictim;
import org.quorate.simulation.invariant.NoTwoHolders;
import org.quorate.simulation.invariant.NoTwoOwners;
import org.quorate.simulation.invariant.OneQuorum;
import org.quorate.simulation.kernel.Kernels.ControllerDefect;
import org.quorate.simulation.lasting.Defect;
import org.quorate.simulation.policy.EveryServiceWhereItsPolicySays;
import org.quorate.simulation.policy.NothingElseRuns;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Chance;

/** A world in which a rule is broken on purpose: the invariants must see it, or they would prove nothing. */
class BrokenRulesTest {
    private static final Duration TIME = Duration.ofMinutes(2);

    /** What is found first by some seed. */
    private static String found(Supplier<Invariant> rule) {
        return LongStream.range(0, 200).mapToObj(seed -> failure(Simulation.of(seed, "three-nodes.conf")
                .faults(Faults.pauses(), Faults.partitions(Faults.Partition.FULL))
                .with(site -> site.fences().lie())
                .always(rule.get()))).flatMap(Optional::stream).findFirst().orElse("nothing");
    }

    private static Optional<String> failure(Simulation simulation) {
        try {
            simulation.run(TIME);
            return Optional.empty();
        } catch (SimulationFailure failure) {
            return Optional.of(failure.what());
        }
    }

    /** The failure of the first seed that has one. */
    private static String firstFailure(LongFunction<Simulation> scenario, Consumer<Site> change) {
        return LongStream.range(0, 20).mapToObj(seed -> failure(scenario.apply(seed).with(change)))
                .flatMap(Optional::stream).findFirst().orElse("nothing");
    }

    @ParameterizedTest
    @CsvSource({"STARTS_BEFORE_FENCING, a writer is dropped", "KEEPS_ADDRESSES, a journal is not replayed",
        "DORMANT_WITH_A_MOUNT, a writer is dropped"})
    void aControllerThatBreaksARuleDamagesTheFileSystem(ControllerDefect defect, String damage) {
        String conf = Simulation.text("three-nodes.conf");
        String used = defect == ControllerDefect.DORMANT_WITH_A_MOUNT
                ? WatchdogScenario.withWatchdog(WatchdogScenario.withoutDevices(conf), 4) : conf;
        // Without the other invariants, which might notice first.
        LongFunction<Simulation> scenario = seed -> FileSystemsScenario.on(
                Simulation.of(seed, "", used.getBytes(UTF_8)), Chance.of(seed))
                .faults(Faults.partitions(Faults.Partition.FULL).oftener(2)).with(site ->
                        site.nodes().forEach(SimulatedNode::runsNoLockUser));

        assertThat(firstFailure(scenario, site -> site.kernels().orElseThrow().breakRule(defect))).contains(damage);
    }

    @Test
    void withoutProbesTheClusterAddsAnOwnerToWorkByHand() {
        assertThat(firstFailure(ByHandScenario::duringHolds, site -> site.agents().blindProbes()))
                .startsWith("an owner is added: ");
    }

    @Test
    void withoutProbesAStartThatHasWaitedAddsAnOwner() {
        assertThat(firstFailure(ByHandDuringWaits::of, site -> site.agents().blindProbes()))
                .startsWith("an owner is added: ");
    }

    @Test
    void aNamesakeWithTheSharedIdentityKeepsAServiceDown() {
        assertThat(firstFailure(NamesakesScenario::of, site -> site.agents().falseAnswers().confuseIdentities()))
                .startsWith("a service is kept down: ");
    }

    @Test
    void withoutReadinessTestsATargetThatCannotStartCostsAnOutage() {
        assertThat(firstFailure(MovesScenario::of, site -> site.lacks().blind())).startsWith("a needless outage: ");
    }

    @Test
    void aNeedlessOutageIsSeenBeforeTheFaultOfAMoveToo() {
        assertThat(LongStream.range(0, 20)
                .mapToObj(seed -> failure(MovesScenario.of(seed).with(site -> site.lacks().blind())))
                .flatMap(Optional::stream).anyMatch(what -> what.contains("before the move's fault"))).isTrue();
    }

    @Test
    void aStartThatStartsNothingIsSeen() {
        assertThat(firstFailure(NamesakesScenario::of, site -> site.world().watch(event -> {
            if (event instanceof WorldEvent.ResourceStarted(var node, var service, _)) {
                site.resources().stopped(node, service, "script:app");
            }
        }))).startsWith("a start is skipped: service:app");
    }

    @ParameterizedTest
    @CsvSource({"SUCCESS_RELEASES, two-nodes.conf", "SUCCESS_RELEASES, three-nodes.conf",
        "LEASE_IGNORES_KEY, two-nodes.conf"})
    void storageFencingThatBreaksARuleLeadsToTwoOwners(Reservations.BrokenRule rule, String fixture) {
        String conf = WatchdogScenario.withWatchdog(StorageScenario.byStorage(Simulation.text(fixture), false), 2);
        LongFunction<Simulation> scenario = seed -> Simulation.of(seed, "", conf.getBytes(UTF_8))
                .faults(Faults.partitions(Faults.Partition.FULL).oftener(2)).always(new NoTwoOwners());

        assertThat(firstFailure(scenario, _ -> { })).isEqualTo("nothing");
        assertThat(firstFailure(scenario, site -> site.reservations().breakRule(rule))).startsWith("two owners: ");
    }

    @Test
    void fenceAgentsThatLieLeadToTwoOwners() {
        assertThat(found(NoTwoOwners::new)).startsWith("two owners: ");
    }

    @Test
    void fenceAgentsThatLieLeadToTwoHoldersOfALock() {
        assertThat(found(NoTwoHolders::new)).startsWith("two holders: ");
    }

    @Test
    void fenceAgentsThatLieLetServicesBeRecoveredTooEarly() {
        assertThat(found(() -> new FencedBeforeRecovered(ServiceLocks::resourceOf)))
                .contains("while node", "has its lock");
    }

    @Test
    void fenceAgentsThatLieLetATakeoverOverlookANode() {
        var failure = failure(Simulation.of(1, "expects-too-few.conf").with(BrokenRulesTest::cutInHalves)
                .with(site -> site.fences().lie()).always(new MemberOrVictim()));
        assertThat(failure).hasValueSatisfying(what -> assertThat(what).startsWith("overlooked node: "));
    }

    @Test
    void fenceAgentsThatLieLeaveTwoPartitionsQuorate() {
        var failure = failure(Simulation.of(1, "expects-too-few.conf").with(BrokenRulesTest::cutInHalves)
                .with(site -> site.fences().lie()).always(new OneQuorum()));
        assertThat(failure).hasValueSatisfying(what -> assertThat(what).startsWith("two quorate partitions: "));
    }

    private static void cutInHalves(Site site) {
        for (int one = 1; one <= 2; one++) {
            for (int other = 3; other <= 4; other++) {
                site.links().cut(new NodeId(one), new NodeId(other));
                site.links().cut(new NodeId(other), new NodeId(one));
            }
        }
    }

    @Test
    void agentsThatAlwaysFailLeaveServicesDown() {
        var failure = failure(Simulation.of(1, "three-nodes.conf").with(site -> site.agents().failing(1000, 0))
                .eventually(new EveryServiceRuns()));
        assertThat(failure).hasValueSatisfying(what -> assertThat(what).contains("s after the last fault"));
    }

    /** What is missing in the end where nobody puts services in order. */
    private static Optional<String> ends(String conf, Consumer<Site> change, Fault... faults) {
        var policy = new EveryServiceWhereItsPolicySays();
        var remains = new NothingElseRuns();
        return failure(Simulation.of(1, conf).faults(faults).with(policy::watch).with(remains::watch).with(change)
                .servicesLeftAlone().eventually(policy, remains));
    }

    @Test
    void aServiceThatIsWhereItsPolicySaysBreaksNothing() {
        assertThat(ends("three-nodes.conf", _ -> { })).isEmpty();
    }

    private static Fault once(String name, Consumer<Site> action) {
        return new Fault(name, Duration.ofSeconds(110), scene -> action.accept(scene.site()));
    }

    @Test
    void aServiceThatIsStoppedBehindTheManagersBackIsSeen() {
        // Its agents claim that it runs.
        assertThat(ends("three-nodes.conf", site -> site.agents().claimHealth(),
                once("web dies", site -> site.nodes().forEach(node -> site.resources().resources(node.machine().id(),
                        "service:web").forEach(one -> site.resources().stopped(node.machine().id(), "service:web",
                                one))))))
                .hasValueSatisfying(what -> assertThat(what).contains("service:web is started", "do not run on"));
    }

    @Test
    void aServiceThatRestsForNoReasonIsSeen() {
        // It is disabled, and the notes begin only after the order that would explain it.
        var policy = new EveryServiceWhereItsPolicySays();
        assertThat(failure(Simulation.of(1, "three-nodes.conf").servicesLeftAlone()
                .faults(new Fault("disable", Duration.ofSeconds(60), scene -> scene.site().nodes().getFirst()
                        .rgmanager().ifPresent(manager -> manager.ask(new RgRequest.Act(ServiceRequest.DISABLE,
                                new ServiceName("service:web"), 0, false), _ -> { }))))
                .with(policy::watch).eventually(policy)))
                .hasValueSatisfying(what -> assertThat(what).contains("service:web is disabled: nobody asked"));
    }

    @Test
    void aServiceThatIsNotWhereItIsBestIsSeen() {
        var policy = new EveryServiceWhereItsPolicySays();
        assertThat(failure(Simulation.of(1, "three-nodes.conf").servicesLeftAlone()
                .faults(new Fault("relocate", Duration.ofSeconds(60), scene -> scene.site().nodes().getFirst()
                        .rgmanager().ifPresent(manager -> manager.ask(new RgRequest.Act(ServiceRequest.RELOCATE,
                                new ServiceName("service:web"), 3, false), _ -> { }))))
                .with(policy::watch).eventually(policy)))
                .hasValueSatisfying(what -> assertThat(what).contains("it runs on node3, and better suit [node1"));
    }

    @Test
    void detectsAnUnwantedRunningResource() {
        assertThat(ends("three-nodes.conf", _ -> { }, once("something starts", site ->
                site.resources().started(site.nodes().getLast().machine().id(), "service:old", "ip:10.9.9.9"))))
                .hasValueSatisfying(what -> assertThat(what)
                        .contains("ip:10.9.9.9 of service:old", "not in cluster.conf any more"));
    }

    /** A start hangs; the manager that began it is killed, and another follows it. */
    private static List<String> managerKilledWhileItStarts(Consumer<Site> change) {
        return LongStream.range(0, 10).mapToObj(seed -> failure(Simulation.of(seed, "three-nodes.conf").with(change)
                .with(BrokenRulesTest::killWhoeverStartsMail).always(new NoTwoOwners())))
                .flatMap(Optional::stream).toList();
    }

    private static void killWhoeverStartsMail(Site site) {
        var killed = new AtomicBoolean();
        site.world().watch(happening -> {
            if (happening instanceof WorldEvent.ResourceStarted(var node, _, var resource) && !killed.get()) {
                if (resource.equals("ip:10.1.0.3")) {
                    site.agents().hanging(1000);
                } else if (resource.equals("script:mail")) {
                    killed.set(true);
                    site.agents().hanging(0);
                    // Its next start has to be on another node.
                    site.agents().breakStart(node, "ip:10.1.0.3");
                    site.node(node).rgmanager().ifPresent(manager ->
                            site.world().time().after(Duration.ofMillis(100), manager.process()::end));
                }
            }
        });
    }

    @Test
    void believingAStopThatReturnsEarlyFreesTheLockOfARunningProgram() {
        assertThat(firstFailure(Scenario::sloppy, site -> site.agents().sloppyStops().believeScripts()))
                .contains("script:").containsAnyOf("early release: ", " releases the lock of ");
    }

    @Test
    void agentsThatOutliveTheirManagerLeadToTwoOwners() {
        assertThat(managerKilledWhileItStarts(_ -> { })).isEmpty();
        assertThat(managerKilledWhileItStarts(site -> site.agents().spareStrays()))
                .anyMatch(what -> what.startsWith("two owners: "))
                .allMatch(what -> what.startsWith("two owners: ") || what.contains(" releases the lock of "));
    }

    /** A minority breaks down, each seed's in its way, and something keeps the others from going on. */
    private static Optional<String> stuck(Defect defect, Consumer<Site> change) {
        return failure(Scenario.lasting(1, List.of(defect)).with(change));
    }

    @Test
    void aMajorityThatDoesNotGoOnIsSeen() {
        assertThat(stuck(Defect.DEAD, _ -> { })).isEmpty();
        assertThat(stuck(Defect.DEAD, site -> site.world().time().after(TIME, () -> site.fences().failing(1000))))
                .hasValueSatisfying(what -> assertThat(what).contains("while only {", "=DEAD}"));
    }

    @Test
    void aFailureSaysHowToSeeItAgain() {
        var simulation = Simulation.of(1, "three-nodes.conf")
                .always(_ -> Optional.of("everything is forbidden"));
        var message = new StringBuilder();
        try {
            simulation.run(TIME);
        } catch (SimulationFailure failure) {
            message.append(failure.getMessage());
        }
        assertThat(message.toString()).contains("everything is forbidden").endsWith("./quorate replay 1");
    }
}

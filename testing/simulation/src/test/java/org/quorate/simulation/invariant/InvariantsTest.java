package org.quorate.simulation.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VoteTable;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.simulation.world.World;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.simulation.world.WorldEvent.LockHeld;
import org.quorate.simulation.world.WorldEvent.LockReleased;
import org.quorate.simulation.world.WorldEvent.PoweredOff;
import org.quorate.simulation.world.WorldEvent.ProcessEnded;
import org.quorate.simulation.world.WorldEvent.ResourceStarted;
import org.quorate.simulation.world.WorldEvent.ResourceStopped;
import org.quorate.time.Moment;

/** Each rule is broken by what it forbids, and by nothing else. */
class InvariantsTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final LockResource LOCK = LockResource.of("space", "lock");
    private static final String MANAGER = "rgmanager";

    /** What the last of these happenings breaks; those before break nothing. */
    private static Optional<String> judge(Invariant rule, WorldEvent... course) {
        for (int i = 0; i < course.length - 1; i++) {
            assertThat(rule.judge(course[i])).as("%s", course[i]).isEmpty();
        }
        return rule.judge(course[course.length - 1]);
    }

    @Test
    void aServiceMustNotRunOnTwoMachines() {
        assertThat(judge(new NoTwoOwners(), new ResourceStarted(ONE, "web", "ip"),
                new ResourceStarted(TWO, "web", "script"))).isPresent();
        assertThat(judge(new NoTwoOwners(), new ResourceStarted(ONE, "web", "ip"),
                new ResourceStarted(TWO, "db", "script"))).isEmpty();
        assertThat(judge(new NoTwoOwners(), new ResourceStarted(ONE, "web", "ip"),
                new ResourceStopped(ONE, "web", "ip"), new ResourceStarted(TWO, "web", "ip"))).isEmpty();
        assertThat(judge(new NoTwoOwners(), new ResourceStarted(ONE, "web", "ip"), new PoweredOff(ONE),
                new ResourceStarted(TWO, "web", "ip"))).isEmpty();
    }

    @Test
    void aLockMustNotBeHadByTwo() {
        assertThat(judge(new NoTwoHolders(), exclusive(ONE), exclusive(TWO))).isPresent();
        assertThat(judge(new NoTwoHolders(), exclusive(ONE), released(ONE), exclusive(TWO))).isEmpty();
        assertThat(judge(new NoTwoHolders(), shared(ONE), shared(TWO))).isEmpty();
        assertThat(judge(new NoTwoHolders(), shared(ONE), exclusive(TWO))).isPresent();
    }

    @Test
    void forbidsTakeoverBeforeANodeIsOff() {
        var left = new ProcessEnded(ONE, MANAGER);
        assertThat(judge(new FencedBeforeRecovered(_ -> LOCK), exclusive(ONE), left, exclusive(TWO))).isPresent();
        assertThat(judge(new FencedBeforeRecovered(_ -> LOCK), exclusive(ONE), left, new PoweredOff(ONE),
                exclusive(TWO)))
                .isEmpty();
        assertThat(judge(new FencedBeforeRecovered(_ -> LOCK), exclusive(ONE),
                new ResourceStarted(TWO, "web", "ip"))).isPresent();
    }

    private static LockHeld exclusive(NodeId node) {
        return new LockHeld(node, MANAGER, LOCK, LockMode.EX);
    }

    private static LockHeld shared(NodeId node) {
        return new LockHeld(node, MANAGER, LOCK, LockMode.PR);
    }

    private static LockReleased released(NodeId node) {
        return new LockReleased(node, MANAGER, LOCK);
    }

    @Test
    void membersOfAnEpochMustBelieveTheSame() {
        assertThat(judge(new AgreedEpochs(), installed(1, epoch(5, 2, 1, 2)), installed(2, epoch(5, 2, 1, 2))))
                .isEmpty();
        assertThat(judge(new AgreedEpochs(), installed(1, epoch(5, 2, 1, 2)), installed(2, epoch(5, 1, 1, 2))))
                .isPresent();
        assertThat(judge(new AgreedEpochs(), installed(1, epoch(5, 2, 1, 2)), installed(1, epoch(5, 2, 1, 2))))
                .isPresent();
        assertThat(judge(new AgreedEpochs(), installed(3, epoch(5, 2, 1, 2)))).isPresent();
    }

    @Test
    void aRestartedNodeMayReuseANumberThatOnlyItsEarlierStartInstalled() {
        var earlier = epoch(5, 2, 1, 2);
        var restarted = new Member(TWO, new NodeName("node2"), 2, 1, 1, new TreeMap<>(), List.of(), 0);
        var later = new Epoch(5, List.of(earlier.members().getFirst(), restarted), true, 2, 2, List.of(), List.of(),
                List.of());

        assertThat(judge(new AgreedEpochs(), installed(2, earlier), installed(1, later))).isEmpty();
        assertThat(judge(new AgreedEpochs(), installed(1, earlier), installed(1, later))).isPresent();
    }

    @Test
    void twoPartitionsMustNotBeQuorate() {
        assertThat(judge(new OneQuorum(), installed(1, epoch(5, 2, 1, 2)), installed(3, epoch(6, 2, 3, 4))))
                .isPresent();
        assertThat(judge(new OneQuorum(), installed(1, epoch(5, 2, 1, 2)), installed(3, epoch(6, 3, 3, 4))))
                .isEmpty();
        assertThat(judge(new OneQuorum(), installed(1, epoch(5, 2, 1, 2)), new WorldEvent.CmandEnded(ONE),
                installed(3, epoch(6, 2, 3, 4)))).isEmpty();
    }

    @Test
    void aTakeoverAllowsASecondQuorumOnlyOfNodesThatItFences() {
        var alone = losing(victim(2), epoch(6, 1, 1));
        var takingOver = installed(1, takingOver(Takeover.Kind.RACE, alone));
        var rival = installed(2, epoch(6, 1, 2));

        assertThat(judge(new OneQuorum(), takingOver, rival)).isEmpty();
        assertThat(judge(new OneQuorum(), installed(1, alone), rival)).as("no takeover").isPresent();
        assertThat(judge(new OneQuorum(), takingOver, installed(2, epoch(6, 2, 2, 3))))
                .as("node 3 is no victim").isPresent();
    }

    private static Epoch takingOver(Takeover.Kind kind, Epoch epoch) {
        return new Epoch(epoch.number(), epoch.members(), epoch.quorate(), epoch.quorum(), epoch.votes(), List.of(),
                List.of(), epoch.victims(), List.of(), new Takeover(kind, false, List.of()));
    }

    @Test
    void aFrozenDiskMasterMustBeItsSuccessorsVictim() {
        var alone = epoch(5, 3, 1);
        var withDisk = installed(1, new Epoch(5, alone.members(), true, 3, 3, List.of(), List.of(),
                List.of(victim(2))));

        assertThat(judge(withFrozenNodeOne(), withDisk, installed(2, losing(victim(1), epoch(6, 1, 2))))).isEmpty();
        assertThat(judge(withFrozenNodeOne(), withDisk, installed(2, epoch(6, 1, 2)))).isPresent();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # resumes after, s | gives up | judged after, s | broken | because
        0                  | false    | 20              | false  | it has twice the token timeout
        0                  | false    | 21              | true   | that time is over
        60                 | false    | 79              | false  | the time counts from when it resumes
        60                 | false    | 81              | true   | it has resumed and stays quorate
        0                  | true     | 99              | false  | it has given up its quorum
        """)
    void theExcuseOfAFrozenDiskMasterEnds(int resumes, boolean givesUp, int judged, boolean broken, String because) {
        var world = new World(1, _ -> { });
        var rule = withFrozenNodeOne(world);
        var withDisk = new Epoch(5, epoch(5, 3, 1).members(), true, 3, 3, List.of(), List.of(), List.of());
        assertThat(judge(rule, installed(1, withDisk), installed(2, losing(victim(1), epoch(6, 1, 2))))).isEmpty();

        world.time().runUntil(Moment.START.plus(Duration.ofSeconds(resumes)));
        world.machine(ONE).process("cmand").orElseThrow().resume();
        if (givesUp) {
            assertThat(rule.judge(installed(1, epoch(7, 3, 1)))).isEmpty();
        }
        world.time().runUntil(Moment.START.plus(Duration.ofSeconds(judged)));

        assertThat(rule.judge(new WorldEvent.CmandEnded(ONE)).isPresent()).as(because).isEqualTo(broken);
    }

    private static OneQuorum withFrozenNodeOne() {
        return withFrozenNodeOne(new World(1, _ -> { }));
    }

    private static OneQuorum withFrozenNodeOne(World world) {
        var machine = world.add(ONE, new NodeName("node1"));
        world.add(TWO, new NodeName("node2"));
        machine.powerOn();
        machine.start("cmand").pause();
        var rule = new OneQuorum();
        rule.watch(world, Duration.ofSeconds(10));
        return rule;
    }

    @Test
    void aRecordMustAccountForEveryRunningNodeThatHasInstalledOne() {
        var three = new NodeId(3);
        var started = new WorldEvent.CmandStarted(three, 1);
        var active = installed(3, epoch(4, 1, 3));
        var votes = new VoteTable(new TreeMap<>(Map.of("node1", 1)), 0, 0, "", 0);
        var record = new VotingRecord(2, votes, List.of(), List.of());
        var proposed = new WorldEvent.RecordProposed(ONE, record);
        var formed = installed(1, epoch(5, 1, 1));
        var ended = new WorldEvent.CmandEnded(three);

        assertThat(judge(new MemberOrVictim(), started, active, proposed, formed)).isPresent();
        assertThat(judge(new MemberOrVictim(), started, active, proposed,
                installed(1, losing(victim(3), epoch(5, 1, 1))))).as("it is a victim").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, installed(3, takingOver(Takeover.Kind.STARTUP, epoch(4, 1, 3))),
                proposed, formed)).as("it has installed no record").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, proposed, active, formed)).as("it came later").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, new WorldEvent.RecordProposed(new NodeId(2), record), active,
                proposed, formed)).as("it came after another member had begun").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, proposed, active, proposed, formed))
                .as("it came before the second attempt").isPresent();
        assertThat(judge(new MemberOrVictim(), started, active, new WorldEvent.SaidGoodbye(three), proposed, formed))
                .as("it is leaving").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, active, ended, proposed, formed)).as("it has ended").isEmpty();
        assertThat(judge(new MemberOrVictim(), started, active, exclusive(three), ended, proposed, formed))
                .as("its cmand has ended, but it holds a lock").isPresent();
    }

    private static Victim victim(int node) {
        return new Victim(new NodeId(node), new NodeName("node" + node), 5);
    }

    private static Epoch losing(Victim lost, Epoch epoch) {
        return new Epoch(epoch.number(), epoch.members(), epoch.quorate(), epoch.quorum(), epoch.votes(), List.of(),
                List.of(), List.of(lost));
    }

    @Test
    void forbidsFencingByASmallerPartition() {
        var three = epoch(6, 2, 1, 2, 3);
        assertThat(cutOff(1, 4, installed(4, epoch(7, 1, 4)), installed(1, three), installed(2, three))).isEmpty();
        assertThat(cutOff(4, 1, installed(4, epoch(7, 1, 4)), installed(1, three), installed(2, three))).isPresent();
        assertThat(cutOff(4, 1, installed(4, epoch(7, 1, 4)), installed(1, three), new WorldEvent.CmandEnded(ONE)))
                .as("its cmand has ended").isEmpty();
    }

    @Test
    void onlyAnOrderLetsASmallerPartitionFence() {
        var one = installed(1, epoch(6, 2, 1, 2));
        var two = installed(2, epoch(6, 2, 1, 2));
        var alone = losing(victim(1), epoch(8, 1, 4));

        assertThat(cutOff(4, 1, one, two, installed(4, takingOver(Takeover.Kind.ORDERED, alone)))).isEmpty();
        assertThat(cutOff(4, 1, one, two, installed(4, takingOver(Takeover.Kind.STARTUP, alone)))).isPresent();
    }

    @Test
    void onlyWrongAnswersToWaitingMembersExcuseASmallerPartition() {
        var four = new NodeId(4);
        var one = installed(1, epoch(6, 2, 1, 2));
        var two = installed(2, epoch(6, 2, 1, 2));
        var alone = losing(victim(1), epoch(8, 1, 4));
        var waiting = installed(4, takingOver(Takeover.Kind.WAITING, alone));
        var wrong = new WorldEvent.CalledOff(ONE, four, true);

        assertThat(cutOff(4, 1, one, two, waiting, wrong)).isEmpty();
        assertThat(cutOff(4, 1, one, two, waiting)).as("no device was asked").isPresent();
        assertThat(cutOff(4, 1, one, two, waiting, new WorldEvent.CalledOff(ONE, four, false)))
                .as("the answer was true").isPresent();
        assertThat(cutOff(4, 1, one, two, waiting, new WorldEvent.CalledOff(new NodeId(2), four, true)))
                .as("a victim was not called off").isPresent();
        assertThat(cutOff(4, 1, one, two, wrong, installed(4, alone), waiting)).as("it is older").isPresent();
        assertThat(cutOff(4, 1, one, two, installed(4, takingOver(Takeover.Kind.STARTUP, alone)), wrong))
                .as("the members did not wait for it").isPresent();
    }

    @Test
    void aLostMemberCountsForTwoTokenTimeouts() {
        var before = epoch(5, 2, 3, 4);
        WorldEvent[] course = {installed(3, before), installed(4, before), new WorldEvent.CmandEnded(new NodeId(3)),
            installed(1, epoch(6, 2, 1, 2)), installed(2, epoch(6, 2, 1, 2))};

        assertThat(cutOffAfter(Duration.ofMillis(1900), 4, 1, course)).isEmpty();
        assertThat(cutOffAfter(Duration.ofMillis(2100), 4, 1, course)).isPresent();
    }

    @Test
    void aMemberCountsFromItsVoteForTheRecord() {
        var all = epoch(5, 3, 1, 2, 3, 4, 5);
        var majority = epoch(6, 3, 2, 3, 4);
        var course = List.of(installed(1, all), installed(3, all), installed(5, all), installed(2, majority),
                installed(4, majority));
        BiFunction<Duration, Epoch, Optional<String>> afterVote = (time, voted) -> cutOffAfter(time, 2, 5,
                Stream.concat(course.stream(), Stream.of(vote(3, voted))).toArray(WorldEvent[]::new));

        assertThat(afterVote.apply(Duration.ofMillis(60), majority)).isEmpty();
        assertThat(afterVote.apply(Duration.ofMillis(2100), majority)).as("it never came").isPresent();
        assertThat(afterVote.apply(Duration.ZERO, epoch(6, 3, 1, 3, 5))).as("it voted for others").isPresent();
        assertThat(cutOff(2, 5, course.toArray(WorldEvent[]::new))).as("it has not voted").isPresent();
    }

    @Test
    void aMemberOfATakeoverCountsFromItsView() {
        var all = epoch(5, 3, 1, 2, 3, 4, 5);
        var majority = takingOver(Takeover.Kind.STARTUP, epoch(6, 3, 2, 3, 4));
        var course = List.of(installed(1, all), installed(3, all), installed(5, all), installed(2, majority),
                installed(4, majority));
        BiFunction<Duration, Epoch, Optional<String>> afterView = (time, view) -> cutOffAfter(time, 2, 5,
                Stream.concat(course.stream(), Stream.of(new WorldEvent.ViewEntered(new NodeId(3),
                        view.members().stream().map(Member::id).toList()))).toArray(WorldEvent[]::new));

        assertThat(afterView.apply(Duration.ofMillis(60), majority)).isEmpty();
        assertThat(afterView.apply(Duration.ofMillis(2100), majority)).as("it never came").isPresent();
        assertThat(afterView.apply(Duration.ZERO, epoch(6, 3, 1, 3, 5))).as("it is with others").isPresent();
    }

    @Test
    void onlyAWaitingTakeoverEndsASettlementWithoutAHigherNumber() {
        var settled = new WorldEvent.WaitedOut(ONE, TWO, 16);
        var alone = installed(2, epoch(16, 1, 2));
        var held = new LockHeld(TWO, MANAGER, LOCK, LockMode.EX);

        assertThat(judge(new NothingHeldOnceSettled(),
                installed(2, takingOver(Takeover.Kind.WAITING, epoch(15, 2, 2))), settled, alone, held)).isEmpty();
        assertThat(judge(new NothingHeldOnceSettled(),
                installed(2, takingOver(Takeover.Kind.RACE, epoch(15, 1, 2))), settled, alone, held)).isPresent();
    }

    private static WorldEvent vote(int node, Epoch epoch) {
        var votes = new VoteTable(new TreeMap<>(), 0, 0, "", 1);
        return new WorldEvent.RecordProposed(new NodeId(node), new VotingRecord(epoch.number(), votes,
                epoch.members().stream().map(one -> new Start(one.id(), one.name(), 1)).toList(), List.of()));
    }

    /** What is broken when one node begins to fence another after all that. */
    private static Optional<String> cutOff(int by, int victim, WorldEvent... course) {
        return cutOffAfter(Duration.ZERO, by, victim, course);
    }

    private static Optional<String> cutOffAfter(Duration time, int by, int victim, WorldEvent... course) {
        var world = new World(1, _ -> { });
        var rule = new CutOffByMore(false, Duration.ofSeconds(1));
        rule.watch(world, _ -> Member::votes);
        assertThat(judge(rule, course)).isEmpty();
        world.time().runUntil(Moment.START.plus(time));
        world.fencing(new NodeId(by), new NodeId(victim));
        return rule.judge(new WorldEvent.PoweredOff(new NodeId(victim)));
    }

    private static WorldEvent installed(int node, Epoch epoch) {
        return new WorldEvent.EpochInstalled(new NodeId(node), epoch);
    }

    private static Epoch epoch(long number, int quorum, int... ids) {
        var members = IntStream.of(ids).mapToObj(id -> new Member(new NodeId(id), new NodeName("node" + id), 1, 1, 1,
                new TreeMap<>(), List.of(), 0)).toList();
        return new Epoch(number, members, ids.length >= quorum, quorum, ids.length, List.of(), List.of(), List.of());
    }
}

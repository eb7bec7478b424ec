package org.quorate.postgres.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;

/**
 * Elections on two and three nodes that are misled on purpose, so that the new primary lacks acknowledged commits. The
 * proof before each rewind and clone must keep those on some disk, and without the proof they must be lost.
 */
class BrokenElectionTest {
    private static final int SEEDS = 20 * Integer.getInteger("quorate.factor", 1);
    private static final int SOME_TICKS = 400;
    private static final int REPAIR_TICKS = 2500;

    enum Mistake {
        /** After a forced start on old values, the values of the abandoned history win again. */
        ABANDONED_HISTORY_WINS,
        /** The record names a replica as the only member, although that has missed commits. */
        STALE_MEMBER,
        /** Nothing verifies the WAL, and a replica whose replay ends early is promoted. */
        UNSEEN_DAMAGE
    }

    @ParameterizedTest
    @EnumSource
    void theProofAloneKeepsEveryAcknowledgedCommitOnSomeDisk(Mistake mistake) {
        long kept = seeds().filter(seed -> new Run(seed).keepsACopy(mistake, false)).count();

        System.out.println(mistake + ": a copy is kept in " + kept + " of " + SEEDS + " seeds");
        assertThat(kept).as("seeds in which the election has lost commits").isGreaterThan(SEEDS / 3);
    }

    @ParameterizedTest
    @EnumSource
    void withoutTheProofTheyAreLost(Mistake mistake) {
        assertThat(seeds()).anyMatch(seed -> {
            try {
                new Run(seed).keepsACopy(mistake, true);
                return false;
            } catch (AssertionError failure) {
                return failure.getCause().getMessage().startsWith(CommitLog.DESTROYED);
            }
        });
    }

    @Test
    void anOrderedPromotionGivesUpTheCommitsOfTheOthersWithoutAFurtherQuestion() {
        seeds().limit(SEEDS / 2).forEach(seed -> new Run(seed).order());
    }

    private static LongStream seeds() {
        return LongStream.range(0, SEEDS).map(seed -> seed + Long.getLong("quorate.first", 1));
    }

    private static final class Run {
        private final World world;
        private final FailingDisk faults;

        Run(long seed) {
            world = new World(seed, 2, 3);
            faults = new FailingDisk(world);
        }

        boolean keepsACopy(Mistake mistake, boolean blind) {
            return world.traced(() -> {
                world.calm();
                world.misled = true;
                world.commits.blind = blind;
                var replica = world.machine(world.view("").record().members().getFirst());
                switch (mistake) {
                    case ABANDONED_HISTORY_WINS -> letAbandonedHistoryWin(replica);
                    case STALE_MEMBER -> nameStaleMember(replica);
                    case UNSEEN_DAMAGE -> hideDamage(replica);
                }
                faults.returnInAnyOrder();
                world.pass(REPAIR_TICKS, false);
                var present = new ArrayList<Wal.Entry>();
                world.machines.forEach(one -> one.disk.wal.ifPresent(wal -> present.addAll(wal.entries)));
                World.require(present.containsAll(world.commits.acknowledged), "an acknowledged commit is on no disk");
                return world.machines.stream().anyMatch(one -> world.view("").value(one.name, Attribute.FINDINGS)
                        .equals("attention=impossible"));
            });
        }

        /** Returns the stored values from before the replica was switched off. */
        private ClusterView goOnWithout(Machine replica) {
            var known = world.storedValues();
            faults.switchOff(replica);
            world.pass(SOME_TICKS, false);
            if (world.chance(0.5)) {
                world.manager.holder.ifPresent(world::cutPower);
                world.pass(2 * SOME_TICKS, false);
            }
            world.machines.forEach(faults::switchOff);
            return known;
        }

        private void letAbandonedHistoryWin(Machine replica) {
            var known = goOnWithout(replica);
            var abandoned = world.storedValues();
            promoteAlone(replica, known);
            faults.switchOff(replica);
            world.impose(abandoned);
        }

        private void nameStaleMember(Machine replica) {
            promoteAlone(replica, goOnWithout(replica));
        }

        private void hideDamage(Machine replica) {
            world.pass(SOME_TICKS, false);
            // The primary notes at each check how far its commits are confirmed, so the damage is older than that.
            var wal = replica.disk.wal.orElseThrow();
            var old = wal.entries.getLast();
            world.pass(SOME_TICKS, false);
            world.machines.forEach(faults::switchOff);
            wal.damaged = Optional.of(old);
            world.scansWal = false;
            var values = world.storedValues();
            promoteAlone(replica, new ClusterView("", true, values.nodes(), values.online(), values.record(),
                    List.of()));
        }

        private void promoteAlone(Machine replica, ClusterView values) {
            world.impose(values.with(values.record().withMembers(List.of(replica.name))));
            faults.switchOn(replica);
            world.pass(2 * SOME_TICKS, false);
        }

        void order() {
            world.traced(() -> {
                world.calm();
                var replica = world.machine(world.view("").record().members().getFirst());
                goOnWithout(replica);
                world.commits.acknowledged.retainAll(replica.disk.wal.orElseThrow().entries);
                world.misled = true;
                replica.disk.flags.add(Data.Flag.PROMOTE_REQUEST);
                faults.switchOn(replica);
                world.pass(2 * SOME_TICKS, false);
                faults.returnInAnyOrder();
                // While the world is misled, nobody discards a kept copy.
                world.calm();
                World.require(world.hasAllCommits(world.manager.holder.orElseThrow()), "a commit is lost");
                return world;
            });
        }
    }
}

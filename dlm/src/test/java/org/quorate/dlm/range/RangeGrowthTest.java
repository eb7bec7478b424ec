package org.quorate.dlm.range;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lockspaces with many ranges. */
class RangeGrowthTest {
    private static final int SMALL = 2000;
    private static final int ROUNDS = 5;
    private static final int CYCLES = 500;

    /** The ways in which programs come to have many ranges. Each gives the lock with a number. */
    enum Load {
        FILES, RANGES_OF_ONE_OWNER, READERS_OF_ONE_BYTE, OVERLAPPING_READERS, WAITERS;

        RangeRequest lock(int number) {
            return switch (this) {
                case FILES -> RangeRequest.lock(1, number, 1, 1, 0, 0, true, false);
                case RANGES_OF_ONE_OWNER, WAITERS -> RangeRequest.lock(1, 1, 1, 1, 2L * number, 2L * number, true,
                        false);
                case READERS_OF_ONE_BYTE -> RangeRequest.lock(1, 1, number, 1, 100, 100, false, false);
                case OVERLAPPING_READERS -> RangeRequest.lock(1, 1, number, 1, number, Long.MAX_VALUE, false, false);
            };
        }
    }

    /** A search through all ranges would take ten times as long. The thread's own time ignores other processes. */
    @ParameterizedTest
    @EnumSource
    void tenTimesTheRangesCostFarLessThanTenTimesAsMuch(Load load) {
        var small = filled(load, SMALL);
        var large = filled(load, 10 * SMALL);
        long smallNanos = Long.MAX_VALUE;
        long largeNanos = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            smallNanos = Math.min(smallNanos, nanosForEachCycle(small, load, SMALL));
            largeNanos = Math.min(largeNanos, nanosForEachCycle(large, load, 10 * SMALL));
        }
        assertThat(largeNanos).as("against %d ns at a tenth of the size", smallNanos).isLessThan(4 * smallNanos);
    }

    @Test
    void aNodeAtTheLimitReportsAllItsRangesToANewMaster() {
        var load = Load.RANGES_OF_ONE_OWNER;
        var nodes = filled(load, RangeLocks.LIMIT);
        assertThat(nodes.result(2, load.lock(RangeLocks.LIMIT))).isEqualTo(-RangeRequest.ENOLCK);
        nodes.leave(1);
        nodes.change(1, 2, 3);
        for (int number = 0; number < RangeLocks.LIMIT; number++) {
            assertThat(nodes.result(1, load.lock(number))).isEqualTo(-RangeRequest.EAGAIN);
        }
        nodes.ask(2, RangeRequest.close(1, 1, 1, 1));
        assertThat(nodes.result(3, RangeRequest.lock(1, 1, 1, 1, 0, Long.MAX_VALUE, true, false))).isZero();
    }

    private static ScriptedNodes filled(Load load, int size) {
        var nodes = new ScriptedNodes(RangeLocks.LIMIT, 1, 2, 3);
        for (int number = 0; number < size; number++) {
            assertThat(nodes.result(2, load.lock(number))).isZero();
            if (load == Load.WAITERS) {
                nodes.ask(3, RangeRequest.lock(1, 1, number, 1, 2L * number, 2L * number, true, true));
            }
        }
        return nodes;
    }

    /** A cycle tests a range, unlocks it and locks it again. If that wakes a waiter, the waiter closes and returns. */
    private static long nanosForEachCycle(ScriptedNodes nodes, Load load, int size) {
        var random = new Random(size);
        var threads = ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadCpuTime();
        for (int cycle = 0; cycle < CYCLES; cycle++) {
            int number = random.nextInt(size);
            var lock = load.lock(number);
            assertThat(nodes.result(1, RangeRequest.test(1, lock.inode(), 1, 1, lock.start(), lock.end(), true)))
                    .isOne();
            var answers = nodes.ask(2, RangeRequest.unlock(1, lock.inode(), lock.owner(), 1, lock.start(), lock.end()));
            var woken = answers.stream().filter(answered -> answered.node() == 3).toList();
            woken.forEach(_ -> nodes.ask(3, RangeRequest.close(1, 1, number, 1)));
            assertThat(nodes.result(2, lock)).isZero();
            woken.forEach(waiter -> nodes.ask(3, waiter.answer()));
        }
        return (threads.getCurrentThreadCpuTime() - begin) / CYCLES;
    }
}

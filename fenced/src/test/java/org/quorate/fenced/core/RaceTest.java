package org.quorate.fenced.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fenced.core.state.FenceMessage.Confirmed;
import org.quorate.fenced.core.state.FenceMessage.Services;
import org.quorate.protocol.cman.NodeId;

/** Wherever the split comes, the two halves never act at the same moment. */
class RaceTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final Duration DELAY = Duration.ofSeconds(4);

    private static final class Half {
        private final NodeId id;
        private final NodeId other;
        private final Race race;
        private final Deque<FenceMessage> sent = new ArrayDeque<>();

        Half(int id, int other) {
            this.id = new NodeId(id);
            this.other = new NodeId(other);
            this.race = new Race(this.id, new FencingTimes());
        }

        void count(int services) {
            if (race.counted(services)) {
                sent.add(new Services(services, race.revision()));
            }
        }

        void hear(FenceMessage word) {
            if (word instanceof Services(var count, var revision)) {
                race.heard(other, count);
                sent.add(new Confirmed(other, revision));
            } else if (word instanceof Confirmed(_, var revision)) {
                race.confirmed(revision);
            }
        }

        Duration turn() {
            return race.against(other, DELAY, true).later();
        }
    }

    @ParameterizedTest(name = "{0}, members {1}")
    @CsvSource(delimiter = '|', textBlock = """
        # cluster.conf         | members | confirms
          last_node_standing=1 | 1,2     | true
          last_node_standing=1 | 1,2,3   | false
          ''                   | 1,2     | false
        """)
    void confirmsServiceCountsOnlyBetweenTwoThatMayRace(String given, String members, boolean confirms) {
        var effects = new ArrayList<FenceEffect>();
        new Scenario(List.of("given " + given, "0ms  epoch 1 quorate members=" + members + " fence=" + members,
                "0ms  2 says present services=1 revision=7"), effects::add).playUnchecked();

        assertThat(effects.contains(new FenceEffect.Say(new Confirmed(new NodeId(2), 7)))).isEqualTo(confirms);
    }

    @RepeatedTest(2000)
    void theHalvesActAtDifferentMoments(RepetitionInfo repetition) {
        var random = new Random(FIRST_SEED + repetition.getCurrentRepetition());
        var halves = List.of(new Half(1, 2), new Half(2, 1));
        for (int step = random.nextInt(40); step > 0; step--) {
            var half = halves.get(random.nextInt(2));
            var peer = halves.get(half.id.number() == 1 ? 1 : 0);
            if (random.nextInt(4) == 0) {
                half.count(random.nextInt(3));
            } else if (!half.sent.isEmpty()) {
                peer.hear(half.sent.poll());
            }
        }

        var apart = halves.get(0).turn().minus(halves.get(1).turn()).abs();

        assertThat(apart).as("seed %d", repetition.getCurrentRepetition())
                .isGreaterThanOrEqualTo(DELAY.dividedBy(4));
    }
}

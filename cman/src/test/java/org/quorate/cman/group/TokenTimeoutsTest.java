package org.quorate.cman.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenTimeoutsTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);

    @ParameterizedTest(name = "{5}")
    @CsvSource(delimiter = '|', textBlock = """
        # first | then | member | shortest | longest | because
          10    | 10   | 10     | 10       | 10      | nothing changes
          10    | 3    | 10     | 3        | 10      | the member has the old one yet
          10    | 10   | 30     | 10       | 30      | the member is ahead
          10    | 3    | 3      | 3        | 3       | all have the shorter one
          10    | 30   | 30     | 30       | 30      | all have the longer one
          10    | 3    | 0      | 3        | 10      | a member not yet heard may beat slowly
          10    | 30   | 0      | 10       | 30      | a member not yet heard may wait briefly
        """)
    void beatsForTheShortestAndWaitsForTheLongest(long first, long then, long member, long shortest, long longest,
            String because) {
        var timeouts = new TokenTimeouts<String>(first);
        timeouts.follow(List.of("b"));
        timeouts.use(then);
        timeouts.heard("b", member);
        timeouts.heard("stranger", 1000);

        assertThat(List.of(timeouts.shortest(), timeouts.longest())).as(because).containsExactly(shortest, longest);
        timeouts.follow(List.of());
        assertThat(List.of(timeouts.shortest(), timeouts.longest())).as("alone").containsOnly(then);
    }

    @Test
    void nobodyWaitsLessThanAnotherBeatsForInAnyOrderOfOneUpdate() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + 200; seed++) {
            var random = new Random(seed);
            long before = 1 + random.nextInt(50);
            long after = 1 + random.nextInt(50);
            var nodes = IntStream.range(0, 3).mapToObj(_ -> new TokenTimeouts<Integer>(before)).toList();
            IntStream.range(0, 3).forEach(node -> nodes.get(node).follow(List.of((node + 1) % 3, (node + 2) % 3)));
            for (int step = 0; step < 40; step++) {
                int from = random.nextInt(3);
                int to = random.nextInt(3);
                if (from == to) {
                    nodes.get(to).use(after);
                } else {
                    nodes.get(to).heard(from, nodes.get(from).own());
                }
                assertThat(nodes.stream().mapToLong(TokenTimeouts::shortest).max().orElseThrow()).as("seed %d", seed)
                        .isLessThanOrEqualTo(nodes.stream().mapToLong(TokenTimeouts::longest).min().orElseThrow());
            }
        }
    }
}

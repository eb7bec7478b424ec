package org.quorate.cman.core.voting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

class VotingTextTest {
    private static final long FIRST_SEED = Long.getLong("quorate.first", 0);
    private static final List<String> NAMES = List.of("a", "节点一", "with space", "formed 1", " x ", "10.0.0.1");
    private static final String FORMAT_1 = """
            formed 1798000000007 2 -1 -438328574
            votes 1 node1
            votes 3 node2
            tie node1
            member 1 1798000000001 node1
            victim 2 1798000000002 1798000000006 node2
            pending 1798000000008 0 0 5
            votes 1 node1
            """;

    @Test
    void readsFormatOne() {
        var one = new NodeName("node1");
        var history = VotingText.parse(FORMAT_1).orElseThrow();
        assertThat(history.formed()).containsExactly(new VotingRecord(1798000000007L,
                new VoteTable(new TreeMap<>(Map.of("node1", 1, "node2", 3)), 2, -1, "node1", -438328574),
                List.of(new Start(new NodeId(1), one, 1798000000001L)),
                List.of(new Holder(new NodeId(2), new NodeName("node2"), 1798000000002L, 1798000000006L))));
        assertThat(history.pending()).extracting(VotingRecord::number).containsExactly(1798000000008L);
    }

    @Test
    void anyHistoryComesBackAsItWas() {
        var random = new Random(FIRST_SEED + 1);
        for (int run = 0; run < 500; run++) {
            var history = new VotingHistory(records(random), records(random));
            assertThat(VotingText.parse(VotingText.write(history))).contains(history);
        }
    }

    @Test
    void changedTextIsRefusedOrReadAsWritten() {
        var random = new Random(FIRST_SEED + 2);
        for (int run = 0; run < 2000; run++) {
            int at = random.nextInt(FORMAT_1.length());
            var text = new StringBuilder(FORMAT_1).replace(at, at + random.nextInt(3),
                    List.of("", " ", "\n", "-", "0", "x", "99999999999").get(random.nextInt(7))).toString();
            assertThat(VotingText.parse(text).map(VotingText::write).orElse(text)).isEqualTo(text);
        }
    }

    private static List<VotingRecord> records(Random random) {
        return Stream.generate(() -> {
            var votes = new TreeMap<String, Integer>();
            NAMES.forEach(name -> votes.put(name, random.nextInt(3)));
            var name = new NodeName(NAMES.get(random.nextInt(NAMES.size())));
            var id = new NodeId(1 + random.nextInt(128));
            return new VotingRecord(random.nextLong(), new VoteTable(votes, random.nextInt(3), random.nextInt(-2, 3),
                    random.nextBoolean() ? "" : name.name(), random.nextInt()),
                    Collections.nCopies(random.nextInt(3), new Start(id, name, random.nextLong())),
                    Collections.nCopies(random.nextInt(3), new Holder(id, name, random.nextLong(), random.nextLong())),
                    new TreeMap<>(Map.of(name.name(), new SelfFencing(random.nextLong(), random.nextInt(3)))),
                    random.nextBoolean() ? RecordNotes.NONE : new RecordNotes(
                            new Keepers(random.nextLong(), List.of(1, 1 + id.number()), 1 + random.nextInt(2)),
                            Collections.nCopies(random.nextInt(2), name)));
        }).limit(random.nextInt(3)).toList();
    }
}

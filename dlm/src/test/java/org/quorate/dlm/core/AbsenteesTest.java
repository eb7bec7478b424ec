package org.quorate.dlm.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.dlm.core.message.GroupMessage.Present;
import org.quorate.protocol.cman.NodeId;

/** The choice of the node to remove after a roll call: NODE@STAGE misses NODES; a newcomer has no locks. */
class AbsenteesTest {
    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', textBlock = """
        # answers                            | out | because
          1@1 3; 2@1 3                       |     | node 3 says nothing, which is for cmand to judge
          1@1 3; 2@2 1; 3@1                  | 3   | node 2 is ahead and waits for 1, that waits for 3
          1@1 2; 2@1 1                       | 2   | two do not hear each other: the lower id stays
          1@1 2; 2@2                         | 2   | only one direction is cut
          1@1 2; 2@1 1 3; 3@1 2              | 2   | node 2 hears nobody
          1@1; 2@2 1                         |     | node 1 is slow, and gets on
          1@1 3 4; 2@1 3 4; 3@1 1 2; 4@1 1 2 | 3 4 | a cut in the middle
          1@1 2; 2@1 1; new 1                | 1   | a newcomer behind a firewall goes
          1@1; 2@1                           |     | nobody misses anybody
        """)
    void findsTheBlockingNodeFromTheAnswers(String answers, String out, String because) {
        var said = new TreeMap<NodeId, Present>();
        var parts = answers.split("; new ");
        var newcomers = nodes(parts.length > 1 ? parts[1] : "");
        for (var answer : parts[0].split("; ")) {
            var words = answer.split("[@ ]", 3);
            var node = new NodeId(Integer.parseInt(words[0]));
            said.put(node, new Present(2, Integer.parseInt(words[1]), !newcomers.contains(node),
                    List.copyOf(nodes(words.length > 2 ? words[2] : ""))));
        }
        var found = Absentees.of(said);
        assertThat(found).as(because).isEqualTo(new Absentees(new TreeSet<>(nodes(out))));
    }

    private static Collection<NodeId> nodes(String numbers) {
        return numbers == null || numbers.isEmpty() ? List.of()
                : Arrays.stream(numbers.split(" ")).map(number -> new NodeId(Integer.parseInt(number))).toList();
    }
}

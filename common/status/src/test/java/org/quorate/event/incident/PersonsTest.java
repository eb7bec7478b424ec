package org.quorate.event.incident;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.WalkChanged;

/** An event is its second, its node, and then a command with its login, a stage of a drill, or a program's order. */
class PersonsTest {
    private static HistoryEvent event(String line) {
        var words = line.strip().split(" ");
        String by = words.length < 5 || words[4].equals("root") ? "root" : "root (" + words[4] + ")";
        return new HistoryEvent(Long.parseLong(words[0]) * 1000, List.of(words[1]), switch (words[2]) {
            case "command" -> new ClusterEvent.CommandGiven(words[3], by);
            case "drill" -> new WalkChanged("drill", WalkChanged.Stage.valueOf(words[3]), "", "", by);
            default -> new Ordered(Ordered.Verb.RELOCATE, "web", "", by, words[3]);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 a command quorate ann, 2 a order quorate, 90 a order quorate        | root (ann), root (ann)
        1 a command quorate ann, 2 b order quorate, 3 a order clusvcadm       | root, root
        1 a command quorate ann, 2 a command quorate root, 3 a order quorate  | root
        1 a command clusvcadm ann, 2 a order clusvcadm, 3 a order clusvcadm   | root (ann), root
        1 b command quorate bob, 30 a drill BEGAN ann, 40 b order quorate     | root (ann)
        1 a drill BEGAN ann, 30 b command quorate bob, 31 b order quorate     | root (bob)
        1 a drill BEGAN ann, 2 a drill FINISHED ann, 3 b order quorate        | root
        """)
    void anOrderNamesThePersonOfItsCommandOrDrill(String events, String persons) {
        assertThat(Persons.named(Stream.of(events.split(",")).map(PersonsTest::event).toList()))
                .map(HistoryEvent::event).filteredOn(Ordered.class::isInstance).map(one -> ((Ordered) one).by())
                .containsExactly(persons.split(", "));
    }
}

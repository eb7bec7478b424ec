package org.quorate.rgmanager.notice;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;

class LinkNoticesTest {
    /** One character for link 1 to each node: {@code +} is up, {@code -} down, {@code ?} unknown. */
    private static List<CmanReply.Node> nodes(String states) {
        return IntStream.rangeClosed(1, states.length()).mapToObj(id -> {
            String state = List.of(Link.UP, Link.DOWN, Link.UNKNOWN).get("+-?".indexOf(states.charAt(id - 1)));
            return new CmanReply.Node(id, "n" + id, "Member", 1, 1, 1, 0, List.of(), 0, "", false,
                    List.of(new Link(1, "", "", state, 0, ""), new Link(2, "", "", Link.UP, 0, "")));
        }).toList();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # self | managers | polls           | notifications                    | because
        1      | 123      | +++ +++         | ''                               | nothing happens
        1      | 123      | +++ +-+ +-+ +++ | n1 and n2 is down;n1 and n2 is up | each change is told once
        1      | 123      | +++ ---         | n1 and n2, n3 is down            | one cable is one notification
        2      | 123      | +++ ---         | n2 and n3 is down                | n1 tells of its own link
        2      | 23       | +++ -++         | n2 and n1 is down                | n1 cannot tell
        1      | 123      | +-+ +?+ +-+ +++ | n1 and n2 is down;n1 and n2 is up | a reboot of the peer is no news
        """)
    void oneEndReportsEachChange(int self, String managers, String polls, String expected, String because) {
        var notices = new LinkNotices(self);

        String told = Stream.of(polls.split(" "))
                .flatMap(poll -> notices.news(nodes(poll), node -> managers.contains("" + node)).stream())
                .map(variables -> variables.get("event_text").replace("link 1 between ", ""))
                .collect(Collectors.joining(";"));

        assertThat(told).as(because).isEqualTo(expected);
    }
}

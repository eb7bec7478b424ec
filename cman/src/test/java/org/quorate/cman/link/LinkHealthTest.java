package org.quorate.cman.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkHealthTest {
    private final LinkHealth a = health("a", "b");
    private final LinkHealth b = health("b", "a");

    private static LinkHealth health(String self, String other) {
        var health = new LinkHealth(self);
        health.follow(List.of(other));
        return health;
    }

    /** One heartbeat, on link {@code 1}, {@code 2}, both ({@code =}) or none; {@code o} is from a one-link node. */
    private static void beat(LinkHealth from, String name, LinkHealth to, char passes) {
        var padding = new byte[1024];
        from.tick(1);
        if (passes != 'o') {
            from.write(ByteBuffer.wrap(padding));
        }
        for (int link = 1; link <= 2; link++) {
            if (passes == '=' || passes == '0' + link || (passes == 'o' && link == 1)) {
                to.arrived(name, link);
                to.read(name, ByteBuffer.wrap(padding));
            }
        }
    }

    private static String states(LinkHealth health, String node) {
        return health.state(node, 1).state() + " " + health.state(node, 2).state();
    }

    @ParameterizedTest(name = "{4}")
    @CsvSource(delimiter = '|', textBlock = """
        # a to b     | b to a       | a shows         | b shows         | because
        ==           | ==           | up up           | up up           | both work
        ..           | ..           | unknown unknown | unknown unknown | nothing is heard
        ==22222      | ==22222      | down up         | down up         | link 1 is cut
        ==11111      | =======      | up down         | up down         | a cut in one direction shows at both ends
        ==22=22=22=  | ===========  | up up           | up up           | two lost in a row are no failure
        ==22222====  | ===========  | up up           | up up           | it has healed
        ==222=2=2=2= | ============ | down up         | down up         | single heartbeats do not heal it
        ==........   | ==========   | up up           | up up           | a silent member is no lost link
        22222        | 22222        | down up         | down up         | it was down from the start
        111111       | oooooo       | up unused       | up down         | b says that it has no second link
        111111====   | oooooo====   | up up           | up up           | b gets the second link later
        """)
    void judgesBothLinks(String toB, String toA, String atA, String atB, String because) {
        for (int i = 0; i < toB.length(); i++) {
            beat(a, "a", b, toB.charAt(i));
            beat(b, "b", a, toA.charAt(i));
        }
        assertThat(states(a, "b")).as(because).isEqualTo(atA);
        assertThat(states(b, "a")).as(because).isEqualTo(atB);
    }

    @Test
    void reportsAChangeOnceAndForgetsAMemberThatLeft() {
        var changes = IntStream.range(0, 10).boxed().flatMap(time -> {
            a.arrived("b", 2);
            return a.tick(time).stream();
        }).map(change -> change.link() + " " + change.now().state() + " " + change.now().sinceMillis()).toList();

        assertThat(changes).containsExactly("2 up 0", "1 down 2");
        a.follow(List.of());
        assertThat(states(a, "b")).isEqualTo("unknown unknown");
    }

    @Test
    void aHeartbeatHasRoomForTheLargestCluster() {
        var others = IntStream.range(0, 127).mapToObj(node -> "n" + node).toList();
        a.follow(others);
        for (int i = 0; i < LinkHealth.MISSED; i++) {
            others.forEach(node -> a.arrived(node, 1));
            a.tick(0);
        }
        for (String node : others) {
            var peer = health(node, "a");
            beat(a, "a", peer, '=');
            peer.tick(0);
            assertThat(states(peer, "a")).as(node).isEqualTo("up down");
        }
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1, 10.0.0.255, 24, true", "10.0.0.1, 10.0.1.1, 24, false", "10.0.0.1, 10.0.1.1, 23, true",
        "10.0.0.1, fd00::1, 0, false", "fd00::1, fd00::2, 64, true", "fd00::1, fd01::1, 64, false"})
    void findsTwoLinksInOneSubnet(String one, String other, int prefix, boolean same) {
        assertThat(Interfaces.inOneSubnet(InetAddress.ofLiteral(one), InetAddress.ofLiteral(other), prefix))
                .isEqualTo(same);
    }
}

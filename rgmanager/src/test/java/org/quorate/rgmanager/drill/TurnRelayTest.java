package org.quorate.rgmanager.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.rgmanager.core.agreement.GroupMessage;

/** The relays of a driver's node and of another one, with a group that may lose messages. */
@Timeout(60)
class TurnRelayTest {
    private static final Turn REBOOT = new Turn(Turn.Mode.BEGIN, "7 1 reboot");

    private final List<String> taken = new CopyOnWriteArrayList<>();
    private final List<GroupMessage> sent = new CopyOnWriteArrayList<>();
    private final List<TurnRelay> relays = List.of(relay(1), relay(2));
    private volatile Predicate<GroupMessage> isLost = _ -> false;

    private TurnRelay relay(int node) {
        return new TurnRelay(node, turn -> {
            taken.add(node + ": " + turn.words());
            return turn.words() + " 0";
        }, (_, message) -> deliver(node, message), Duration.ofMillis(500));
    }

    private void deliver(int from, GroupMessage message) {
        sent.add(message);
        if (!isLost.test(message)) {
            relays.forEach(relay -> relay.heard(from, (GroupMessage.OfTurn) message));
        }
    }

    private void install(long startOfSecond, int release) {
        var members = List.of(member(1, 1), member(2, startOfSecond));
        relays.forEach(relay -> relay.installed(
                new Epoch(startOfSecond, members, true, 1, 2, null, null, null, null, null, release)));
    }

    private static Member member(int id, long start) {
        return new Member(new NodeId(id), new NodeName("n" + id), start, 1, 1, new TreeMap<>(Map.of("rgmanager", 1L)),
                List.of(), 0);
    }

    @BeforeEach
    void join() {
        install(1, 7);
    }

    @Test
    void onlyTheNamedNodeTakesATurn() throws InterruptedException {
        assertThat(relays.getFirst().ask("n2", REBOOT)).isEqualTo("7 1 reboot 0");
        assertThat(relays.getFirst().ask("n3", REBOOT)).isEmpty();

        assertThat(taken).containsOnly("2: 7 1 reboot");
    }

    @Test
    void aLostBeginningIsRepeated() throws InterruptedException {
        isLost = _ -> sent.size() == 1;

        assertThat(relays.getFirst().ask("n2", REBOOT)).isEqualTo("7 1 reboot 0");
    }

    @Test
    void aNodeThatHasStartedAnewDoesNotGetTheTurn() throws InterruptedException {
        isLost = _ -> {
            install(2, 7);
            return sent.size() == 1;
        };

        assertThat(relays.getFirst().ask("n2", REBOOT)).isEmpty();
        assertThat(taken).isEmpty();
    }

    @Test
    void nothingIsSentBesideTheLastRelease() throws InterruptedException {
        install(1, 6);

        assertThat(relays.getFirst().isUnderstood()).isFalse();
        assertThat(relays.getFirst().ask("n2", REBOOT)).isEmpty();
        assertThat(sent).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"7 1", "7 1 ../run", "7 1 run *", "7 1 run;reboot", "7 1 run -x"})
    void aTurnHasOnlyPlainWords(String words) {
        assertThatIllegalArgumentException().isThrownBy(() -> new Turn(Turn.Mode.BEGIN, words));
    }
}

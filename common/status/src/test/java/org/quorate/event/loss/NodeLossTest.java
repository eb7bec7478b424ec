package org.quorate.event.loss;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.GaveUp;
import org.quorate.event.ClusterEvent.HostProbed;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.Power;
import org.quorate.event.DeviceKind;
import org.quorate.event.Trace;
import org.quorate.event.incident.History;
import org.quorate.event.incident.HistoryEvent;

/** The head of {@code causes.csv} explains the notation of the events. */
class NodeLossTest {
    private static final long BEGINNING = 1_900_000_000_000L;
    private static final Map<String, String> USUAL = Map.of(
            "timeout", "10 sign silent 10, 10.1 lost",
            "crash", "0.5 sign process-gone 0.5, 0.6 lost",
            "fenced", "10.2 fence board on",
            "rebooted", "-1 noticed record-ended 900, 60 noticed booted");

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "causes.csv", delimiter = '|')
    void namesTheCauseThatTheEvidenceShows(String story, String cause, String basis, String events) {
        var loss = NodeLoss.latest(history(events), "victim").orElseThrow();

        assertThat(loss.basis()).isEqualTo(constant(Basis.class, basis));
        assertThat(loss.cause().word()).isEqualTo(cause);
    }

    @Test
    void theCausesAreThoseThatScriptsRelyOn() {
        assertThat(Stream.of(Cause.values()).map(Cause::word)).containsExactly("power-lost", "all-down", "paused",
                "cut-off", "kernel-failed", "daemon-failed", "storage-lost", "stop-failed", "ordered", "unknown");
    }

    @Test
    void asksForTheNodeUntilItIsBack() {
        var away = NodeLoss.latest(history("timeout, fenced"), "victim").orElseThrow();
        var back = NodeLoss.latest(history("timeout, fenced, rebooted, -1 noticed oom-kills 2, 70 quorate,"
                + " 70.01 joined"), "victim").orElseThrow();

        assertThat(away.back()).isFalse();
        assertThat(away.advice()).containsExactly(Advice.BRING_BACK);
        assertThat(back.back()).isTrue();
        assertThat(back.atMillis()).isEqualTo(BEGINNING);
        assertThat(back.advice()).containsExactly(Advice.FIND_PAUSE, Advice.ADD_MEMORY, Advice.KEEP_CRASHES);
    }

    @Test
    void aMethodThatTheReturnHasStoppedIsEvidence() {
        var loss = NodeLoss.latest(history("crash, 15 joined, 15.5 fence board on failed"), "victim").orElseThrow();

        assertThat(loss.evidence().getLast().event()).isInstanceOf(ClusterEvent.FenceTried.class);
    }

    @Test
    void troubleThatHasPassedIsNoEvidence() {
        var loss = NodeLoss.latest(history("-50 sign complaint, -49 fence board on failed, -20 probe none,"
                + " -20 asked board on, -19 sign silent 10, 3.5 probe none, 3.7 asked board on, timeout, fenced"),
                "victim").orElseThrow();

        assertThat(loss.evidence()).extracting(one -> one.atMillis() - BEGINNING)
                .containsExactly(3500L, 3700L, 10_000L, 10_100L, 10_200L);
    }

    @Test
    void theSurvivorOfASplitHasNoLoss() {
        var history = history("timeout, 10 own-sign silent 10, 10.1 own-lost, fenced, 11 settled");

        assertThat(NodeLoss.latest(history, "survivor")).isEmpty();
    }

    private static History history(String events) {
        var all = new ArrayList<HistoryEvent>();
        Stream.of(events.split(", *", -1)).flatMap(one -> Stream.of(USUAL.getOrDefault(one, one).split(", ", -1)))
                .map(one -> List.of(one.split(" ", -1))).forEach(words -> all.add(event(words)));
        all.sort(Comparator.comparingLong(HistoryEvent::atMillis));
        return History.of(all, List.of());
    }

    private static HistoryEvent event(List<String> words) {
        String first = words.size() > 2 ? words.get(2) : "";
        String second = words.size() > 3 ? words.get(3) : "0";
        long at = BEGINNING + millis(words.getFirst());
        ClusterEvent event = switch (words.get(1)) {
            case "sign" -> new NodeSuspected("victim", constant(NodeSuspected.Sign.class, first), millis(second), "");
            case "own-sign" -> new NodeSuspected("survivor", constant(NodeSuspected.Sign.class, first),
                    millis(second), "");
            case "lost" -> new ClusterEvent.NodeLost("victim", at, true);
            case "own-lost" -> new ClusterEvent.NodeLost("survivor", at, false);
            case "left" -> new ClusterEvent.NodeLeft("victim", at);
            case "quorate" -> new ClusterEvent.QuorumChanged(true, 2, 2, List.of("survivor", "victim"), at);
            case "joined" -> new ClusterEvent.NodeJoined("victim", at);
            case "survivor-joined" -> new ClusterEvent.NodeJoined("survivor", at);
            case "settled" -> new ClusterEvent.NodeFenced("victim", "agent", "survivor", at);
            case "probe" -> new HostProbed("victim", constant(HostProbed.Answer.class, first), 3500);
            case "asked" -> new ClusterEvent.PowerAsked("victim", constant(Power.class, second),
                    constant(DeviceKind.class, first));
            case "fence" -> new ClusterEvent.FenceTried("victim", 1, "", List.of(), constant(DeviceKind.class, first),
                    constant(Power.class, second), !words.contains("failed"), 0, words.contains("ordered"), "");
            case "order" -> new Ordered(constant(Ordered.Verb.class, first), "victim", "", "root", "test");
            case "gave-up" -> new GaveUp("cmand", constant(GaveUp.Ground.class, first), "");
            case "noticed" -> new ClusterEvent.Noticed(constant(Trace.class, first), millis(second),
                    words.contains("lasting"), List.of(words.contains("other") ? "other" : "survivor"), "");
            default -> throw new IllegalArgumentException(words.toString());
        };
        boolean own = List.of("own-sign", "own-lost", "gave-up", "noticed").contains(words.get(1));
        return new HistoryEvent(at, List.of(own ? "victim" : "survivor"), event);
    }

    private static long millis(String seconds) {
        return Math.round(1000 * Double.parseDouble(seconds));
    }

    private static <T extends Enum<T>> T constant(Class<T> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}

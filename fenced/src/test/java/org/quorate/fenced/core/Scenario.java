package org.quorate.fenced.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.config.AccessGuard;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.Say;
import org.quorate.fenced.core.state.FenceEffect.WakeAt;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fenced.core.state.FenceMessage.Confirmed;
import org.quorate.fenced.core.state.FenceMessage.Operation;
import org.quorate.fenced.core.state.FenceMessage.Present;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.time.Moment;

/**
 * A course of events as a plain text: at the margin what is fed in, indented what must come out.
 *
 * <p>This node's own words come back to it at once, unless {@code given echo=off}: then with {@code own words come}.
 * {@code own words wait} holds them back again, and {@code own words vanish} drops those held.
 * Wake-ups, and words that belong to every epoch, are not written down.
 */
final class Scenario {
    /** The fingerprint of every first method, unless the policy has {@code plug=OTHER}. */
    private static final String PLUG = "usual";

    private final List<String> given = new ArrayList<>();
    private final List<Step> steps = new ArrayList<>();
    private final Deque<FenceMessage> ownWords = new ArrayDeque<>();
    private final Consumer<FenceEffect> spy;
    private FencePolicy policy;
    private Epoch epoch = Epoch.NONE;
    private int self = 1;
    private boolean echo = true;
    /** What fence devices answer at once; without it the question is written down. */
    private Optional<Power> power = Optional.empty();
    private FenceDomain domain;

    private record Step(Moment at, String event, List<String> expected) {}

    Scenario(List<String> lines, Consumer<FenceEffect> spy) {
        this.spy = spy;
        for (var line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            if (line.startsWith("given ")) {
                given.add(line.substring("given ".length()));
            } else if (line.startsWith(" ")) {
                steps.getLast().expected().add(line.strip());
            } else {
                var parts = line.split("ms +", 2);
                steps.add(new Step(Moment.START.plus(Duration.ofMillis(Long.parseLong(parts[0]))), parts[1].strip(),
                        new ArrayList<>()));
            }
        }
    }

    void play() {
        play((step, came) -> assertThat(came).as(step.event()).isEqualTo(step.expected()));
    }

    /** Feeds the events only; the spy sees the effects. */
    void playUnchecked() {
        play((_, _) -> { });
    }

    private void play(BiConsumer<Step, List<String>> check) {
        var words = words(String.join(" ", given));
        self = Integer.parseInt(words.getOrDefault("self", "1"));
        echo = !words.getOrDefault("echo", "on").equals("off");
        power = Optional.ofNullable(words.get("power")).map(said -> Power.valueOf(said.toUpperCase(Locale.ROOT)));
        policy = policy(words);
        domain = new FenceDomain(new NodeId(self), policy);
        for (var step : steps) {
            var came = new ArrayList<String>();
            for (var event : events(step.event())) {
                feed(event, step.at(), came);
            }
            check.accept(step, came);
        }
    }

    private void feed(FenceEvent event, Moment now, List<String> came) {
        var effects = domain.on(event, now);
        for (var effect : effects) {
            spy.accept(effect);
            switch (effect) {
                case WakeAt _ -> { }
                case AskPower ask when power.isPresent() ->
                        feed(new FenceEvent.PowerTold(ask.attempt(), power.get()), now, came);
                case FenceEffect.SayConfirmed(var word) -> {
                    ownWords.add(word);
                    came.add(effect.line());
                }
                case Say(var word) -> {
                    ownWords.add(word);
                    boolean answer = event instanceof FenceEvent.Heard;
                    boolean routine = word instanceof Present present && present.disproved().isEmpty();
                    if (!(routine && !answer || word instanceof Confirmed)) {
                        came.add(effect.line());
                    }
                }
                default -> came.add(effect.line());
            }
        }
        if (echo) {
            ownWords(now, came);
        }
    }

    private void ownWords(Moment now, List<String> came) {
        while (!ownWords.isEmpty()) {
            feed(new FenceEvent.Heard(epoch.number(), new NodeId(self), ownWords.poll()), now, came);
        }
    }

    private static Map<String, String> words(String text) {
        return Arrays.stream(text.split(" +")).filter(w -> w.contains("="))
                .map(w -> w.split("=", 2)).collect(Collectors.toMap(w -> w[0], w -> w[1], (_, b) -> b, TreeMap::new));
    }

    private static FencePolicy policy(Map<String, String> words) {
        var nodes = new ArrayList<FencePolicy.Node>();
        for (var node : words.getOrDefault("methods", "1:1,2:1,3:1").split(",")) {
            var parts = node.split(":");
            int methods = Integer.parseInt(parts[1]);
            var first = words.getOrDefault("plug", PLUG);
            boolean listens = words.containsKey("kdump");
            var switching = new TreeMap<Integer, String>();
            IntStream.rangeClosed(listens ? 2 : 1, methods).forEach(level -> switching.put(level, plug(first, level)));
            nodes.add(new FencePolicy.Node(id(parts[0]), name(parts[0]), methods, first, listens, switching,
                    ids(words, "storage").stream().map(NodeId::number).toList(),
                    Optional.of(AccessGuard.KEY).filter(_ -> words.containsKey("follows_key")),
                    words.containsKey("suspends")));
        }
        var written = words.getOrDefault("race_delay", "5000");
        return new FencePolicy(millis(words, "post_join_delay", "6000"), words.containsKey("spares_powered"),
                millis(words, "post_fail_delay", "0"), millis(words, "retry", "5000"),
                written.equals("none") ? Optional.empty() : Optional.of(millis(words, "race_delay", "5000")),
                millis(words, "noticing", "0"), millis(words, "token", "10000"),
                words.containsKey("two_node"), words.containsKey("last_node_standing"),
                words.containsKey("watchdog"), nodes, List.of());
    }

    private static String plug(String first, int level) {
        return level == 1 ? first : first + level;
    }

    private static Duration millis(Map<String, String> words, String key, String otherwise) {
        return Duration.ofMillis(Long.parseLong(words.getOrDefault(key, otherwise)));
    }

    private List<FenceEvent> events(String text) {
        var w = text.split(" +");
        long second = w.length > 1 && w[1].chars().allMatch(Character::isDigit) ? Long.parseLong(w[1]) : 0;
        return switch (w[0]) {
            case "epoch" -> List.of(new FenceEvent.EpochInstalled(epoch(second, w[2], words(text))));
            case "policy" -> List.of(new FenceEvent.PolicyRead(policy(words(text))));
            case "all" -> epoch.groupMembers(DomainView.GROUP).stream().filter(id -> id.number() != self)
                    .map(id -> said(id, new Present(0, 0, List.of(), List.of(), 0, true, List.of(), true))).toList();
            case "own" -> {
                if (w[2].equals("vanish")) {
                    ownWords.clear();
                }
                echo = !w[2].equals("wait");
                yield List.of(new FenceEvent.TimePassed());
            }
            case "time" -> List.of(new FenceEvent.TimePassed());
            case "attempt" -> List.of(new FenceEvent.MethodEnded(second, w[2].equals("succeeded"),
                    text.substring(text.indexOf(':') + 1).strip()));
            case "disproved" -> List.of(new FenceEvent.MethodDisproved(name(w[1]), PLUG));
            case "settled" -> List.of(new FenceEvent.Settled(id(w[1]), name(w[1]), Long.parseLong(w[3]), w[4],
                    id(w[6]), 1000));
            case "power" -> {
                power = Optional.of(Power.valueOf(w[1].toUpperCase(Locale.ROOT)));
                yield List.of(new FenceEvent.TimePassed());
            }
            case "silent" -> List.of(new FenceEvent.FellSilent(new NodeName(w[1])));
            case "told" -> List.of(new FenceEvent.PowerTold(second, Power.valueOf(w[2].toUpperCase(Locale.ROOT))));
            case "checked" -> List.of(new FenceEvent.DevicesChecked(IntStream.range(2, w.length)
                    .mapToObj(at -> new MethodTime(w[1], plug(PLUG, at - 1), Long.parseLong(w[at]))).toList()));
            case "timed" -> List.of(new FenceEvent.MethodTimed(new MethodTime(w[1], PLUG, Long.parseLong(w[2]))));
            case "status" -> ids(words(text), "of").stream().<FenceEvent>map(id -> new FenceEvent.MethodChecked(
                    name(id.toString()), PLUG, Power.valueOf(w[1].toUpperCase(Locale.ROOT)))).toList();
            case "recalled" -> {
                var confirmed = new TreeMap<NodeName, String>();
                ids(words(text), "confirmed").forEach(id -> confirmed.put(name(id.toString()), PLUG));
                yield List.of(new FenceEvent.Recalled((int) second, confirmed, List.of(),
                        ids(words(text), "unheard").stream().map(id -> name(id.toString())).toList()));
            }
            case "again" -> List.of(new FenceEvent.Acknowledged(second, new NodeName(w[2]), w[4],
                    Long.parseLong(w[6])));
            case "gone" -> List.of(new FenceEvent.AskerGone(second));
            case "acknowledge" -> List.of(new FenceEvent.Acknowledged(second, new NodeName(w[2]), w[4]));
            case "begin" -> List.of(new FenceEvent.OperationAsked(second, new NodeName(w[2])));
            case "over" -> List.of(new FenceEvent.OperationOver(second, w[2].equals("ok")));
            case "join" -> List.of(new FenceEvent.JoinAsked(second));
            case "leave" -> List.of(new FenceEvent.LeaveAsked(second));
            case "list" -> List.of(new FenceEvent.DomainAsked(second));
            case "services" -> List.of(new FenceEvent.ServicesCounted((int) second));
            case "shutdown" -> List.of(new FenceEvent.ShutdownAsked(second));
            default -> List.of(said(id(w[0]), word(w, words(text))));
        };
    }

    private FenceEvent said(NodeId from, FenceMessage word) {
        return new FenceEvent.Heard(epoch.number(), from, word);
    }

    private static FenceMessage word(String[] w, Map<String, String> words) {
        assertThat(w[1]).isEqualTo("says");
        return switch (w[2]) {
            case "present" -> new Present(Integer.parseInt(words.getOrDefault("services", "0")),
                    Long.parseLong(words.getOrDefault("revision", "0")),
                    words.containsKey("operating") ? List.of(new Operation(id(words.get("operating")), 77)) : List.of(),
                    words.containsKey("fenced")
                            ? List.of(new FenceMessage.Fenced(id(words.get("fenced")), 1, "agent", id(w[0]), 500))
                            : List.of(), Long.parseLong(words.getOrDefault("cuts", "0")),
                    true, ids(words, "disproved").stream()
                            .map(id -> new FenceMessage.Disproved(name(id.toString()), PLUG)).toList(),
                    !words.containsKey("prompt"));
            case "services" -> new FenceMessage.Services(Integer.parseInt(w[3]), Long.parseLong(w[4]));
            case "confirmed" -> new Confirmed(id(w[3]), Long.parseLong(w[4]));
            case "claim" -> new FenceMessage.Claim(id(w[3]), 77);
            case "release" -> new FenceMessage.Release(id(w[3]), 77, Long.parseLong(w[5]), w[4].equals("ok"));
            default -> throw new IllegalArgumentException(w[2]);
        };
    }

    private Epoch epoch(long number, String quorate, Map<String, String> words) {
        var fence = ids(words, "fence");
        var members = new ArrayList<Member>();
        for (var id : ids(words, "members")) {
            var groups = new TreeMap<String, Long>();
            if (fence.contains(id)) {
                groups.put(DomainView.GROUP, 1L);
            }
            if (ids(words, "rgmanager").contains(id)) {
                groups.put("rgmanager", 1L);
            }
            members.add(new Member(id, name(id.toString()), 1, 1, 1, groups, List.of(), 0));
        }
        var left = new ArrayList<Departure>();
        ids(words, "failed").forEach(id -> left.add(new Departure(id, name(id.toString()), 1, false)));
        ids(words, "left").forEach(id -> left.add(new Departure(id, name(id.toString()), 1, true)));
        var victims = new ArrayList<Victim>();
        for (var victim : words.getOrDefault("victims", "").split(",")) {
            if (!victim.isEmpty()) {
                // ID@EPOCH, or ID@EPOCH@NODE for a node that has another one's id.
                var parts = victim.split("@");
                victims.add(new Victim(id(parts[0]), name(parts[parts.length > 2 ? 2 : 0]), Long.parseLong(parts[1])));
            }
        }
        var takeover = new Takeover(
                Takeover.Kind.valueOf(words.getOrDefault("takeover", "none").toUpperCase(Locale.ROOT)),
                words.containsKey("stay_off"), ids(words, "off"));
        epoch = new Epoch(number, members, quorate.equals("quorate"), 2, members.size(), ids(words, "joined"), left,
                victims, ids(words, "met"), takeover);
        return epoch;
    }

    private static List<NodeId> ids(Map<String, String> words, String key) {
        return Arrays.stream(words.getOrDefault(key, "").split(",")).filter(t -> !t.isEmpty())
                .map(Scenario::id).toList();
    }

    private static NodeId id(String text) {
        return new NodeId(Integer.parseInt(text.replace("node", "")));
    }

    private static NodeName name(String text) {
        return new NodeName("node" + text.replace("node", ""));
    }
}

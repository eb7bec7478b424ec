package org.quorate.dlm.core;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.LockEvent;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.time.Timeline;

/** Three cores whose messages arrive at once and in order. Each node has the lockspace open for client 1. */
final class ScriptedCluster {
    static final String SPACE = "space";
    static final Tuning USUAL = Tuning.of(Duration.ofSeconds(10));

    private final Map<Integer, LockDaemon> daemons = new TreeMap<>();
    private final ArrayDeque<Runnable> underWay = new ArrayDeque<>();
    private final Timeline timeline = new Timeline();
    private final List<LockEffect> effects = new ArrayList<>();
    /** The epoch in which each restarted node joined. */
    private final Map<Integer, Long> starts = new TreeMap<>();
    /** Whether the connection from one node to another carries nothing for now. */
    private BiPredicate<Integer, Integer> blocked = (_, _) -> false;
    private final List<Runnable> heldBack = new ArrayList<>();
    private final Set<Integer> hung = new TreeSet<>();
    private long epoch;

    ScriptedCluster(Tuning tuning) {
        IntStream.rangeClosed(1, 3).forEach(node -> daemons.put(node, new LockDaemon(new NodeId(node), tuning)));
        beginEpoch(true);
        daemons.keySet().forEach(node -> ask(node, new DlmRequest.OpenLockspace(SPACE, false)));
        effects.clear();
    }

    /** Tells all nodes of a new epoch. Their messages stay under way. */
    void beginEpoch(boolean quorate) {
        beginEpoch(quorate, List.copyOf(daemons.keySet()), List.of(), List.of());
    }

    /** The same for some members. Those that join have restarted. */
    void beginEpoch(boolean quorate, List<Integer> nodes, List<Integer> joined, List<Integer> victims) {
        beginEpoch(quorate, nodes, joined, victims, Takeover.Kind.NONE);
    }

    void beginEpoch(boolean quorate, List<Integer> nodes, List<Integer> joined, List<Integer> victims,
            Takeover.Kind takeover) {
        epoch++;
        for (int node : joined) {
            daemons.put(node, new LockDaemon(new NodeId(node), USUAL));
            starts.put(node, epoch);
        }
        var members = nodes.stream().map(node -> new Member(new NodeId(node), new NodeName("node" + node),
                starts.getOrDefault(node, 1L), 1, 1,
                new TreeMap<>(Map.of(EpochMembers.GROUP, starts.getOrDefault(node, 1L))), List.of(), 0)).toList();
        var next = new Epoch(epoch, members, quorate, 2, 3, joined.stream().map(NodeId::new).toList(), List.of(),
                victims.stream().map(node -> new Victim(new NodeId(node), new NodeName("node" + node), epoch))
                        .toList(), List.of(), new Takeover(takeover, false, List.of()));
        nodes.forEach(node -> handle(node, new LockEvent.EpochInstalled(next)));
    }

    void restartDaemons() {
        daemons.replaceAll((node, _) -> new LockDaemon(new NodeId(node), USUAL));
    }

    void deliver(int most) {
        for (int i = 0; i < most && !underWay.isEmpty(); i++) {
            underWay.remove().run();
        }
    }

    void feed(int node, LockEvent event) {
        handle(node, event);
        deliver(Integer.MAX_VALUE);
    }

    void ask(int node, DlmRequest request) {
        feed(node, new LockEvent.Asked(1, 1, request));
    }

    /** Sends a request that gets no answer. */
    void tell(int node, DlmRequest request) {
        feed(node, new LockEvent.Asked(1, 0, request));
    }

    /** A request; with TIMEOUT, for one second. */
    static DlmRequest.Lock lock(int number, String name, LockMode mode, LockFlag... flags) {
        return new DlmRequest.Lock(number, new LockResource(SPACE, name), mode, LockFlags.of(flags), 100,
                ValueBlock.ZERO);
    }

    static DlmRequest.Unlock unlock(int number, LockFlag... flags) {
        return new DlmRequest.Unlock(number, LockFlags.of(flags), ValueBlock.ZERO);
    }

    /** Holds back the messages on these connections, and sends what was held back before. */
    void block(BiPredicate<Integer, Integer> fromTo) {
        blocked = fromTo;
        underWay.addAll(heldBack);
        heldBack.clear();
        deliver(Integer.MAX_VALUE);
    }

    /** From now on, the node takes no events. */
    void hang(int node) {
        hung.add(node);
    }

    void pass(Duration time) {
        timeline.runUntil(timeline.now().plus(time));
    }

    /** Gives an event to one node. Its messages stay under way. */
    void handle(int node, LockEvent event) {
        if (hung.contains(node)) {
            return;
        }
        for (var effect : daemons.get(node).on(event, timeline.now())) {
            effects.add(effect);
            if (effect instanceof LockEffect.SendTo(var to, var sentIn, var message)) {
                (blocked.test(node, to.number()) ? heldBack : underWay)
                        .add(() -> handle(to.number(), new LockEvent.Heard(new NodeId(node), sentIn, message)));
            } else if (effect instanceof LockEffect.Say(var saidIn, var message)) {
                daemons.keySet().forEach(to ->
                        underWay.add(() -> handle(to, new LockEvent.Told(saidIn, new NodeId(node), message))));
            } else if (effect instanceof LockEffect.WakeAt wake) {
                timeline.at(wake.when(), () -> feed(node, wake.then()));
            }
        }
    }

    /** Removes and returns the effects of one type so far. */
    <T extends LockEffect> List<T> take(Class<T> type) {
        var taken = effects.stream().filter(type::isInstance).map(type::cast).toList();
        effects.removeIf(type::isInstance);
        return taken;
    }

    /** Removes the answers so far, and returns those of one type. */
    <T extends DlmReply> List<T> replies(Class<T> type) {
        return take(LockEffect.Answer.class).stream().map(LockEffect.Answer::reply).filter(type::isInstance)
                .map(type::cast).toList();
    }

    /** Removes the answers so far, and returns those about locks as "NUMBER STATUS". */
    List<String> results() {
        return replies(DlmReply.Completed.class).stream().map(done -> done.lock() + " " + done.status()).toList();
    }

    /** What a node tells its cmand while another one's dlmd is silent. */
    Pulse.Waits waits(int node, int silent) {
        return daemons.get(node).waits(new PulseQuestion(List.of(new NodeId(silent))));
    }

    int locksOn(int node) {
        return daemons.get(node).locksHere();
    }
}

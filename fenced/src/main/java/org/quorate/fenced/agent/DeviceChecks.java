package org.quorate.fenced.agent;

import java.io.Closeable;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.api.cman.NodeName;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.fenced.core.state.FenceEvent.DevicesChecked;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks whether this node could cut off the others, while nobody has to be: when it enters the fence domain, after each
 * change of cluster.conf, and from time to time. Devices are asked one after the other, as many allow one login only.
 */
public final class DeviceChecks implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(DeviceChecks.class);
    private static final Duration EVERY = Duration.ofHours(1);
    /** Nodes that start together ask one after the other. */
    private static final Duration APART = Duration.ofSeconds(2);
    /** A device that another node is logged in to is not broken. */
    private static final Duration ONCE_MORE_AFTER = Duration.ofSeconds(5);

    private final AgentCatalogue catalogue;
    private final Supplier<ClusterConfig> config;
    private final int self;
    private final Consumer<DevicesChecked> then;
    private final Consumer<String> notes;
    private final AtomicReference<Thread> running = new AtomicReference<>();
    /** What was last said of each device, so that it is said once; touched by one round at a time. */
    private final Map<String, String> said = new HashMap<>();
    /** Whether the round of the latest {@link #begin()} has not been completed yet. */
    private volatile boolean owed;
    /** Whether that round had to give way, and waits for {@link #resume}. */
    private volatile boolean postponed;

    /**
     * Checks nothing yet.
     *
     * @param self  this node's number; it does not cut off itself
     * @param then  is told the result of each round by a thread of its own
     * @param notes gets a line for each device of each round
     */
    public DeviceChecks(AgentCatalogue catalogue, Supplier<ClusterConfig> config, int self,
            Consumer<DevicesChecked> then, Consumer<String> notes) {
        this.catalogue = catalogue;
        this.config = config;
        this.self = self;
        this.then = then;
        this.notes = notes;
    }

    /** Begins a round now, and others after it. */
    public void begin() {
        owed = true;
        postponed = false;
        begin(APART.multipliedBy(Math.min(self, 64)));
    }

    /** Ends a round at once, since a device is needed; the next one comes in its time. */
    public void giveWay() {
        if (running.get() != null) {
            postponed = owed;
            begin(EVERY);
        }
    }

    /** No device is needed any more. Without its first round, a node of two could not shorten the fence race. */
    public void resume() {
        if (postponed && owed && running.get() != null) {
            begin();
        }
    }

    private void begin(Duration later) {
        var next = Thread.ofVirtual().name("check-fence-devices").unstarted(() -> rounds(later));
        var before = running.getAndSet(next);
        if (before != null) {
            before.interrupt();
        }
        next.start();
    }

    private void rounds(Duration later) {
        for (var pause = later; waited(pause); pause = EVERY) {
            try {
                round();
            } catch (InterruptedException over) {
                return;
            }
        }
    }

    private static boolean waited(Duration pause) {
        try {
            Thread.sleep(pause);
            return true;
        } catch (InterruptedException over) {
            return false;
        }
    }

    private void round() throws InterruptedException {
        SortedMap<NodeName, Duration> cutsWithin = new TreeMap<>();
        Set<String> seen = new HashSet<>();
        for (var node : ReservationKey.complete(config.get())) {
            if (node.id() != self) {
                check(node, seen, cutsWithin);
            }
        }
        synchronized (said) {
            said.keySet().retainAll(seen);
        }
        owed = false;
        then.accept(new DevicesChecked(cutsWithin));
    }

    private void check(NodeConfig node, Set<String> seen, Map<NodeName, Duration> cutsWithin)
            throws InterruptedException {
        if (node.methods().isEmpty()) {
            sayUndefined(node.name(), seen);
        }
        boolean first = true;
        for (var method : node.methods()) {
            var answers = new StatusCheck(catalogue, node.name()).ask(method);
            if (answers.stream().anyMatch(answer -> answer.state() == State.UNKNOWN)) {
                Thread.sleep(ONCE_MORE_AFTER);
                answers = new StatusCheck(catalogue, node.name()).ask(method);
            }
            answers.forEach(answer -> say(node, answer, seen));
            if (first && !answers.isEmpty() && answers.stream().allMatch(Answer::isKnown)) {
                cutsWithin.put(new NodeName(node.name()),
                        answers.stream().map(Answer::cutsWithin).reduce(Duration.ZERO, Duration::plus));
            }
            first = false;
        }
    }

    private void sayUndefined(String node, Set<String> seen) {
        seen.add(node);
        synchronized (said) {
            if (said.put(node, "no method") == null) {
                LOG.warn("cluster.conf has no fence method for {}: if it fails, its services stay down until it rejoins"
                        + " or you run fence_ack_manual {}", node, node);
            }
        }
    }

    /** Once when it fails, once when it works again. */
    private void say(NodeConfig node, Answer answer, Set<String> seen) {
        var key = node.name() + " " + answer.device().name();
        notes.accept("fence device " + answer.device().name() + " of " + node.name() + ": "
                + (answer.isKnown() ? answer.state() + ", can fence it within " + answer.cutsWithin().toMillis() + " ms"
                        : answer.why()));
        seen.add(key);
        String before;
        synchronized (said) {
            before = said.put(key, answer.why());
        }
        if (answer.why().equals(before)) {
            return;
        }
        switch (answer.state()) {
            case ON, OFF -> {
                if (before != null && !before.isEmpty()) {
                    LOG.info("fence device {} of {} works again", answer.device().name(), node.name());
                }
            }
            case UNKNOWN -> LOG.error("fence device {} does not work from here and could not fence {}: {}; fix it and"
                    + " run fence_check", answer.device().name(), node.name(), answer.why());
            case UNASKED -> LOG.info("fence device {} of {} cannot be tested without fencing: {}",
                    answer.device().name(), node.name(), answer.why());
        }
    }

    /** Ends all of it; {@link #begin} begins anew. */
    @Override
    public void close() {
        var last = running.getAndSet(null);
        if (last != null) {
            last.interrupt();
        }
    }
}

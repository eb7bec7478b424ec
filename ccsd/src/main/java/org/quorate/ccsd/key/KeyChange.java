package org.quorate.ccsd.key;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.quorate.ccsd.core.key.KeyPlan;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;
import org.quorate.protocol.ccs.KeyStep.Action;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeName;
import org.quorate.time.Clock;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.ClusterKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The rounds of a change of the cluster key: ask all members, have them take the next step, and ask again. */
public final class KeyChange {
    private static final Logger LOG = LoggerFactory.getLogger(KeyChange.class);
    /** No round begins later; the command waits longer. */
    private static final Duration LIMIT = Duration.ofSeconds(50);
    /** Before a step is repeated, which waits for a member's next heartbeat. */
    private static final Duration PAUSE = Duration.ofMillis(500);

    private final String self;
    private final NodeKeys keys;
    private final PeerClient peers;
    private final Supplier<Epoch> epoch;
    private final Supplier<ClusterConfig> config;

    public KeyChange(String self, NodeKeys keys, PeerClient peers, Supplier<Epoch> epoch,
            Supplier<ClusterConfig> config) {
        this.self = self;
        this.keys = keys;
        this.peers = peers;
        this.epoch = epoch;
        this.config = config;
    }

    /** Replaces the key on all members, or finishes an interrupted change. */
    public CcsReply.KeyChanged run() throws RefusedException {
        var taken = new ArrayList<KeyPlan>();
        try {
            return run(taken);
        } catch (RefusedException stopped) {
            if (taken.isEmpty()) {
                throw stopped;
            }
            var unfinished = new Refused(stopped.refused().code(), stopped.refused().line(),
                    "the change is unfinished, and the old key still counts; run 'ccs_tool rekey' again");
            LOG.warn("changing the cluster key: {}", unfinished.line());
            throw new RefusedException(unfinished);
        }
    }

    private CcsReply.KeyChanged run(List<KeyPlan> taken) throws RefusedException {
        var deadline = Clock.MONOTONIC.now().plus(LIMIT);
        while (Clock.MONOTONIC.now().isBefore(deadline)) {
            var asked = epoch.get();
            var obstacle = KeyPlan.obstacle(asked, config.get());
            if (obstacle.isPresent()) {
                throw new RefusedException(obstacle.get());
            }
            var members = onAll(names(asked), new CcsPeerRequest.ChangeKey(KeyStep.CHECK));
            var plan = KeyPlan.next(members, taken.isEmpty());
            if (plan.isPresent()) {
                if (taken.contains(plan.get())) {
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
                taken.add(plan.get());
                onAll(plan.get().nodes(), new CcsPeerRequest.ChangeKey(plan.get().step()));
            } else if (names(epoch.get()).equals(names(asked))) {
                String key = members.get(self).newest();
                LOG.info("the cluster key is {} on all members: {}", key, members.keySet());
                return new CcsReply.KeyChanged(key, taken.getFirst().step().action() != Action.BEGIN, names(asked),
                        KeyPlan.absent(asked, config.get()).stream().map(NodeConfig::name).toList());
            }
        }
        throw new RefusedException(new Refused("ETIMEDOUT", "not all members were heard with the new key within "
                + LIMIT.toSeconds() + " s", "see cman_tool nodes"));
    }

    private static List<String> names(Epoch epoch) {
        return epoch.names().stream().map(NodeName::name).toList();
    }

    /** Takes a step on this node. A key is only ever sent to the addresses of members, never given to who asks. */
    public KeyState take(CcsPeerRequest.ChangeKey request) throws RefusedException {
        var step = request.step();
        KeyState state;
        try {
            state = keys.take(step, given(request));
        } catch (RefusedException own) {
            throw step.action() == Action.SHARE ? new RefusedException(on(self, own.refused())) : own;
        }
        if (step.action() == Action.SHARE) {
            onAll(names(epoch.get()),
                    new CcsPeerRequest.ChangeKey(step.with(Action.ACCEPT), keys.key(step.to()).bytes()));
        }
        return state;
    }

    private static Optional<ClusterKey> given(CcsPeerRequest.ChangeKey request) throws RefusedException {
        try {
            return request.key().length == 0 ? Optional.empty() : Optional.of(ClusterKey.of(request.key()));
        } catch (IllegalArgumentException invalid) {
            throw new RefusedException(new Refused("EINVAL", invalid.getMessage()));
        }
    }

    private SortedMap<String, KeyState> onAll(List<String> nodes, CcsPeerRequest.ChangeKey request)
            throws RefusedException {
        var states = new ConcurrentSkipListMap<String, KeyState>();
        var refusals = new ConcurrentSkipListMap<String, Refused>();
        try (var threads = Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("key-step-", 1).factory())) {
            nodes.forEach(node -> threads.execute(() -> {
                try {
                    states.put(node, node.equals(self) ? take(request)
                            : peers.call(node, request).state());
                } catch (RefusedException refused) {
                    // The member that shares a key says itself which node has refused.
                    refusals.put(node, request.step().action() == Action.SHARE ? refused.refused()
                            : on(node, refused.refused()));
                } catch (IOException gone) {
                    refusals.put(node, on(node, silent(gone.getMessage())));
                }
            }));
        }
        for (String node : nodes) {
            if (!states.containsKey(node)) {
                throw new RefusedException(refusals.getOrDefault(node,
                        on(node, new Refused("EIO", "internal error", "see the log of ccsd"))));
            }
        }
        return new TreeMap<>(states);
    }

    private static Refused silent(String why) {
        return new Refused("EHOSTDOWN", "its ccsd does not answer: " + why);
    }

    private static Refused on(String node, Refused refused) {
        return new Refused(refused.code(), node + ": " + refused.what(), refused.remedy());
    }
}

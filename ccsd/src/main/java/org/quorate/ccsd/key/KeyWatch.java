package org.quorate.ccsd.key;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.ccsd.core.key.KeyRules;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.config.NodeConfig;
import org.quorate.daemon.KeySocket;
import org.quorate.protocol.ccs.KeyState;
import org.quorate.protocol.ccs.KeyStep;
import org.quorate.protocol.ccs.KeyStep.Action;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that brings a node which missed a change of the key up to date. It has the daemons use a key that was
 * copied here, and finishes a change that the other nodes have finished.
 */
public final class KeyWatch implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(KeyWatch.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final Duration CONNECT_LIMIT = Duration.ofMillis(750);
    /** Each question costs a TLS handshake, and an interrupted change may stay for days. */
    private static final int NODES_ASKED = 3;
    private static final int LOOKS_PER_QUESTION = 5;

    private final Paths paths;
    private final NodeKeys keys;
    private final PeerClient peers;
    private final Supplier<List<NodeConfig>> others;
    private final CountDownLatch closed = new CountDownLatch(1);
    /** The keys that the daemons last confirmed. */
    private KeyState inUse = KeyState.NONE;
    /** The keys that were put here while the node was quorate; a later loss of quorum must not activate them. */
    private volatile KeyState ignored = KeyState.NONE;

    public KeyWatch(Paths paths, NodeKeys keys, PeerClient peers, Supplier<List<NodeConfig>> others) {
        this.paths = paths;
        this.keys = keys;
        this.peers = peers;
        this.others = others;
    }

    /** Begins to watch, on a platform thread, because a disk that hangs would block a carrier of virtual ones. */
    public void start() {
        Thread.ofPlatform().daemon().name("key-watch").start(this::watch);
    }

    private void watch() {
        try {
            long looks = 0;
            do {
                followDisk();
                if (looks++ % LOOKS_PER_QUESTION == 0) {
                    catchUp();
                }
            } while (!closed.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** cmand is about to start with the key on the disk, so ccsd must use it too. */
    public synchronized void beforeJoin() {
        ignored = KeyState.NONE;
        followDisk();
    }

    /** Why this node could not join again with the key on its disk. It waits for no step. */
    public Optional<String> problem() {
        try {
            return keys.onDisk().equals(ignored) ? Optional.of(paths.authKey() + " is not the key that its daemons use")
                    : Optional.empty();
        } catch (RefusedException unusable) {
            return Optional.of(unusable.refused().what());
        }
    }

    private synchronized void followDisk() {
        var stored = keys.state();
        if (stored.equals(ignored)) {
            return;
        }
        ignored = KeyState.NONE;
        if (stored.equals(inUse)) {
            return;
        }
        try {
            follow(stored);
        } catch (IOException | RefusedException failed) {
            LOG.debug("the daemons do not use the keys on the disk yet: {}", failed.getMessage());
        }
    }

    private void follow(KeyState stored) throws IOException, RefusedException {
        try {
            keys.reload(false);
        } catch (RefusedException refused) {
            if (refused.refused().code().equals(KeySocket.UNSUPPORTED)) {
                ignored = stored;
                return;
            }
            if (!refused.refused().code().equals(KeySocket.REPLACED)) {
                throw refused;
            }
            if (isQuorate()) {
                LOG.warn("{} was replaced on a running member, which keeps its key until it restarts; copy the file"
                        + " back from another member, and change the key with ccs_tool rekey", paths.authKey());
                ignored = stored;
                return;
            }
            keys.reload(true);
        }
        inUse = stored;
    }

    private void catchUp() {
        var state = keys.state();
        if (!state.changing()) {
            return;
        }
        var nodes = new ArrayList<>(others.get());
        Collections.shuffle(nodes);
        var answers = peers.states(nodes.subList(0, Math.min(NODES_ASKED, nodes.size())), CONNECT_LIMIT);
        if (!KeyRules.isOvertaken(state, answers.stream().map(NodeState::keys).toList())) {
            return;
        }
        var drop = new KeyStep(Action.DROP, state.oldest(), state.newest(), true);
        try {
            keys.take(drop.with(Action.SWITCH), Optional.empty());
            if (isQuorate()) {
                keys.take(drop, Optional.empty());
            } else {
                // Its members may have missed the change altogether, and must not keep it from the cluster.
                keys.dropAnyway(drop);
            }
        } catch (IOException | RefusedException failed) {
            LOG.warn("cannot finish the change of the cluster key, which other nodes have: {}", failed.getMessage());
        }
    }

    /** Asks cmand: a ccsd that has just started knows no epoch yet. */
    private boolean isQuorate() throws IOException, RefusedException {
        if (!KeySocket.listens(paths.socket("cmand"))) {
            return false;
        }
        try (var cman = CmanClient.connect(paths, "ccsd")) {
            return cman.status().present().quorate();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

package org.quorate.rgmanager.drill;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.lastrelease.LastRelease;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries a driver's turns to their nodes, and takes those of this node. It keeps no state of a turn, since the node's
 * script has that. Any thread may call.
 */
public final class TurnRelay {
    private static final Logger LOG = LoggerFactory.getLogger(TurnRelay.class);
    /** A new epoch may drop a message. The driver repeats the other modes itself. */
    private static final int ATTEMPTS_TO_BEGIN = 10;

    private final int self;
    private final Script script;
    private final BiConsumer<Long, GroupMessage> sender;
    private final Duration patience;
    /** It begins anywhere, so that a late answer to an earlier manager fits no question of this one. */
    private final AtomicLong ids = new AtomicLong(System.nanoTime());
    private final Map<Long, BlockingQueue<String>> open = new ConcurrentHashMap<>();
    private volatile Epoch epoch = Epoch.NONE;

    /** This node's part of a walk. */
    public interface Script {
        /** The line that says how far the turn has come. */
        String take(Turn turn) throws IOException, InterruptedException;
    }

    /**
     * Knows no members yet.
     *
     * @param sender   sends to all managers in an epoch
     * @param patience for one answer, beyond the wait that the turn asks for
     */
    public TurnRelay(int self, Script script, BiConsumer<Long, GroupMessage> sender, Duration patience) {
        this.self = self;
        this.script = script;
        this.sender = sender;
        this.patience = patience;
    }

    /** Takes each epoch before its messages. */
    public void installed(Epoch next) {
        epoch = next;
    }

    /** Whether all members know the messages of turns. */
    public boolean isUnderstood() {
        return !LastRelease.isIn(epoch);
    }

    /** The node's line; empty if it gives none. A node that has started anew meanwhile never gets the turn. */
    public String ask(String node, Turn turn) throws InterruptedException {
        long id = ids.incrementAndGet();
        var answer = new LinkedBlockingQueue<String>();
        var meant = managerOn(node, epoch).map(Member::incarnation);
        var limit = turn.mode() == Turn.Mode.AWAIT ? patience.plus(Turn.WAIT) : patience;
        open.put(id, answer);
        try {
            for (int left = turn.mode() == Turn.Mode.BEGIN ? ATTEMPTS_TO_BEGIN : 1; left > 0; left--) {
                var now = epoch;
                var target = managerOn(node, now).filter(one -> meant.equals(Optional.of(one.incarnation())));
                if (target.isEmpty() || LastRelease.isIn(now)) {
                    break;
                }
                sender.accept(now.number(), new GroupMessage.TurnAsked(target.get().id().number(), id, turn));
                String line = answer.poll(limit.toMillis(), TimeUnit.MILLISECONDS);
                if (line != null) {
                    return line;
                }
            }
            return "";
        } finally {
            open.remove(id);
        }
    }

    private static Optional<Member> managerOn(String node, Epoch in) {
        return in.members().stream().filter(one -> one.name().name().equals(node) && one.isIn(ManagerMembers.GROUP))
                .findFirst();
    }

    /** The group delivers a message. It returns at once. */
    public void heard(int from, GroupMessage.OfTurn message) {
        if (message instanceof GroupMessage.TurnAsked asked && asked.to() == self) {
            // A virtual thread would hang together with its carrier if the script's disk does.
            Thread.ofPlatform().daemon().name("turn").start(() -> take(from, asked));
        } else if (message instanceof GroupMessage.TurnAnswered(int to, long id, var line) && to == self) {
            Optional.ofNullable(open.get(id)).ifPresent(answer -> answer.add(line));
        }
    }

    private void take(int asker, GroupMessage.TurnAsked asked) {
        try {
            String line = script.take(asked.turn());
            var now = epoch;
            if (!LastRelease.isIn(now)) {
                sender.accept(now.number(), new GroupMessage.TurnAnswered(asker, asked.id(), line));
            }
        } catch (IOException failed) {
            LOG.warn("cannot take this node's part in the open drill or patch: {}", failed.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}

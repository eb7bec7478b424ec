package org.quorate.cman.group;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FailureDetection;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.NameCache;
import org.quorate.cman.link.LinkStatus;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds members that are silent for the token timeout, within a twentieth of it. Beats are as large as what every path
 * must let through, so that one which lets only small datagrams pass counts as silent. To neighbours with JGroups' own
 * {@code FD_ALL3} it is one of them.
 *
 * <p>The padding of a beat has its sender's token timeout in milliseconds, then what {@link LinkStatus} says. A
 * {@link Farewell} has the header of a beat, and only the number of a view.
 */
final class Heartbeats extends FailureDetection {
    /** Losing a few is no failure. */
    private static final int BEATS_PER_TOKEN = 10;
    /** Larger clusters beat half as often, since every node receives the beats of all. */
    private static final int MANY_NODES = 16;
    private static final int LOOKS_PER_TOKEN = 20;

    /** After so many missing beats a member is quiet: worth a question, though no reason to go on without it. */
    private static final double QUIET_BEATS = 3.5;
    /** A beat that is so much overdue is late. If the member's kernel does not answer either, it is quiet at once. */
    private static final Duration LATE = Duration.ofMillis(100);

    /** With headers and seal no more than 1280 bytes, which is the least that IPv6 asks of a path. */
    static final int BEAT_BYTES = 1024;
    /** Lets the transport recognise a sealed heartbeat. No other out-of-band message has this flag. */
    static final Message.Flag MARK = Message.Flag.NO_TOTAL_ORDER;

    private static final Logger LOG = LoggerFactory.getLogger(Heartbeats.class);

    private final Map<Address, Silence> silences = new ConcurrentHashMap<>();
    private final TokenTimeouts<Address> tokens;
    private final int beats;
    /** The silence after which a member has failed. */
    private volatile long limitMillis;
    private volatile long lookMillis;
    private final LinkStatus links;
    private volatile List<Address> view = List.of();
    /** Is told of each member that falls silent, long before that counts as failure. */
    private volatile Consumer<Address> whenQuiet = member -> { };
    /** Is told of each member whose beat is late, before it is quiet. */
    private volatile Late whenLate = (_, _) -> { };
    private volatile Consumer<NodeSuspected> whenSuspected = _ -> { };
    /** The last sign that was told of each member in the present view. */
    private final Map<Address, NodeSuspected.Sign> signs = new ConcurrentHashMap<>();
    private final Farewell<Address> farewell = new Farewell<>();
    /** Is told when the only other member has gone on alone. */
    private volatile Runnable whenLeft = () -> { };

    /** Is told of each silence that a member has survived. */
    private volatile Survived whenSurvived = (_, _, _) -> { };
    /** The {@link System#nanoTime} of the latest sign of life of any other node. */
    private volatile long heardAt = System.nanoTime();

    /** The receiver of silences for the margins. It must not block. */
    interface Survived {
        /** The node is this one if it heard none of several members. */
        void silence(Address node, Duration lasted, Duration betweenBeats);
    }

    /** The receiver of late beats. It must not block. */
    interface Late {
        /** {@code markUnreachable} returns false, and does nothing, if the member has been heard since. */
        void beat(Address member, BooleanSupplier markUnreachable);
    }

    Heartbeats(Duration token, int nodes, LinkStatus links) {
        this.links = links;
        id = ClassConfigurator.getProtocolId(FD_ALL3.class);
        tokens = new TokenTimeouts<>(token.toMillis());
        beats = nodes > MANY_NODES ? BEATS_PER_TOKEN / 2 : BEATS_PER_TOKEN;
        limitMillis = token.toMillis();
        retune();
    }

    /** This node's cluster.conf has this token timeout now. */
    void useToken(Duration token) {
        if (token.toMillis() != tokens.own()) {
            tokens.use(token.toMillis());
            retune();
        }
    }

    /** The token timeout in force. */
    Duration token() {
        return Duration.ofMillis(limitMillis);
    }

    private void retune() {
        lock.lock();
        try {
            long longest = tokens.longest();
            if (longest != limitMillis) {
                LOG.info("the token timeout is now {} ms", longest);
                limitMillis = longest;
            }
            timeout = longest;
            long shortest = tokens.shortest();
            long pace = Math.max(1, shortest / beats);
            lookMillis = Math.max(1, shortest / LOOKS_PER_TOKEN);
            boolean restart = pace != interval && isHeartbeatSenderRunning();
            interval = pace;
            if (restart) {
                stopHeartbeatSender();
                stopTimeoutChecker();
                startHeartbeatSender();
                startTimeoutChecker();
            }
        } finally {
            lock.unlock();
        }
    }

    /** The longest time between two beats of any member. */
    private long slowestBeatNanos() {
        return TimeUnit.MILLISECONDS.toNanos(limitMillis) / beats;
    }

    void whenQuiet(Consumer<Address> then) {
        whenQuiet = then;
    }

    void whenLate(Late then) {
        whenLate = then;
    }

    void whenSuspected(Consumer<NodeSuspected> then) {
        whenSuspected = then;
    }

    /** Tells a sign of a member's failure, with the length of its silence, unless that repeats the last one. */
    void tellSign(Address member, NodeSuspected.Sign sign, String detail) {
        String node = NameCache.get(member);
        if (node != null && view.contains(member) && signs.put(member, sign) != sign) {
            whenSuspected.accept(new NodeSuspected(node, sign, silentMillis(node), detail));
        }
    }

    /** For how long the member of this name has not been heard; 0 if there is none. */
    long silentMillis(String node) {
        return silences.entrySet().stream().filter(one -> node.equals(NameCache.get(one.getKey())))
                .mapToLong(one -> one.getValue().millis()).max().orElse(0);
    }

    void whenSurvived(Survived then) {
        whenSurvived = then;
    }

    void whenLeft(Runnable then) {
        whenLeft = then;
    }

    /** Whether a member has been told to be quiet, or found unreachable, and has not been heard since. */
    boolean isQuiet(Address member) {
        var silence = silences.get(member);
        return silence != null && silence.isQuiet();
    }

    /** The members that are quiet, by name, with the lengths of their silences. */
    Map<String, Long> quietMillis() {
        var quiet = new TreeMap<String, Long>();
        for (var member : view) {
            var silence = silences.get(member);
            if (silence != null && silence.isTold() && NameCache.get(member) instanceof String name) {
                quiet.put(name, silence.millis());
            }
        }
        return quiet;
    }

    /** Waits until a member should have been heard twice since a {@link System#nanoTime}; whether it has not been. */
    boolean staysSilent(Address member, long sinceNanos) throws InterruptedException {
        long beat = slowestBeatNanos();
        TimeUnit.NANOSECONDS.sleep(sinceNanos + 3 * beat - System.nanoTime());
        var silence = silences.get(member);
        return silence != null && silence.lasts(2 * beat);
    }

    @Override
    protected void handleViewChange(View next) {
        next.getMembers().stream().filter(member -> !view.contains(member)).map(silences::get)
                .filter(Objects::nonNull).forEach(silence -> silence.timer.joined());
        view = next.getMembers();
        signs.clear();
        links.follow(others());
        var peers = view.stream().filter(member -> !member.equals(local_addr)).toList();
        tokens.follow(peers);
        retune();
        farewell.viewInstalled(next.getViewId().getId(), peers, this::hasTimedOut, System.nanoTime());
        super.handleViewChange(next);
        if (farewell.owed().isPresent()) {
            // Datagrams get lost. After a token timeout, the other has noticed the silence anyway.
            for (int repeat = 0; repeat < beats; repeat++) {
                var _ = timer.schedule(this::sayFarewell, repeat * interval, TimeUnit.MILLISECONDS, false);
            }
        }
    }

    private boolean hasTimedOut(Address member) {
        var silence = silences.get(member);
        return silence != null && silence.lasts(token().toNanos());
    }

    private List<String> others() {
        return view.stream().filter(member -> !member.equals(local_addr)).map(NameCache::get).filter(Objects::nonNull)
                .toList();
    }

    @Override
    protected Map<Address, ?> getTimestamps() {
        return silences;
    }

    @Override
    protected long getTimeoutCheckInterval() {
        return lookMillis;
    }

    @Override
    protected String getTimeoutCheckerInfo() {
        return "silence of " + limitMillis + " ms";
    }

    @Override
    protected void update(Address sender, boolean beat, boolean onlyIfNew) {
        if (sender == null || sender.equals(local_addr)) {
            return;
        }
        var silence = silences.computeIfAbsent(sender, first -> new Silence(System.nanoTime()));
        if (!onlyIfNew) {
            long now = System.nanoTime();
            boolean failed = silence.lasts(TimeUnit.MILLISECONDS.toNanos(limitMillis));
            silence.broken(now);
            heardAt = now;
            silence.timer.end(now, mostBetweenLooks(), slowestBeatNanos() * 3 / 2, failed)
                    .filter(_ -> view.contains(sender))
                    .ifPresent(ended -> whenSurvived.silence(ended.own() ? local_addr : sender,
                            Duration.ofNanos(ended.nanos()), Duration.ofNanos(slowestBeatNanos())));
        }
    }

    private long mostBetweenLooks() {
        return TimeUnit.MILLISECONDS.toNanos(2 * lookMillis);
    }

    @Override
    protected <T> boolean needsToBeSuspected(Address member, T value) {
        var silence = (Silence) value;
        long now = System.nanoTime();
        silence.look(now, mostBetweenLooks());
        silence.timer.look(now, mostBetweenLooks(), view.size() > 2 && now - heardAt > slowestBeatNanos() * 5 / 4);
        if (silence.begins((long) (slowestBeatNanos() * QUIET_BEATS))) {
            whenQuiet.accept(member);
        } else if (probesLateMembers(view.size(), slowestBeatNanos())) {
            silence.becomesLate(slowestBeatNanos() + LATE.toNanos()).ifPresent(mark -> whenLate.beat(member, mark));
        }
        return silence.lasts(TimeUnit.MILLISECONDS.toNanos(limitMillis));
    }

    /** In a large cluster under load, the probes of all members would add to that load. */
    static boolean probesLateMembers(int members, long beatNanos) {
        return members <= MANY_NODES
                && beatNanos + LATE.plus(KernelProbe.LIMIT).toNanos() < beatNanos * QUIET_BEATS;
    }

    @Override
    protected void suspect(List<Address> suspects) {
        if (!waitsForMore(silences.values(), TimeUnit.MILLISECONDS.toNanos(limitMillis))) {
            suspects.forEach(member -> tellSign(member, NodeSuspected.Sign.SILENT, ""));
            super.suspect(suspects);
        }
    }

    /**
     * Members that fell silent together fail together, at most half a token timeout late. A coordinator that has gone
     * deaf would otherwise remove healthy members one by one, and the rest, who still hear it, would follow.
     */
    static boolean waitsForMore(Collection<Silence> silences, long tokenNanos) {
        return silences.stream().anyMatch(one -> one.lasts(tokenNanos / 2) && !one.lasts(tokenNanos))
                && silences.stream().noneMatch(one -> one.lasts(tokenNanos + tokenNanos / 2));
    }

    @Override
    public Object up(Message message) {
        boolean beat = message.getHeader(id) != null;
        hear(message.getSrc(), message, beat);
        return beat ? null : up_prot.up(message);
    }

    @Override
    public void up(MessageBatch batch) {
        for (var message : batch) {
            hear(batch.sender(), message, message.getHeader(id) != null);
        }
        batch.removeIf(HAS_HEADER, true);
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    private void hear(Address sender, Message message, boolean beat) {
        if (beat && message.getLength() == Long.BYTES) {
            long left = ByteBuffer.wrap(message.getArray(), message.getOffset(), Long.BYTES).getLong();
            if (farewell.ends(new Farewell.Word<>(sender, left), System.nanoTime(), token().toNanos())) {
                LOG.info("{} has gone on without this node", NameCache.get(sender));
                whenLeft.run();
            }
            return;
        }
        boolean large = message.getLength() >= BEAT_BYTES;
        var silence = silences.get(sender);
        if (silence == null || silence.counts(large, beat)) {
            update(sender, beat, false);
            if (has_suspected_mbrs) {
                unsuspect(sender);
            }
        }
        // After its silence is broken, which may be longer than the timeout that it announces.
        if (beat && large) {
            read(sender, ByteBuffer.wrap(message.getArray(), message.getOffset(), message.getLength()));
        }
    }

    private void read(Address sender, ByteBuffer padding) {
        if (tokens.heard(sender, padding.getLong())) {
            retune();
        }
        String node = NameCache.get(sender);
        if (node != null) {
            links.read(node, padding);
        }
    }

    @Override
    protected void startHeartbeatSender() {
        lock.lock();
        try {
            if (!isHeartbeatSenderRunning()) {
                heartbeat_sender = timer.scheduleAtFixedRate(this::beat, 0, interval, TimeUnit.MILLISECONDS, false);
            }
        } finally {
            lock.unlock();
        }
    }

    private void beat() {
        var padding = new byte[BEAT_BYTES];
        // A member's name may become known only after the view.
        links.follow(others());
        links.beat(ByteBuffer.wrap(padding).putLong(tokens.own()));
        down_prot.down(new BytesMessage(null, padding)
                .setFlag(Message.Flag.OOB, MARK)
                .setFlag(Message.TransientFlag.DONT_LOOPBACK)
                .putHeader(id, new HeartbeatHeader()));
        farewell.beat(System.nanoTime(), token().toNanos());
    }

    /** Without multicast, a message to all reaches only the members. With it, only multicast may still pass. */
    private void sayFarewell() {
        farewell.owed().ifPresent(word -> {
            sendFarewell(word.member(), word.view());
            sendFarewell(null, word.view());
        });
    }

    private void sendFarewell(Address to, long left) {
        down_prot.down(new BytesMessage(to, ByteBuffer.allocate(Long.BYTES).putLong(left).array())
                .setFlag(Message.Flag.OOB).setFlag(Message.TransientFlag.DONT_LOOPBACK)
                .putHeader(id, new HeartbeatHeader()));
    }

    /**
     * How long a member has been silent while this node could have heard it: when this node itself did not run, as in a
     * paused virtual machine, that time says nothing.
     */
    static final class Silence {
        private final SilenceTimer timer;
        /** When it was last looked at or broken. */
        private long seen;
        private long nanos;
        /** Whether this silence has been told. */
        private boolean told;
        /** Whether a beat is late in this silence. */
        private boolean late;
        /** Whether the member's kernel has not answered in this silence; only if {@link #late}. */
        private boolean unreachable;
        /** The number of silences that have ended. */
        private long ended;
        /** Whether this member sends large beats: then small messages do not stand for them. */
        private boolean large;

        Silence(long now) {
            seen = now;
            timer = new SilenceTimer(now);
        }

        synchronized void broken(long now) {
            seen = now;
            nanos = 0;
            told = false;
            late = false;
            unreachable = false;
            ended++;
        }

        synchronized boolean counts(boolean isLarge, boolean beat) {
            large |= isLarge && beat;
            return isLarge || !large;
        }

        synchronized void look(long now, long mostBetweenLooks) {
            nanos += Math.min(now - seen, mostBetweenLooks);
            seen = now;
        }

        synchronized boolean lasts(long limit) {
            return nanos >= limit;
        }

        synchronized long millis() {
            return TimeUnit.NANOSECONDS.toMillis(nanos);
        }

        synchronized boolean isTold() {
            return told;
        }

        synchronized boolean isQuiet() {
            return told || unreachable;
        }

        /** Once in a silence of this length: an action that marks it as unreachable, and says if it still lasts. */
        synchronized Optional<BooleanSupplier> becomesLate(long limit) {
            if (late || nanos < limit) {
                return Optional.empty();
            }
            late = true;
            long endedBefore = ended;
            return Optional.of(() -> markUnreachable(endedBefore));
        }

        private synchronized boolean markUnreachable(long endedBefore) {
            unreachable |= ended == endedBefore;
            return ended == endedBefore;
        }

        /** Whether it has just become so long: true once in a silence. */
        synchronized boolean begins(long limit) {
            boolean news = !told && nanos >= limit;
            told |= news;
            return news;
        }
    }
}

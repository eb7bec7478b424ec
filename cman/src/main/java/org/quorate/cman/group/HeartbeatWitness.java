package org.quorate.cman.group;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Semaphore;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.stack.IpAddress;
import org.jgroups.util.NameCache;
import org.quorate.event.ClusterEvent.HostProbed;
import org.quorate.event.Recorded;
import org.quorate.event.store.EventSpool;
import org.quorate.event.store.HeartbeatNote;
import org.quorate.event.store.Slot;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the evidence for {@code quorate node why} that only the heartbeats have: whether they go out, whom they
 * miss, and what still runs on a silent member. It has threads of its own, touches no disk, and decides nothing.
 */
final class HeartbeatWitness implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(HeartbeatWitness.class);
    /** ccsd reads the note four times per token timeout, and should find a new one each time. */
    private static final int NOTES_PER_TOKEN = 6;
    /** So many members probe a silent one; all of a large cluster would only repeat each other. */
    private static final int PROBERS = 2;
    /** A node that misses more members at once is probably the one that is cut off. */
    private static final int MOST_PROBES = 8;

    private final JChannel channel;
    private final Heartbeats heartbeats;
    private final StallGuard guard;
    private final String link;
    private final Paths paths;
    private final Semaphore probes = new Semaphore(MOST_PROBES);
    private final Thread noting = Thread.ofPlatform().daemon().name("heartbeat-note").unstarted(this::noteForever);

    HeartbeatWitness(JChannel channel, String link, Paths paths) {
        this.channel = channel;
        this.link = link;
        this.paths = paths;
        heartbeats = channel.getProtocolStack().findProtocol(Heartbeats.class);
        guard = channel.getProtocolStack().findProtocol(StallGuard.class);
    }

    HeartbeatWitness start() {
        noting.start();
        return this;
    }

    private void noteForever() {
        try {
            Files.deleteIfExists(file());
            while (channel.getView() == null) {
                Thread.sleep(interval());
            }
            try (var out = new RandomAccessFile(file().toFile(), "rw")) {
                note(out);
            }
        } catch (IOException failed) {
            LOG.info("cannot leave the state of the heartbeats for ccsd: {}", failed.toString());
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    private void note(RandomAccessFile out) throws IOException, InterruptedException {
        long resumed = System.nanoTime();
        long beat = resumed;
        for (long last = resumed; true; Thread.sleep(interval())) {
            long now = System.nanoTime();
            var token = heartbeats.token();
            resumed = now - last > interval().toNanos() + token.toNanos() / 4 ? now : resumed;
            last = now;
            // A node that is alone owes nobody a heartbeat, and sends none.
            beat = channel.getView() instanceof View view && view.size() > 1
                    ? Math.max(beat, guard.lastBeat().orElse(beat)) : now;
            var quiet = heartbeats.quietMillis();
            long longest = quiet.isEmpty() ? 0 : Collections.max(quiet.values());
            out.seek(0);
            out.write(new HeartbeatNote(Math.clamp(token.toMillis(), 1, Integer.MAX_VALUE), beat, resumed,
                    Math.clamp(longest, 0, Integer.MAX_VALUE), names(quiet), link).bytes());
        }
    }

    /** As many as fit. */
    private static String names(Map<String, Long> quiet) {
        var names = new StringJoiner(" ");
        for (String name : quiet.keySet()) {
            if ((names + " " + name).getBytes(StandardCharsets.UTF_8).length <= Slot.TEXT_BYTES) {
                names.add(name);
            }
        }
        return names.toString();
    }

    private Duration interval() {
        return heartbeats.token().dividedBy(NOTES_PER_TOKEN);
    }

    /** A member has fallen silent. Returns at once; the probe ends before the token timeout does. */
    void fellSilent(Address member) {
        // A platform thread, because loading code from a hung disk would pin a carrier. Its start can fail for lack of
        // processes, which must not hit the caller.
        Thread.startVirtualThread(() -> {
            if (isProber(member) && probes.tryAcquire()) {
                try {
                    Thread.ofPlatform().daemon().name("probe-host").start(() -> probe(member)).join();
                } catch (OutOfMemoryError | InterruptedException noThread) {
                    LOG.debug("cannot probe {}: {}", member, noThread.toString());
                } finally {
                    probes.release();
                }
            }
        });
    }

    private boolean isProber(Address member) {
        return channel.getView() instanceof View view && view.getMembers().stream().filter(one -> !one.equals(member))
                .limit(PROBERS).anyMatch(one -> one.equals(channel.getAddress()));
    }

    private void probe(Address member) {
        if (NameCache.get(member) instanceof String node
                && channel.down(new Event(Event.GET_PHYSICAL_ADDRESS, member)) instanceof IpAddress at) {
            probe(member, node, new InetSocketAddress(at.getIpAddress(), CcsProtocol.PORT));
        }
    }

    private void probe(Address member, String node, InetSocketAddress ccsd) {
        long began = System.currentTimeMillis();
        long silent = heartbeats.quietMillis().getOrDefault(node, 0L);
        var answer = HostProbe.of(ccsd, heartbeats.token().dividedBy(2));
        var view = channel.getView();
        try {
            if (view != null && (heartbeats.isQuiet(member) || !view.containsMember(member))) {
                new EventSpool(paths).add(List.of(new Recorded("", began, new HostProbed(node, answer, silent))));
            }
        } catch (IOException failed) {
            LOG.debug("cannot record the probe of {}: {}", node, failed.toString());
        }
    }

    private Path file() {
        return HeartbeatNote.file(paths);
    }

    /** Removes the note, which tells ccsd that the heartbeats have ended in order. */
    @Override
    public void close() throws IOException {
        noting.interrupt();
        Files.deleteIfExists(file());
    }
}

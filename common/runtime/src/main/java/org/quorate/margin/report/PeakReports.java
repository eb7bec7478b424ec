package org.quorate.margin.report;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.quorate.margin.Margin;
import org.quorate.margin.Peak;
import org.quorate.margin.Timed;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.system.Paths;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes on those times that are the longest of their day. Any thread may give it a time, and none waits: a thread of
 * its own sends them, and keeps one for each timed thing while ccsd is away.
 */
public final class PeakReports implements Consumer<Margin>, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PeakReports.class);
    /** Gathers the times of a burst, and leaves the processor to the failover that may have caused them. */
    private static final Duration GATHERING = Duration.ofSeconds(1);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
    /** The wait at the end for ccsd to take a slow call, such as a stop at shutdown. It answers from memory. */
    private static final Duration LAST_REPORT = Duration.ofMillis(300);
    /** A time that exceeds the day's peak by less is no news. */
    private static final long NOISE_MILLIS = 20;

    private final Receiver receiver;
    private final Duration gathering;
    private final Thread sender;
    /** The peaks of {@link #day} that have been passed on or are pending. Guarded by this, as are the fields below. */
    private final Map<Timed, Margin> today = new HashMap<>();
    private final Map<Timed, Margin> pending = new HashMap<>();
    private long day;
    private boolean closed;

    /** The keeper of the margins. */
    interface Receiver {
        void take(List<Margin> peaks) throws IOException, RefusedException;
    }

    PeakReports(Receiver receiver, Duration gathering) {
        this.receiver = receiver;
        this.gathering = gathering;
        // A virtual thread would hang together with its carrier while it loads a class from a hung disk.
        sender = Thread.ofPlatform().daemon().name("peaks").unstarted(this::sendAll);
    }

    /** Begins to report to the local ccsd. */
    public static PeakReports open(Paths paths, String program) {
        return new PeakReports(ccsd(paths, program, ANSWER_LIMIT), GATHERING).start();
    }

    /** Reports at once, for a command that is about to end. Without a ccsd that answers, the times are lost. */
    public static void sendNow(Paths paths, String program, List<Margin> times) {
        send(ccsd(paths, program, GATHERING), times);
    }

    private static Receiver ccsd(Paths paths, String program, Duration limit) {
        return peaks -> new LocalDaemon<>(paths.socket("ccsd"), CcsProtocol.LOCAL, program)
                .ask(new CcsRequest.PeaksSeen(peaks), limit);
    }

    PeakReports start() {
        sender.start();
        return this;
    }

    /** Takes one time, as {@link Margin#ofOne} makes it. */
    @Override
    public synchronized void accept(Margin time) {
        Peak peak = time.days().getFirst();
        if (peak.day() != day) {
            day = peak.day();
            today.clear();
        }
        var known = today.get(time.timed());
        if (known == null || !known.limit().equals(time.limit())
                || peak.millis() > known.days().getFirst().millis() + NOISE_MILLIS) {
            today.put(time.timed(), time);
            keep(time);
            notifyAll();
        }
    }

    private synchronized void keep(Margin time) {
        pending.merge(time.timed(), time,
                (old, fresh) -> old.longestMillis() > fresh.longestMillis() ? old.beside(fresh.limit()) : fresh);
    }

    private void sendAll() {
        try {
            for (boolean last = false; !last;) {
                last = awaitPeaks();
                var peaks = takePending();
                if (!peaks.isEmpty() && !send(receiver, peaks)) {
                    peaks.forEach(this::keep);
                }
            }
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns whether this has been closed. */
    private synchronized boolean awaitPeaks() throws InterruptedException {
        while (pending.isEmpty() && !closed) {
            wait();
        }
        long end = System.nanoTime() + gathering.toNanos();
        for (long left = gathering.toMillis(); left > 0 && !closed; left = (end - System.nanoTime()) / 1_000_000) {
            wait(left);
        }
        return closed;
    }

    private synchronized List<Margin> takePending() {
        var peaks = List.copyOf(pending.values());
        pending.clear();
        return peaks;
    }

    private static boolean send(Receiver receiver, List<Margin> peaks) {
        try {
            receiver.take(peaks);
            return true;
        } catch (IOException | RefusedException absent) {
            LOG.trace("ccsd does not take the margins: {}", absent.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        boolean worthWaiting;
        synchronized (this) {
            closed = true;
            worthWaiting = pending.values().stream().anyMatch(Margin::isNotable);
            notifyAll();
        }
        try {
            if (worthWaiting) {
                sender.join(LAST_REPORT);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}

package org.quorate.ccsd.nodeagent.minutes;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.Recorded;
import org.quorate.event.Trace;
import org.quorate.event.store.EventSpool;
import org.quorate.event.store.HeartbeatNote;
import org.quorate.event.store.LastWords;
import org.quorate.event.store.Slot;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this node's last minutes, with two threads. One samples, and touches only memory. The other uses the disk, and
 * may hang there; the samples are then dropped.
 */
public final class LastMinutes implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(LastMinutes.class);
    /** The kernel averages its pressures over this time. */
    private static final Duration STRAIN_INTERVAL = Duration.ofSeconds(10);
    private static final Duration CLOSING = Duration.ofMillis(200);
    private static final int MOST_WAITING = 8;

    private final Paths paths;
    private final Sample.Run run;
    private final BlockingQueue<Sample> waiting = new ArrayBlockingQueue<>(MOST_WAITING);
    private final Thread sampling = Thread.ofPlatform().daemon().name("minutes").unstarted(this::sampleForever);
    private final Thread writing = Thread.ofPlatform().daemon().name("minutes-disk").unstarted(this::writeForever);
    /** When the first write began that has not reached the disk. */
    private volatile OptionalLong diskSince = OptionalLong.empty();
    private volatile boolean closed;

    private LastMinutes(Paths paths, Sample.Run run) {
        this.paths = paths;
        this.run = run;
    }

    /** Begins, and returns at once. Without {@code /proc} it keeps nothing. */
    public static Closeable begin(Paths paths) {
        try {
            var minutes = new LastMinutes(paths, new Sample.Run(Boot.id().hashCode(), Boot.ofUserSpace().hashCode(),
                    System.currentTimeMillis()));
            minutes.waiting.add(Sample.outside(minutes.run, minutes.run.beganMillis()));
            minutes.writing.start();
            minutes.sampling.start();
            return minutes;
        } catch (IOException failed) {
            LOG.warn("cannot keep this node's last minutes: {}", failed.toString());
            return () -> { };
        }
    }

    private void sampleForever() {
        var sampler = new Sampler(run, System.nanoTime());
        var troubles = Troubles.live();
        var gauges = new Gauges(paths);
        var note = Optional.<HeartbeatNote>empty();
        long strainDue = System.nanoTime();
        try {
            while (!closed) {
                Thread.sleep(sampler.interval());
                boolean wasInCluster = note.isPresent();
                note = readNote(note);
                long now = System.nanoTime();
                long wall = System.currentTimeMillis();
                // The OOM killer may just have ended a daemon, and the node is then fenced within seconds.
                boolean due = note.filter(one -> now - one.beatNanos() > one.tokenMillis() * 400_000L).isPresent()
                        || note.isPresent() && now - strainDue >= 0;
                strainDue = due ? now + STRAIN_INTERVAL.toNanos() : strainDue;
                var sample = sampler.sample(new Sampler.Look(now, wall, note,
                        gauges.hasCarrier(note.map(HeartbeatNote::link).orElse("")), diskSince,
                        due ? gauges.strain() : Strain.NONE));
                record(troubles.next(sample));
                if ((wasInCluster || note.isPresent()) && !closed) {
                    var _ = waiting.offer(sample);
                }
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        }
    }

    /** A note that cmand is just writing counts as the one before. */
    private Optional<HeartbeatNote> readNote(Optional<HeartbeatNote> before) {
        try (var in = new FileInputStream(HeartbeatNote.file(paths).toFile())) {
            return HeartbeatNote.of(in.readNBytes(Slot.BYTES)).or(() -> before);
        } catch (IOException noCmand) {
            return Optional.empty();
        }
    }

    private void record(List<Recorded> events) {
        try {
            if (!events.isEmpty()) {
                new EventSpool(paths).add(Stream.concat(events.stream(), missingGauge(events)).toList());
            }
        } catch (IOException failed) {
            LOG.debug("cannot record {}: {}", events, failed.toString());
        }
    }

    /** Beside a trouble that overload could explain, the lack of strain must not pass for its absence. */
    private Stream<Recorded> missingGauge(List<Recorded> events) {
        return events.stream().filter(one -> one.event() instanceof Noticed noticed
                        && List.of(Trace.PAUSED, Trace.NO_HEARTBEATS, Trace.RECORD_ENDED).contains(noticed.trace()))
                .reduce((_, later) -> later)
                .flatMap(trouble -> new Gauges(paths).missing().map(one -> new Recorded("", trouble.atMillis(), one)))
                .stream();
    }

    private void writeForever() {
        var file = new MinutesFile(paths.stateFolder().resolve("last-minutes"));
        try {
            recall(file.read());
        } catch (IOException failed) {
            LOG.info("cannot read this node's last minutes: {}", failed.toString());
        }
        try {
            for (boolean last = false; !last;) {
                var sample = waiting.take();
                last = closed && !sample.isInCluster() && waiting.isEmpty();
                write(file, sample);
            }
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(MinutesFile file, Sample sample) {
        diskSince = OptionalLong.of(diskSince.orElse(System.nanoTime()));
        try {
            file.add(sample);
            diskSince = OptionalLong.empty();
        } catch (IOException failed) {
            // The next samples show it, and the check warns of such a disk.
            LOG.debug("cannot keep a sample: {}", failed.toString());
        }
    }

    /** Records how the last boot ended, if this node was in the cluster then. */
    private void recall(List<Sample> samples) throws IOException {
        if (samples.isEmpty() || samples.getLast().run().userSpace() == run.userSpace()) {
            return;
        }
        var last = samples.getLast();
        var events = new ArrayList<Recorded>();
        if (last.isInCluster()) {
            long now = System.currentTimeMillis();
            long booted = now - Boot.ageOfUserSpace().toMillis();
            var machine = new CrashRecords(paths);
            events.addAll(Troubles.beforeEnd(samples.stream().filter(one -> one.run().equals(last.run())).toList()));
            machine.crash(last, booted, now).ifPresent(events::add);
            if (last.run().kernel() != run.kernel()) {
                events.addAll(machine.watchdogResets(booted));
            }
            events.add(new Recorded("", booted, Noticed.of(Trace.BOOTED, "")));
        }
        try {
            new LastWords(paths).take().ifPresent(events::add);
        } finally {
            record(events);
        }
    }

    /** Marks the end of the record as an orderly one, unless the disk is slow. */
    @Override
    public void close() {
        closed = true;
        sampling.interrupt();
        try {
            sampling.join(CLOSING);
            waiting.clear();
            var _ = waiting.offer(Sample.outside(run, System.currentTimeMillis()));
            writing.join(CLOSING);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}

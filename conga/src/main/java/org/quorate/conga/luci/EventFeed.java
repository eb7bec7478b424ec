package org.quorate.conga.luci;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.conga.activity.Timeline;
import org.quorate.conga.activity.Timeline.Event;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.Changes;
import org.quorate.health.ClusterStatus;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** luci's copy of a cluster's timeline. It is read from the cluster's record after each change of the state. */
final class EventFeed implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(EventFeed.class);
    /** Merges a burst of changes into one reading. */
    private static final Duration SPACING = Duration.ofMillis(400);
    /** An event may reach the record after its change shows in the state, so each reading is repeated once. */
    private static final Duration REPEAT = Duration.ofSeconds(3);
    /** A reading goes back so much further than it must, since an event is judged by the earlier ones. */
    private static final Duration CONTEXT = Duration.ofMinutes(30);
    /** No event is expected to arrive later than this. */
    private static final Duration LATE = Duration.ofMinutes(3);

    private final Source source;
    /** The events that a luci of release 0.5.0 or earlier has stored, newest first. The file is only read. */
    private final List<Event> stored;
    private final Changes wanted = new Changes();
    private final Thread thread;
    /** Newest first. */
    private volatile List<Event> recorded = List.of();
    /** Whether the last reading has succeeded. */
    private volatile boolean answered = true;
    /** The beginning of the last reading that has succeeded; null before the first. */
    private Moment readAt;

    /** The cluster's record. */
    interface Source {
        /** The events of so many seconds until now, newest first; all of them for an empty text. */
        List<Event> read(String seconds) throws IOException;
    }

    EventFeed(Path file, Source source, Runnable changed) throws IOException {
        this.source = source;
        stored = Json.load(file, Event[].class).map(List::<Event>of).orElse(List.of());
        thread = Thread.ofVirtual().name("events").start(() -> follow(changed));
    }

    /** Has the record read soon. */
    void refresh() {
        wanted.signal();
    }

    /** The events, newest first. While no node has a record, the status stands in for the latest ones. */
    Stream<Event> events(ClusterStatus status) {
        var known = recorded;
        long storedMs = newest(stored);
        long knownMs = Math.max(storedMs, newest(known));
        var standIn = answered ? List.<Event>of() : Timeline.of(status);
        return Stream.concat(Stream.concat(standIn.stream().filter(one -> one.atMs() > knownMs),
                known.stream().takeWhile(one -> one.atMs() > storedMs)), stored.stream()).limit(Timeline.KEPT);
    }

    private static long newest(List<Event> events) {
        return events.isEmpty() ? 0 : events.getFirst().atMs();
    }

    private void follow(Runnable changed) {
        try {
            long seen = 0;
            for (boolean repeats = false; true;) {
                boolean news = wanted.await(seen, REPEAT);
                if (news || repeats) {
                    Thread.sleep(SPACING);
                    seen = wanted.count();
                    read();
                    changed.run();
                }
                repeats = news;
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads what is new, and keeps the older events. */
    synchronized void read() {
        var now = Clock.MONOTONIC.now();
        try {
            var fresh = source.read(readAt == null ? ""
                    : Long.toString(readAt.until(now).plus(LATE).plus(CONTEXT).toSeconds()));
            long cutMs = readAt == null ? 0 : System.currentTimeMillis() - readAt.until(now).plus(LATE).toMillis();
            recorded = Stream.concat(fresh.stream().takeWhile(one -> one.atMs() >= cutMs),
                    recorded.stream().dropWhile(one -> one.atMs() >= cutMs)).limit(Timeline.KEPT).toList();
            readAt = now;
            answered = true;
        } catch (IOException | ApiException failed) {
            LOG.debug("cannot read the record of events: {}", failed.getMessage());
            answered = false;
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}

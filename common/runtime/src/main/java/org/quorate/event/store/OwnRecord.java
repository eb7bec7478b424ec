package org.quorate.event.store;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.protocol.ccs.NodeEvents;
import org.quorate.system.Paths;

/** Reads this node's record: the files and the spool together. A disk that hangs holds one thread, and no caller. */
public final class OwnRecord {
    /** Enough for a whole series. */
    public static final int ALL_BYTES = 2 * EventFiles.FILE_BYTES;
    private static final int MOST_WAITING = 16;

    private final String self;
    private final EventSpool spool;
    private final EventFiles files;
    /** A virtual thread that hung on the disk would take a carrier away from all others. */
    private final ThreadPoolExecutor disk = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MOST_WAITING), Thread.ofPlatform().daemon().name("read-events").factory());

    public OwnRecord(Paths paths, String self) {
        this.self = self;
        spool = new EventSpool(paths);
        files = new EventFiles(paths);
    }

    /**
     * The events since a wall-clock time.
     *
     * @param mostBytes how much of each series is read from the disk
     * @param limit     after which the answer has only the spool's events
     */
    public NodeEvents since(long sinceMillis, int mostBytes, Duration limit) {
        var spooled = new ArrayList<Recorded>();
        List<EventFiles.Tail> tails = List.of();
        String problem = "";
        try {
            // The spool first: ccsd removes a batch only after it has appended it.
            for (var batch : spool.batches()) {
                spooled.addAll(EventSpool.read(batch, self));
            }
            tails = tails(mostBytes, limit);
        } catch (IOException failed) {
            problem = "its record cannot be read: " + failed;
        } catch (TimeoutException | RejectedExecutionException hung) {
            problem = "the disk of its record does not answer";
        }
        var events = new ByteArrayOutputStream();
        long first = Long.MAX_VALUE;
        long cutAt = 0;
        int damaged = 0;
        for (var tail : Stream.concat(tails.stream(), Stream.of(new EventFiles.Tail(EventBytes.of(spooled), false)))
                .toList()) {
            var selected = EventBytes.since(tail.events(), sinceMillis);
            events.writeBytes(selected.bytes());
            damaged += selected.damagedBytes();
            first = selected.firstMillis() == 0 ? first : Math.min(first, selected.firstMillis());
            cutAt = tail.cut() ? Math.max(cutAt, selected.firstMillis()) : cutAt;
        }
        if (damaged > 0) {
            problem = damaged + " bytes of its record in " + files.folder() + " are damaged";
        }
        return new NodeEvents(self, problem, 0, first == Long.MAX_VALUE ? 0 : Math.max(first, cutAt),
                events.toByteArray());
    }

    private List<EventFiles.Tail> tails(int mostBytes, Duration limit) throws IOException, TimeoutException {
        Future<List<EventFiles.Tail>> read = disk.submit(() ->
                List.of(files.tail(Series.CLUSTER, mostBytes), files.tail(Series.SERVICES, mostBytes)));
        try {
            return read.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof IOException cause ? cause : new IOException(failed.getCause());
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", ended);
        } finally {
            read.cancel(false);
            disk.purge();
        }
    }
}

package org.quorate.benchmarks;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.EventBytes;
import org.quorate.event.Recorded;
import org.quorate.event.store.EventFiles;
import org.quorate.event.store.OwnRecord;

/** Fills a node's record with the events of a restless month: {@code FullRecord FOLDER NODE END-MILLIS} */
public final class FullRecord {
    private static final Duration SPAN = Duration.ofDays(30);
    /** Leaves room for the events of the measurement, which would otherwise push the older file out. */
    private static final int FILLING_BYTES = OwnRecord.ALL_BYTES / 8 * 7;

    private FullRecord() {}

    /** Writes the files. All nodes get the same events if they are given the same end. */
    public static void main(String[] arguments) throws IOException {
        var files = new EventFiles(Path.of(arguments[0]));
        long end = Long.parseLong(arguments[2]);
        files.append(filling(arguments[1], end, FullRecord::failure));
        files.append(filling(arguments[1], end, FullRecord::move));
    }

    private static List<ClusterEvent> failure(int number) {
        long epoch = 3L * number;
        return List.of(new ClusterEvent.NodeLost("q3", epoch, true),
                new ClusterEvent.NodeFenced("q3", "agent", "q1", epoch), new ClusterEvent.NodeJoined("q3", epoch + 2));
    }

    private static List<ClusterEvent> move(int number) {
        return List.of(
                new ServiceChanged("service:s1", ServiceChanged.Step.STOPPED, "q" + (1 + number % 2), false,
                        2L * number, ""),
                new ServiceChanged("service:s1", ServiceChanged.Step.STARTED, "q" + (2 - number % 2), false,
                        2L * number + 1, ""));
    }

    /** As many incidents as fit into the files of one series. */
    private static List<Recorded> filling(String node, long end, IntFunction<List<ClusterEvent>> incident) {
        int count = FILLING_BYTES / EventBytes.of(at(node, end, incident.apply(Short.MAX_VALUE))).length;
        var all = new ArrayList<Recorded>();
        for (int number = 0; number < count; number++) {
            all.addAll(at(node, end - SPAN.toMillis() * (count - number) / count, incident.apply(number)));
        }
        return all;
    }

    private static List<Recorded> at(String node, long millis, List<ClusterEvent> events) {
        return events.stream().map(event -> new Recorded(node, millis + 100L * events.indexOf(event), event)).toList();
    }
}

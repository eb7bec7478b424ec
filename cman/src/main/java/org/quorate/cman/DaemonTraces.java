package org.quorate.cman;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.event.ClusterEvent;
import org.quorate.event.Trace;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.WatchedDaemon;

/** Records when a local daemon falls silent that can cost the node its membership, and when that is over. */
final class DaemonTraces {
    private final Consumer<ClusterEvent> record;
    /** Those whose silence has been recorded, and not its end. */
    private Set<WatchedDaemon> silent = EnumSet.noneOf(WatchedDaemon.class);

    DaemonTraces(Consumer<ClusterEvent> record) {
        this.record = record;
    }

    /** Takes what this node announces of its own daemons. */
    void announced(List<SilentDaemon> own) {
        var now = EnumSet.noneOf(WatchedDaemon.class);
        own.stream().filter(SilentDaemon::endangersNode).forEach(one -> now.add(one.daemon()));
        for (var daemon : WatchedDaemon.values()) {
            if (now.contains(daemon) != silent.contains(daemon)) {
                record.accept(new ClusterEvent.Noticed(Trace.DAEMON_SILENT, 0, now.contains(daemon),
                        List.of(daemon.program()), ""));
            }
        }
        silent = now;
    }
}

package org.quorate.rgmanager.process;

import java.io.File;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds the processes that have a {@link ProcessMark}, in whatever control group they are. Thread-safe. */
final class MarkedProcesses {
    /** Many stops at once would each read the slack of all processes. No process number is reused so soon. */
    private static final Duration KEPT = Duration.ofSeconds(1);

    /** The timer slack of each process that was seen since {@link #keptSinceNanos}. Guarded by this. */
    private final Map<Long, String> slacks = new HashMap<>();
    private long keptSinceNanos = System.nanoTime();

    /** The numbers of all processes of this node. */
    static Stream<Long> allPids() {
        return Stream.ofNullable(new File("/proc").list()).flatMap(Stream::of)
                .filter(name -> Character.isDigit(name.charAt(0))).map(Long::valueOf);
    }

    synchronized List<Long> with(ProcessMark mark) {
        if (System.nanoTime() - keptSinceNanos > KEPT.toNanos()) {
            slacks.clear();
            keptSinceNanos = System.nanoTime();
        }
        String slack = Integer.toString(mark.slackNanos());
        return allPids().filter(pid -> slacks.computeIfAbsent(pid, _ -> ProcFile.read(pid, "timerslack_ns"))
                        .equals(slack))
                .filter(pid -> ProcessMark.auditSessionOf(pid).equals(mark.auditSession())).toList();
    }
}

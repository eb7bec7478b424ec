package org.quorate.rgmanager.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;

/**
 * The processes that an earlier rgmanager or rg_test has started outside any resource's group, as 0.6.0 does. They have
 * an {@link AgentMark}. Any user can imitate that, but not for a time before this rgmanager began. Thread-safe.
 */
final class UngroupedStarts {
    /** In the clock ticks of {@link ProcessStatus#born}, which are the hundredths of a second in this file. */
    private final long began = Long.parseLong(ProcFile.read(Path.of("/proc/uptime")).split(" ", 2)[0].replace(".", ""));
    /** By resource, the marked processes that are older than that; filled once. Guarded by this. */
    private final Map<String, List<ProcessStatus>> older = new HashMap<>();
    private boolean searched;

    /** Those of a resource, and the younger processes in their sessions. */
    Stream<ProcessStatus> of(RunAgent call) {
        String resource = AgentMark.of(call).resource();
        var marked = olderOf(resource);
        Set<Long> sessions = marked.stream().map(ProcessStatus::session).collect(Collectors.toSet());
        Set<Long> inUse = marked.stream().flatMap(one -> one.again().stream()).map(ProcessStatus::session)
                .collect(Collectors.toSet());
        // The number of a session that has lost its older processes may have been reused.
        return marked.isEmpty() ? Stream.empty() : all().filter(one -> inUse.contains(one.session())
                || sessions.contains(one.session()) && hasMark(one, resource));
    }

    private static boolean hasMark(ProcessStatus process, String resource) {
        return AgentMark.of(process.pid()).filter(mark -> mark.resource().equals(resource)).isPresent();
    }

    private synchronized List<ProcessStatus> olderOf(String resource) {
        if (!searched) {
            searched = true;
            all().filter(one -> one.born() < began && !ControlGroups.isOfAResource(one.pid()))
                    .forEach(one -> AgentMark.of(one.pid()).ifPresent(mark ->
                            older.computeIfAbsent(mark.resource(), _ -> new ArrayList<>()).add(one)));
        }
        return older.getOrDefault(resource, List.of());
    }

    private static Stream<ProcessStatus> all() {
        return MarkedProcesses.allPids().flatMap(pid -> ProcessStatus.of(pid).stream());
    }
}

package org.quorate.rgmanager.process;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.stop.ResourceProcess;
import org.quorate.rgmanager.core.stop.StopWait;
import org.quorate.system.CLibrary;

/** The processes of one resource during one stop. One thread uses it. */
public final class StoppedProcesses {
    /** Stands for the processes of a group that the kernel no longer lists, because they are exiting. */
    private static final ResourceProcess EXITING = new ResourceProcess(0, false, false, ResourceProcess.Signals.NONE);
    private static final int SIGKILL = 9;
    private static final int SIGTERM = 15;
    private static final int SIGCONT = 18;
    private static final int MOST_NAMED = 8;

    private final TrackedResource resource;
    private final MarkedProcesses marked;
    private final OutsiderSearch search;
    private final Runnable forget;
    private final List<ProcessStatus> before;
    /** The processes of the last look, by pid. */
    private Map<Long, ProcessStatus> seen = Map.of();

    StoppedProcesses(TrackedResource resource, MarkedProcesses marked, OutsiderSearch search, Runnable forget) {
        this.resource = resource;
        this.marked = marked;
        this.search = search;
        this.forget = forget;
        before = resource.processes(marked);
    }

    /**
     * Begins the wait, after the agent's stop has succeeded.
     *
     * @param hasCheck whether the core believes the resource's status check
     */
    public StopWait.Terms afterStop(Duration limit, boolean hasCheck) throws IOException, InterruptedException {
        search.afterStop();
        boolean diedInGroup = resource.hasFailedCheck() && resource.start() == TrackedResource.Start.LEFT_PROCESSES;
        return new StopWait.Terms(limit,
                described(byPid(Stream.concat(before.stream(), resource.outsiders().processes().stream()))),
                resource.hasFailedCheck(), hasCheck && !resource.checkLies() && !diedInGroup);
    }

    /** The processes that live now. */
    public List<ResourceProcess> look() {
        var outsiders = resource.outsiders();
        var ofUnits = outsiders.units().stream().flatMap(unit -> unit.pids().stream()).map(ProcessStatus::of);
        var found = Stream.concat(ofUnits, outsiders.processes().stream().map(ProcessStatus::again))
                .flatMap(Optional::stream);
        seen = byPid(Stream.concat(resource.processes(marked).stream(), found));
        return seen.isEmpty() && Stream.concat(resource.group().stream(), outsiders.units().stream())
                .anyMatch(ControlGroup::isPopulated) ? List.of(EXITING) : described(seen);
    }

    private static Map<Long, ProcessStatus> byPid(Stream<ProcessStatus> processes) {
        var all = new HashMap<Long, ProcessStatus>();
        processes.forEach(one -> all.putIfAbsent(one.pid(), one));
        // A script may have restarted the cluster's own daemons.
        all.remove(ProcessHandle.current().pid());
        return all;
    }

    private List<ResourceProcess> described(Map<Long, ProcessStatus> all) {
        return all.values().stream().map(one -> new ResourceProcess(one.pid(), !all.containsKey(one.parent()),
                search.isMain(one.pid()), one.signals())).toList();
    }

    /** Sends SIGTERM to processes of the last look, and lets those go on that are stopped. */
    public void terminate(List<Long> pids) {
        signal(pids, SIGTERM);
        signal(List.copyOf(seen.keySet()), SIGCONT);
    }

    /** Sends SIGKILL to processes of the last look. */
    public void kill(List<Long> pids) {
        signal(pids, SIGKILL);
    }

    private void signal(List<Long> pids, int signal) {
        statuses(pids).flatMap(one -> one.again().stream()).forEach(one -> CLibrary.call("kill", one.pid(), signal));
    }

    /** Names processes of the last look for the log. */
    public String text(List<Long> pids) {
        String named = statuses(pids.stream().sorted().toList()).limit(MOST_NAMED).map(ProcessStatus::text)
                .collect(Collectors.joining(", "));
        return named.isEmpty() ? "processes that are exiting"
                : named + (pids.size() > MOST_NAMED ? " and " + (pids.size() - MOST_NAMED) + " more" : "");
    }

    private Stream<ProcessStatus> statuses(List<Long> pids) {
        return pids.stream().filter(seen::containsKey).map(seen::get);
    }

    /** The stop has ended, so the resource needs its group no more. */
    public void ended() {
        forget.run();
    }
}

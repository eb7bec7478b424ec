package org.quorate.rgmanager.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentExit;
import org.quorate.rgmanager.core.traversal.Tracking;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.system.FileNames;
import org.quorate.system.Paths;
import org.quorate.system.PlatformFaults;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The processes of all resources on this node: the entry to this package. Thread-safe. */
public final class ResourceProcesses implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceProcesses.class);
    /** Tells a probe where the other resources have their groups. */
    private static final String GROUPS_VARIABLE = "QUORATE_GROUPS";
    private static final String NOTES = "processes";
    private static final int LONGEST_NAME = 255;
    /**
     * The child marks and moves itself, so that nothing of the agent runs before. It makes the group again if systemd
     * has removed that for being empty.
     */
    private static final String ENTER = """
            {
                [ -z "$1" ] || echo "$1" > /proc/self/timerslack_ns
                [ -z "$0" ] || echo 0 > "$0/cgroup.procs" || { /bin/mkdir -p "$0" && echo 0 > "$0/cgroup.procs"; }
            } 2> /dev/null
            shift
            exec "$@"
            """;
    private static final Pattern SHELL_NAME = Pattern.compile("\\w+");
    private static final Path BASH = Path.of("/bin/bash");

    private final Paths paths;
    private final Optional<ControlGroups> groups;
    private final MarkedProcesses marked = new MarkedProcesses();
    private final UngroupedStarts earlier = new UngroupedStarts();
    /** By the name of their groups. Guarded by this, as is the field below. */
    private final Map<String, TrackedResource> tracked = new HashMap<>();
    /** The slacks that are taken. Those of stopped resources stay as long as there is room. */
    private final Set<Integer> slacks = new HashSet<>();

    private ResourceProcesses(Paths paths, Optional<ControlGroups> groups) {
        this.paths = paths;
        this.groups = groups;
    }

    /** Takes up the resources of an earlier rgmanager, and tells {@code quorate check} if there are no groups. */
    public static ResourceProcesses open(Paths paths) throws IOException {
        var all = new ResourceProcesses(paths, openGroups(paths));
        Files.setPosixFilePermissions(Files.createDirectories(all.notes()),
                PosixFilePermissions.fromString("rwx------"));
        try (var notes = Files.list(all.notes())) {
            notes.forEach(all::takeUp);
        }
        return all;
    }

    private static Optional<ControlGroups> openGroups(Paths paths) throws IOException {
        Path fault = Files.createDirectories(paths.runFolder()).resolve(PlatformFaults.NO_CONTROL_GROUPS);
        Files.deleteIfExists(fault);
        try {
            return Optional.of(ControlGroups.open(paths));
        } catch (IOException none) {
            LOG.warn("cannot create control groups, so a stop may miss processes: {}", none.getMessage());
            Files.writeString(fault, none.getMessage() + "\n");
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private synchronized void takeUp(Path note) {
        String name = note.getFileName().toString();
        TrackedResource.read(note, groupOf(name)).ifPresent(resource -> {
            tracked.put(name, resource);
            slacks.add(resource.mark().slackNanos());
        });
    }

    /** The call as its agent is to get it. */
    public RunAgent prepared(RunAgent call) {
        return groups.filter(_ -> call.isProbe())
                .map(all -> call.with(GROUPS_VARIABLE, all.branch().folder().toString())).orElse(call);
    }

    /** The words to put before an agent's command, which make it a process of its resource. */
    public List<String> enter(RunAgent call) {
        var resource = switch (call.tracking()) {
            case Tracking.Joined(boolean checkLies) -> Optional.of(track(call, checkLies));
            case Tracking.Ending _ -> find(call);
            case Tracking.None _ -> Optional.<TrackedResource>empty();
        };
        // Any other stop leaves nothing running, and is spared the time that the kernel needs for the move.
        var group = resource.flatMap(TrackedResource::group).or(() -> groups
                .filter(all -> all.isOfSystemd() && !call.operation().equals("stop")).map(ControlGroups::branch));
        if (resource.isEmpty() && group.isEmpty()) {
            return List.of();
        }
        // dash drops variables with a hyphen in their name, which agents in other languages read.
        boolean plain = call.environment().keySet().stream().allMatch(SHELL_NAME.asMatchPredicate());
        return List.of(plain || !Files.isExecutable(BASH) ? "/bin/sh" : BASH.toString(), "-c", ENTER,
                group.map(one -> one.folder().toString()).orElse(""),
                resource.map(one -> Integer.toString(one.mark().slackNanos())).orElse(""));
    }

    /** A call other than a stop has ended. */
    public void ended(RunAgent call, int exitCode) {
        find(call).filter(_ -> call.tracking() instanceof Tracking.Joined).ifPresent(resource -> {
            if (ActionRule.hasDepths(call.operation())) {
                resource.checked(exitCode == 0 || exitCode == AgentExit.DEGRADED || AgentExit.isPromoted(exitCode));
            } else if (call.operation().equals("start") || call.operation().equals("recover")) {
                resource.started();
            }
        });
    }

    /** The oldest process of a call's resource; empty if it has none. */
    public Optional<Long> oldest(RunAgent call) {
        return find(call).flatMap(resource -> {
            var inGroup = resource.group().filter(ControlGroup::isPopulated).stream()
                    .flatMap(group -> group.pids().stream()).flatMap(pid -> ProcessStatus.of(pid).stream()).toList();
            return (inGroup.isEmpty() ? resource.processes(marked) : inGroup).stream()
                    .min(Comparator.comparing(ProcessStatus::born).thenComparing(ProcessStatus::pid));
        }).map(ProcessStatus::pid);
    }

    /**
     * Looks at a resource just before its agent's stop.
     *
     * @return empty for a precaution on a node that has nothing of the resource
     */
    public Optional<StoppedProcesses> beforeStop(RunAgent stop, Tracking.Ending ending) throws InterruptedException {
        String name = nameOf(stop);
        if (!ending.mayRun() && find(stop).isEmpty() && groupOf(name).filter(ControlGroup::isPopulated).isEmpty()) {
            return Optional.empty();
        }
        var resource = track(stop, false);
        var search = new OutsiderSearch(stop, paths, groups.map(ControlGroups::mount), resource);
        if (ending.mayRun()) {
            search.beforeStop(earlier);
        }
        return Optional.of(new StoppedProcesses(resource, marked, search, () -> forget(name)));
    }

    private synchronized Optional<TrackedResource> find(RunAgent call) {
        return Optional.ofNullable(tracked.get(nameOf(call)));
    }

    private TrackedResource track(RunAgent call, boolean checkLies) {
        var known = find(call);
        var resource = known.orElseGet(() -> add(nameOf(call)));
        if (known.isEmpty() || call.operation().equals("start")) {
            resource.create(checkLies);
        }
        return resource;
    }

    private synchronized TrackedResource add(String name) {
        return tracked.computeIfAbsent(name, _ -> new TrackedResource(notes().resolve(name), newMark(), groupOf(name)));
    }

    private ProcessMark newMark() {
        if (slacks.size() > (ProcessMark.MOST_SLACK - ProcessMark.LEAST_SLACK) / 2) {
            slacks.clear();
            tracked.values().forEach(resource -> slacks.add(resource.mark().slackNanos()));
        }
        // Programs that set their own slack choose round numbers.
        int slack = ThreadLocalRandom.current().ints(ProcessMark.LEAST_SLACK, ProcessMark.MOST_SLACK)
                .filter(one -> one % 10 != 0 && slacks.add(one)).findFirst().orElseThrow();
        return new ProcessMark(slack, ProcessMark.auditSessionOf(ProcFile.SELF));
    }

    private synchronized void forget(String name) {
        Optional.ofNullable(tracked.remove(name)).ifPresent(TrackedResource::remove);
    }

    private Optional<ControlGroup> groupOf(String name) {
        return groups.map(all -> all.of(name));
    }

    private Path notes() {
        return paths.runFolder().resolve(NOTES);
    }

    private static String nameOf(RunAgent call) {
        return FileNames.within(LONGEST_NAME, AgentMark.of(call).resource());
    }

    /** Removes the groups that are empty. The others stay for the next rgmanager. */
    @Override
    public void close() {
        groups.ifPresent(ControlGroups::tidy);
    }
}

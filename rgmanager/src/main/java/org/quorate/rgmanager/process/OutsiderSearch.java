package org.quorate.rgmanager.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the processes of a resource that descend from no call of this release: the program was adopted, or started by
 * 0.6.0, or its script hands over to systemd. What the stop itself does shows whose they are. It removes a pid file,
 * ends the process in one, or stops a unit.
 */
final class OutsiderSearch {
    private static final Logger LOG = LoggerFactory.getLogger(OutsiderSearch.class);
    private static final int MOST_PID_FILES = 16;

    private final RunAgent stop;
    private final Paths paths;
    private final Optional<Path> hierarchy;
    private final TrackedResource resource;
    /** The pid files that named a living process before the stop, each with that process first and then its workers. */
    private final Map<PidFile, List<ProcessStatus>> candidates = new HashMap<>();
    /** The processes that the stop was meant for. */
    private final Set<Long> mains = new HashSet<>();
    private final long beganNanos = System.nanoTime();
    private Optional<Mentions> mentions = Optional.empty();
    private Optional<String> declared = Optional.empty();

    OutsiderSearch(RunAgent stop, Paths paths, Optional<Path> hierarchy, TrackedResource resource) {
        this.stop = stop;
        this.paths = paths;
        this.hierarchy = hierarchy;
        this.resource = resource;
    }

    /** Notes what the stop may hide. A failover of a program that has died in its group waits for none of this. */
    void beforeStop(UngroupedStarts earlier) throws InterruptedException {
        if (resource.start() == TrackedResource.Start.UNSEEN) {
            earlier.of(stop).filter(this::mayBeOurs).forEach(resource.outsiders().processes()::add);
        } else if (resource.start() == TrackedResource.Start.LEFT_PROCESSES && resource.hasFailedCheck()) {
            return;
        }
        try {
            declared = PidFile.declaredFor(stop);
            mentions = Optional.of(Mentions.of(stop));
            for (String path : pidFiles(mentions.get())) {
                PidFile.read(path).ifPresent(file -> file.process().filter(this::mayBeOurs)
                        .ifPresent(main -> candidates.put(file, withWorkers(main))));
            }
        } catch (IOException failed) {
            LOG.warn("cannot look for the pid files of {}:{}: {}", stop.type(), stop.name(), failed.toString());
        }
    }

    /** Adds what the stop has shown to be the resource's to its outsiders. */
    void afterStop() throws IOException, InterruptedException {
        for (var candidate : candidates.entrySet()) {
            PidFile file = candidate.getKey();
            if (declared.equals(Optional.of(file.path())) || candidate.getValue().getFirst().again().isEmpty()
                    || PidFile.read(file.path()).isEmpty()) {
                mains.add(file.pid());
                resource.outsiders().processes().addAll(candidate.getValue());
            }
        }
        if (hierarchy.isPresent() && mentions.isPresent()) {
            resource.outsiders().units().addAll(new StoppedUnits(hierarchy.get()).since(beganNanos, mentions.get()));
        }
    }

    boolean isMain(long pid) {
        return mains.contains(pid);
    }

    private List<String> pidFiles(Mentions names) {
        var inRun = Stream.of(Path.of("/run"), paths.at("run")).distinct().flatMap(run -> entries(run.toFile()))
                .filter(entry -> names.include(entry.getName()))
                .flatMap(entry -> isPidFile(entry) ? Stream.of(entry) : entries(entry))
                .filter(OutsiderSearch::isPidFile).map(File::getPath);
        return Stream.of(declared.stream(), names.pidFiles().sorted(), inRun).flatMap(some -> some).distinct()
                .limit(MOST_PID_FILES).toList();
    }

    /** The cluster's own pid files are no resource's. */
    private static Stream<File> entries(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of)
                .filter(entry -> !entry.getName().equals("cluster"));
    }

    private static boolean isPidFile(File file) {
        return file.getName().endsWith(".pid") || file.getName().equals("pid");
    }

    private boolean mayBeOurs(ProcessStatus process) {
        return isInOwnGroup(process) || process.pid() > 1 && process.pid() != ProcessHandle.current().pid()
                && !ControlGroups.isOfAResource(process.pid()) && sharesNetwork(process.pid());
    }

    private boolean isInOwnGroup(ProcessStatus process) {
        return resource.group().filter(group -> group.pids().contains(process.pid())).isPresent();
    }

    /** A process in a container may look like ours otherwise. */
    private static boolean sharesNetwork(long pid) {
        return ProcFile.namespace(pid, "net").equals(ProcFile.namespace(ProcFile.SELF, "net"));
    }

    /** Its descendants count within its session or control group, which leaves out the logins that logind has. */
    private List<ProcessStatus> withWorkers(ProcessStatus main) {
        var all = new ArrayList<>(List.of(main));
        if (!isInOwnGroup(main)) {
            String groups = ProcFile.read(main.pid(), "cgroup");
            ProcessHandle.of(main.pid()).stream().flatMap(ProcessHandle::descendants)
                    .flatMap(one -> ProcessStatus.of(one.pid()).stream())
                    .filter(one -> one.session() == main.session() || ProcFile.read(one.pid(), "cgroup").equals(groups))
                    .forEach(all::add);
        }
        return all;
    }
}

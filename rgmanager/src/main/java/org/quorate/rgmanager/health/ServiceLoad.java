package org.quorate.rgmanager.health;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.rgmanager.process.ProcessActivity;

/**
 * Tells a busy service from one that hangs, by what its processes do between two looks. All resources count, since an
 * application that waits for the database beside it is idle itself.
 */
final class ServiceLoad {
    /** The timers of an idle server take less than one such part of a core. */
    private static final int PARTS = 20;

    private final String path;
    private final Supplier<Map<String, Long>> mainProcesses;
    /** The processor time of each process at the last look, by pid; empty before the first. */
    private Optional<Map<Long, Duration>> used = Optional.empty();
    private long lookedNanos;

    /** {@code mainProcesses} gives the pid of each resource of the service, by its path; {@code path} is checked. */
    ServiceLoad(String path, Supplier<Map<String, Long>> mainProcesses) {
        this.path = path;
        this.mainProcesses = mainProcesses;
    }

    /** Whether a process has worked since the last look, or waits for a processor or a disk now. */
    boolean isBusy() {
        var main = mainProcesses.get();
        List<ProcessActivity> all = main.values().stream().flatMap(pid -> ProcessHandle.of(pid).stream())
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants())).distinct()
                .flatMap(process -> ProcessActivity.of(process.pid()).stream()).toList();
        var elapsed = Duration.ofNanos(System.nanoTime() - lookedNanos);
        boolean worked = used.filter(before -> all.stream()
                .map(one -> one.used().minus(before.getOrDefault(one.pid(), Duration.ZERO)))
                .reduce(Duration.ZERO, Duration::plus).multipliedBy(PARTS).compareTo(elapsed) > 0).isPresent();
        used = Optional.of(all.stream().collect(Collectors.toMap(ProcessActivity::pid, ProcessActivity::used)));
        lookedNanos = System.nanoTime();
        boolean frozen = all.stream().anyMatch(one -> one.stopped() && one.pid() == main.getOrDefault(path, 0L));
        return !frozen && (worked || all.stream().anyMatch(ProcessActivity::waiting));
    }

    /** The next look is a first one again. */
    void forget() {
        used = Optional.empty();
    }
}

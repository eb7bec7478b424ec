package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.quorate.demo.site.Blade;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.Severity;
import org.quorate.health.Survey;
import org.quorate.health.read.StatusReader;
import org.quorate.system.Paths;

/** The judgement on each node, read all the time as ricci does. Some trouble is over before a command has started. */
final class VerdictWatch implements AutoCloseable {
    /** Long, so that a busy machine raises no alarm. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final Map<Blade, List<String>> present = new ConcurrentHashMap<>();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads;

    VerdictWatch(List<Blade> nodes) {
        threads = nodes.stream().map(node -> Thread.ofPlatform().daemon().start(() -> watch(node))).toList();
    }

    /** The kinds of the problems that spoil the verdict on some node now. */
    Set<String> now() {
        return present.values().stream().flatMap(List::stream).collect(Collectors.toCollection(TreeSet::new));
    }

    /** The same for the whole time since {@link #forget}. */
    Set<String> seen() {
        return new TreeSet<>(seen);
    }

    void forget() {
        seen.clear();
    }

    private void watch(Blade node) {
        var changes = new Semaphore(0);
        try {
            while (true) {
                var root = node.root();
                if (root.isPresent()) {
                    watchOneBoot(node, root.get(), changes);
                }
                awaitChange(changes);
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchOneBoot(Blade node, Path root, Semaphore changes) throws InterruptedException {
        var options = new StatusReader.Options("test", ANSWER, Optional.of(changes::release));
        try (var reader = new StatusReader(new Paths(root), options)) {
            while (node.root().equals(Optional.of(root))) {
                note(node, Health.of(Survey.local(reader.read(System.currentTimeMillis(), text -> text))));
                awaitChange(changes);
            }
        } catch (IOException hung) {
            note(node, Health.unread(hung.getMessage()));
        }
    }

    private static void awaitChange(Semaphore changes) throws InterruptedException {
        if (changes.tryAcquire(1, TimeUnit.SECONDS)) {
            changes.drainPermits();
        }
    }

    private void note(Blade node, Health health) {
        var kinds = health.problems().stream().filter(one -> one.weight().compareTo(Severity.BUSY) < 0)
                .map(HealthProblem::kind).toList();
        seen.addAll(kinds);
        present.put(node, kinds);
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}

package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.quorate.demo.site.Blade;

/** A thread that keeps checking for resources that run twice, and reports each finding to {@link Violations}. */
public final class OwnerWatch implements AutoCloseable {
    private final List<String> twice = new CopyOnWriteArrayList<>();
    private final AtomicLong looks = new AtomicLong();
    private final Thread thread;
    private volatile boolean closing;

    /** Starts to watch; {@code check} describes the resources that run twice at the moment. */
    public OwnerWatch(Duration interval, Supplier<List<String>> check) {
        this(interval, check, Violations.ofCallingTest(Violations.FILE));
    }

    OwnerWatch(Duration interval, Supplier<List<String>> check, Violations findings) {
        thread = Thread.ofPlatform().name("owner-watch").daemon().start(() -> {
            while (!closing) {
                List<String> found = check.get();
                findings.record(found);
                twice.addAll(found);
                looks.incrementAndGet();
                LockSupport.parkNanos(interval.toNanos());
            }
        });
    }

    OwnerWatch(Supplier<List<Blade>> owners) {
        this(Duration.ofMillis(20), () -> {
            // Machines are checked one after the other, so a single pass can see a service that moves on both.
            List<Blade> found = owners.get();
            return found.size() > 1 && owners.get().size() > 1 ? List.of(found.toString()) : List.of();
        });
    }

    public long looks() {
        return looks.get();
    }

    public List<String> twice() {
        assertThat(closing || thread.isAlive()).as("the watch still runs").isTrue();
        return List.copyOf(twice);
    }

    @Override
    public void close() {
        closing = true;
        try {
            thread.join();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }
}

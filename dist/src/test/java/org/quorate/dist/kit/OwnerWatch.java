package org.quorate.dist.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.quorate.dist.site.Blade;

/** A thread that records each time a service runs on more than one machine. */
final class OwnerWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(20);

    private final List<String> twice = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile boolean closing;

    OwnerWatch(Supplier<List<Blade>> owners) {
        thread = Thread.ofPlatform().name("owner-watch").daemon().start(() -> watch(owners));
    }

    private void watch(Supplier<List<Blade>> owners) {
        while (!closing) {
            // Machines are checked one after the other, so a single pass can see a service that moves on both.
            List<Blade> found = owners.get();
            if (found.size() > 1 && owners.get().size() > 1) {
                twice.add(found.toString());
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }

    List<String> twice() {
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

package org.quorate.systemtest.recipes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.quorate.systemtest.kit.Machines;

/** A client outside the nodes that stores one number after another, and notes which the server has acknowledged. */
final class Writes implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Machines machines;
    private final String read;
    private final Process loop;
    private final Queue<Write> acknowledged = new ConcurrentLinkedQueue<>();

    private record Write(String number, long nanos) {}

    /**
     * Returns when the first writes are acknowledged.
     *
     * @param write a command that stores the number {@code $i}, or fails
     * @param read  a command that prints the stored numbers, one on a line
     */
    Writes(Machines machines, String write, String read) throws IOException {
        this.machines = machines;
        this.read = read;
        loop = machines.site().client().start("sh", "-c", """
                i=0
                while i=$((i + 1)); do
                    if timeout 1 %s > /dev/null 2>&1; then echo $i; fi
                    sleep 0.05
                done""".formatted(write));
        Thread.ofPlatform().daemon().name("writes").start(() -> loop.inputReader().lines()
                .forEach(number -> acknowledged.add(new Write(number, System.nanoTime()))));
        awaitMore();
    }

    /** The longest time without a write, from before the event until writes flow again after it. */
    Duration pauseDuring(String name, Runnable event) {
        int before = acknowledged.size();
        event.run();
        awaitMore();
        var writes = List.copyOf(acknowledged);
        var pause = Duration.ofNanos(IntStream.range(before, writes.size())
                .mapToLong(at -> writes.get(at).nanos() - writes.get(at - 1).nanos()).max().orElseThrow());
        System.out.printf("%s: writes paused for %.1f s%n", name, pause.toMillis() / 1000.0);
        return pause;
    }

    /** Waits for twenty further writes. */
    void awaitMore() {
        int wanted = acknowledged.size() + 20;
        machines.await("writes", () -> acknowledged.size() >= wanted);
    }

    /** The acknowledged numbers that the server does not have. */
    List<String> lost() {
        var numbers = acknowledged.stream().map(Write::number).toList();
        var stored = Set.copyOf(machines.site().client().run(LIMIT, "sh", "-c", read).text().lines().toList());
        var lost = numbers.stream().filter(number -> !stored.contains(number)).toList();
        System.out.printf("%d of %d acknowledged writes are lost%n", lost.size(), numbers.size());
        return lost;
    }

    /** Ends the writing. */
    void stop() {
        loop.descendants().forEach(ProcessHandle::destroy);
        loop.toHandle().destroy();
    }

    @Override
    public void close() {
        stop();
    }
}

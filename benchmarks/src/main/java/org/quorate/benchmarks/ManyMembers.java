package org.quorate.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * How long many members take to agree on who they are: real channels and cores, several in each of a few processes.
 * The processes join one after the other, the members of each at once.
 * One process has a single member, which is killed and started again, so that its death is seen at once.
 *
 * <p>{@code ManyMembers MEMBERS PROCESSES ROUNDS}
 */
public final class ManyMembers {
    private static final Duration LIMIT = Duration.ofSeconds(150);
    private static final String TOKEN_MILLIS = "10000";

    private final int members;
    private final List<Process> processes = new ArrayList<>();
    private final Map<Integer, Change> views = new TreeMap<>();
    private final Map<Integer, Change> epochs = new TreeMap<>();

    /** What a member has said last of its view or epoch. */
    private record Change(long micros, long number, int size) { }

    private ManyMembers(int members) {
        this.members = members;
    }

    /** Measures and prints. */
    public static void main(String[] words) throws Exception {
        int members = Integer.parseInt(words[0]);
        int crowds = Integer.parseInt(words[1]);
        var cluster = new ManyMembers(members);
        try {
            cluster.measure(crowds, Integer.parseInt(words[2]));
        } finally {
            cluster.processes.forEach(process -> process.toHandle().destroyForcibly());
        }
    }

    private void measure(int crowds, int rounds) throws Exception {
        // One first, so that the others have somebody to join: how parts find each other is another question.
        long began = now();
        start(1, 1);
        await(began, 1);
        int others = members - 2;
        for (int i = 0; i < crowds; i++) {
            int last = (i + 1) * others / crowds + 1;
            start(i * others / crowds + 2, last);
            await(began, last);
        }
        var victim = start(members, members);
        var joined = await(began, members);
        System.out.printf("%d members in %d processes: one epoch of all after %.1f s%n", members, crowds + 2,
                (latest(joined) - began) / 1e6);
        var firstView = new ArrayList<Long>();
        var lastView = new ArrayList<Long>();
        var lastEpoch = new ArrayList<Long>();
        for (int round = 0; round < rounds; round++) {
            long killed = now();
            victim.toHandle().destroyForcibly();
            victim.waitFor();
            synchronized (this) {
                views.remove(members);
                epochs.remove(members);
            }
            var agreed = await(killed, members - 1);
            var seen = copy(views).values().stream().map(Change::micros).sorted().toList();
            firstView.add((seen.getFirst() - killed) / 1000);
            lastView.add((seen.getLast() - killed) / 1000);
            lastEpoch.add((latest(agreed) - killed) / 1000);
            long back = now();
            victim = start(members, members);
            await(back, members);
        }
        System.out.println("From the death of one, ms: median (least to greatest) of " + rounds);
        System.out.println("  until the first has the new view   " + Spread.of(firstView));
        System.out.println("  until all have it                  " + Spread.of(lastView));
        System.out.println("  until all have the epoch           " + Spread.of(lastEpoch));
    }

    private Process start(int first, int last) throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process = new ProcessBuilder(java, "-XX:+UseSerialGC", "-Xms1g", "-Xmx1g",
                "-Djava.net.preferIPv4Stack=true", "-cp",
                System.getProperty("java.class.path"), MemberProcess.class.getName(), Integer.toString(first),
                Integer.toString(last), Integer.toString(members), TOKEN_MILLIS)
                .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        processes.add(process);
        Thread.ofPlatform().daemon().start(() -> read(process));
        return process;
    }

    private void read(Process process) {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                var words = line.split(" ");
                if (words.length == 5 && (words[0].equals("view") || words[0].equals("epoch"))) {
                    take(words);
                }
            }
        } catch (IOException ended) {
            if (process.isAlive()) {
                throw new UncheckedIOException(ended);
            }
        }
    }

    private synchronized void take(String[] words) {
        var change = new Change(Long.parseLong(words[1]), Long.parseLong(words[3]), Integer.parseInt(words[4]));
        (words[0].equals("view") ? views : epochs).put(Integer.parseInt(words[2]), change);
        notifyAll();
    }

    /** Waits until as many members have one epoch of so many, installed since then. */
    private synchronized Map<Integer, Change> await(long since, int size) throws Exception {
        Predicate<Change> complete = change -> change.size() == size && change.micros() > since;
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (epochs.size() != size || !epochs.values().stream().allMatch(complete)
                || epochs.values().stream().mapToLong(Change::number).distinct().count() != 1) {
            long left = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
            if (processes.stream().anyMatch(process -> !process.isAlive() && process.exitValue() == 1)) {
                throw new IllegalStateException("a member ended by itself: void");
            }
            if (left <= 0) {
                throw new TimeoutException("no epoch of " + size + " after " + LIMIT.toSeconds() + " s, but of "
                        + epochs.values().stream().map(Change::size).distinct().sorted().toList());
            }
            wait(Math.min(left, 1000));
        }
        return new TreeMap<>(epochs);
    }

    private synchronized Map<Integer, Change> copy(Map<Integer, Change> changes) {
        return new TreeMap<>(changes);
    }

    private static long latest(Map<Integer, Change> changes) {
        return changes.values().stream().mapToLong(Change::micros).max().orElseThrow();
    }

    private static long now() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }
}

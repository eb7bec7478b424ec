package org.quorate.qdisk;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.config.QuorumDiskConfig;
import org.quorate.config.Secrets;
import org.quorate.qdisk.core.QdiskEvent;
import org.quorate.system.KilledProcesses;
import org.quorate.system.Shortage;

/** The processes of heuristics: each in its own thread and session, and none left behind. */
final class HeuristicRuns implements Closeable {
    /** A command that begins with a plain word; what the shell must expand first is known only when it runs. */
    private static final Pattern FIRST_WORD = Pattern.compile("\\s*([\\w./+-]+)(\\s+[^\\s(].*|\\s*)", Pattern.DOTALL);
    private static final String LOOK_UP = "case $0 in */*) test -x \"$0\" ;; *) command -v \"$0\" ;; esac";
    /** Signals its own process group at the end: far cheaper than searching /proc for leftovers every second. */
    private static final String RUN_AND_CLEAN_UP = "/bin/sh -c \"$0\"; s=$?; trap '' TERM; kill -TERM -$$; exit $s";
    private static final Duration LOOK_UP_LIMIT = Duration.ofSeconds(10);

    private final Consumer<QdiskEvent.HeuristicEnded> results;
    private final KilledProcesses<String> killed = new KilledProcesses<>();
    private final ExecutorService threads =
            Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("heuristic-", 1).factory());

    HeuristicRuns(Consumer<QdiskEvent.HeuristicEnded> results) {
        this.results = results;
    }

    /** Refuses a heuristic whose program is missing, without running it. */
    static void checkInstalled(String program) throws IOException {
        var word = FIRST_WORD.matcher(program);
        if (word.matches()
                && QuietCommand.run(List.of("/bin/sh", "-c", LOOK_UP, word.group(1)), LOOK_UP_LIMIT).orElse(0) != 0) {
            throw new IOException("heuristic '" + Secrets.command(program) + "': " + word.group(1)
                    + " does not exist or is not executable; install it, or correct cluster.conf");
        }
    }

    void start(int index, QuorumDiskConfig.Heuristic heuristic) {
        threads.execute(() -> results.accept(result(index, heuristic)));
    }

    private QdiskEvent.HeuristicEnded result(int index, QuorumDiskConfig.Heuristic heuristic) {
        if (killed.matching(heuristic.program()::equals).size() >= KilledProcesses.MOST_STUCK_RUNS) {
            return new QdiskEvent.HeuristicEnded(index, false, "not run: earlier runs still hang in the kernel");
        }
        try {
            var command = Scheduling.withoutRealTime("/bin/sh", "-c", RUN_AND_CLEAN_UP, heuristic.program());
            var child = Shortage.outlast("heuristic '" + heuristic.name() + "'", heuristic.limit(),
                    () -> QuietCommand.start(command));
            var status = QuietCommand.await(child, heuristic.limit());
            killed.add(heuristic.program(), child.survivors());
            return new QdiskEvent.HeuristicEnded(index, status.orElse(1) == 0, status.isPresent()
                    ? "exit status " + status.getAsInt() : "killed after " + heuristic.limit().toSeconds() + " s");
        } catch (IOException failed) {
            return new QdiskEvent.HeuristicEnded(index, false, failed.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new QdiskEvent.HeuristicEnded(index, false, "qdiskd stops");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}

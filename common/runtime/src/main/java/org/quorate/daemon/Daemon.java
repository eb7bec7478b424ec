package org.quorate.daemon;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.quorate.system.HeapSizing;
import org.quorate.system.IdleCollector;
import org.quorate.system.MemoryLock;
import org.quorate.system.Paths;
import org.quorate.system.SystemLog;
import org.quorate.system.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The frame around each daemon. Options that all understand: {@code -f} foreground (log on standard error too),
 * {@code -D} foreground with debug messages, {@code -V} version, {@code -h} help.
 *
 * <p>A JVM cannot put itself into the background: the launcher does that, and waits for word in the file that the
 * system property {@code quorate.ready} names: {@code ready}, or one and more of {@code error STATUS LINE}.
 */
public final class Daemon {
    private static final String HELP = """
            Usage: %s [options]

              -f           stay in the foreground, and log on standard error too
              -D           the same, with debug messages
              -V           print the version
              -h, --help   print this help
            """;
    private static final int LONGEST_START_SECONDS = 60;
    private static final Duration HEAP_CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);
    private static final AtomicReference<ExitStatus> END = new AtomicReference<>(ExitStatus.OK);
    private static final CountDownLatch ENDING = new CountDownLatch(1);

    private Daemon() {}

    /** Builds the rooms of a daemon and starts them. */
    @FunctionalInterface
    public interface Starter {
        /**
         * Starts; returns once the daemon is ready to serve.
         *
         * @return what ends it in order
         * @throws StartFailure when it cannot start
         */
        Closeable start(Context context) throws StartFailure;
    }

    /**
     * Runs a daemon until it is told to end; never returns before.
     *
     * @param ownOptions lines of the short help for those that only this daemon has
     */
    public static void main(String name, String[] args, String ownOptions, Starter starter) {
        main(name, args, ownOptions, starter, UnaryOperator.identity());
    }

    /**
     * The same for a daemon whose manual prescribes its own message or status for a failed start.
     *
     * @param reworded gives the failure to report
     */
    public static void main(String name, String[] args, String ownOptions, Starter starter,
            UnaryOperator<StartFailure> reworded) {
        var arguments = new ArrayList<String>();
        boolean foreground = false;
        boolean debug = false;
        for (String arg : args) {
            switch (arg) {
                case "-f" -> foreground = true;
                case "-D" -> {
                    foreground = true;
                    debug = true;
                }
                case "-V" -> finish(name + " " + Version.NUMBER + "\n");
                case "-h", "--help" -> finish(HELP.formatted(name) + ownOptions);
                default -> arguments.add(arg);
            }
        }
        var paths = Paths.ofSystem();
        Logs.begin(name, paths, foreground, debug);
        run(new Context(name, paths, List.copyOf(arguments), debug), starter, reworded);
    }

    /** The same start, after which the process is locked in memory: its silence would hold up the whole cluster. */
    public static Starter lockedInMemory(Starter starter) {
        return context -> {
            var daemon = starter.start(context);
            MemoryLock.acquire();
            return daemon;
        };
    }

    private static void finish(String text) {
        System.out.print(text);
        System.exit(ExitStatus.OK.number());
    }

    private static void run(Context context, Starter starter, UnaryOperator<StartFailure> reworded) {
        try {
            var pidFile = PidFile.claim(context.paths(), context.name());
            var daemon = new CompletableFuture<Closeable>();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> end(context, daemon, pidFile), "end"));
            // Java would end, and with cmand the whole node; what reads its configuration again says so itself.
            Signals.on("HUP", () -> LOG.info("SIGHUP ignored; run ccs_tool update to activate a new cluster.conf"));
            daemon.complete(start(context, starter, pidFile));
            LOG.info("{} {} started, pid {}", context.name(), Version.NUMBER, ProcessHandle.current().pid());
            // Who waited for this may read next why it came to be so.
            Logs.flush();
            report("ready");
            SystemLog.notifyReady();
            // All others are virtual threads, or may be: this one keeps the process alive until it is told to end.
            watchHeapForever();
        } catch (InterruptedException never) {
            Thread.currentThread().interrupt();
        } catch (StartFailure cause) {
            var failure = reworded.apply(cause);
            failure.getMessage().lines().forEach(LOG::error);
            SystemLog.notifyFailure(context.name() + ": " + failure.getMessage());
            // Without a launcher that listens the person at the terminal must see it.
            if (!report(failure.getMessage().lines()
                    .map(line -> "error " + failure.status().number() + " " + line)
                    .collect(Collectors.joining("\n"))) && !Logs.onStandardError()) {
                failure.getMessage().lines().forEach(line -> System.err.println(context.name() + ": " + line));
            }
            exit(failure.status().number());
        }
    }

    /** The launcher sets the growth, together with the JVM's options that make a collection return memory. */
    private static void watchHeapForever() throws InterruptedException {
        var growing = Optional.ofNullable(System.getProperty("quorate.heap.growth"))
                .map(growth -> new HeapSizing(HeapSizing.ABOVE_IDLE_BYTES, Double.parseDouble(growth)));
        var resting = new IdleCollector();
        while (true) {
            Thread.sleep(HEAP_CHECK_INTERVAL);
            growing.ifPresent(HeapSizing::check);
            resting.check();
        }
    }

    private static Closeable start(Context context, Starter starter, PidFile pidFile) throws StartFailure {
        try {
            return starter.start(context);
        } catch (StartFailure failure) {
            release(context, pidFile);
            throw failure;
        } catch (RuntimeException | Error wrong) {
            LOG.error("starting", wrong);
            release(context, pidFile);
            throw new StartFailure(ExitStatus.FAILED, "cannot start (see the log for details): " + wrong);
        }
    }

    /** Who is told to end before it is ready ends once it is: what ran here before, and is to stop, is in its hands. */
    private static void end(Context context, CompletableFuture<Closeable> daemon, PidFile pidFile) {
        ENDING.countDown();
        int status = END.get().number();
        try {
            daemon.completeOnTimeout(() -> { }, LONGEST_START_SECONDS, TimeUnit.SECONDS).join().close();
        } catch (IOException failed) {
            LOG.error("ending: {}", failed.getMessage());
            status = ExitStatus.FAILED.number();
        } catch (RuntimeException wrong) {
            LOG.error("ending: {}", wrong.getMessage(), wrong);
            status = ExitStatus.FAILED.number();
        }
        release(context, pidFile);
        LOG.info("{} ended", context.name());
        // Not the 143 of a killed process: it ended as it was told to.
        exit(status);
    }

    /** The key socket serves until the process ends, so only its file is removed. */
    private static void release(Context context, PidFile pidFile) {
        try {
            Files.deleteIfExists(KeySocket.path(context.paths(), context.name()));
        } catch (IOException failed) {
            LOG.warn("cannot remove {}", failed.getMessage());
        }
        pidFile.release();
    }

    /** Whether the launcher or systemd has started this process, and not a person with {@code -f}. */
    static boolean isSupervised() {
        return System.getProperty("quorate.ready") != null || System.getenv("NOTIFY_SOCKET") != null;
    }

    /** Says why the start takes long, in the log and to whoever started the daemon. */
    static void reportWait(String line) {
        LOG.warn("{}", line);
        report(line);
    }

    /** Waits for the order to end, and says whether it came. */
    static boolean endsWithin(Duration time) {
        try {
            return ENDING.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException ending) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    static void stop(ExitStatus status, String why) {
        LOG.info("stopping: {}", why);
        END.compareAndSet(ExitStatus.OK, status);
        // A thread of its own: exit waits for the shutdown hook, which may wait for whoever called us.
        Thread.ofPlatform().name("stop").daemon().start(() -> System.exit(status.number()));
    }

    static void halt(ExitStatus status, String why) {
        LOG.error("aborting: {}", why);
        exit(status.number());
    }

    /** Ends the process, its last lines logged. */
    public static void exit(int status) {
        Logs.flush();
        Runtime.getRuntime().halt(status);
    }

    private static boolean report(String line) {
        var file = Optional.ofNullable(System.getProperty("quorate.ready"));
        if (file.isEmpty()) {
            return false;
        }
        try {
            Files.write(Path.of(file.get()), (line + "\n").getBytes(StandardCharsets.UTF_8), StandardOpenOption.WRITE);
            return true;
        } catch (IOException gone) {
            LOG.debug("cannot report '{}' to the launcher: {}", line, gone.getMessage());
            return false;
        }
    }
}

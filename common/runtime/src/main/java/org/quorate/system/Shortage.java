package org.quorate.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * The node lacks processes, descriptors, memory or disk space, so a program could not do its work. That says nothing
 * about what the program was to check or change, and the call is {@linkplain #outlast tried again}.
 */
public final class Shortage extends IOException {
    private static final long serialVersionUID = 1;
    /** Java has no errno, only its text. The launcher sets the locale. */
    private static final List<String> ERRORS = List.of("Resource temporarily unavailable", "Cannot allocate memory",
            "Too many open files", "No space left on device", "Disk quota exceeded");
    private static final Duration PAUSE = Duration.ofMillis(500);
    /** Enough for a shell with a pipeline, and for the threads that serve it. */
    private static final int SPARE_PROCESSES = 6;

    /** Something that starts a program, and has left none running if it throws. */
    @FunctionalInterface
    public interface Attempt<T> {
        T run() throws IOException, InterruptedException;
    }

    private Shortage() {
        this(null);
    }

    /** Java reports a thread that the kernel refuses as a lack of memory. */
    public Shortage(OutOfMemoryError refused) {
        super("no process or thread can be started", refused);
    }

    /**
     * Repeats an attempt while it fails for a shortage. Any other failure is thrown at once.
     *
     * @param what  the call, for the log
     * @param limit after which the last failure is thrown; zero is never
     */
    public static <T> T outlast(String what, Duration limit, Attempt<T> attempt)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        for (boolean first = true;; first = false) {
            try {
                if (!first) {
                    requireSpareProcesses();
                }
                return attempt.run();
            } catch (IOException failed) {
                if (!explains(failed) || !limit.isZero() && System.nanoTime() - began >= limit.toNanos()) {
                    throw failed;
                }
                if (first) {
                    // Not a constant: commands would set up logging for each program that they run.
                    LoggerFactory.getLogger(Shortage.class).warn("{} cannot run yet: {}; trying again{}", what,
                            failed.getMessage(), limit.isZero() ? "" : " for " + limit.toSeconds() + " s");
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Whether a shortage is the cause of a failure. */
    public static boolean explains(IOException failure) {
        return failure instanceof Shortage || ERRORS.stream().anyMatch(String.valueOf(failure.getMessage())::contains);
    }

    /** Throws unless a few processes could be started now. Threads count against the same limits, and cost less. */
    public static void requireSpareProcesses() throws Shortage {
        if (!SpareThreads.inJava(SPARE_PROCESSES)) {
            throw new Shortage();
        }
    }

    /** The same at a third of the cost, for a daemon that calls the C library anyway. Linking that takes time. */
    public static void requireSpareProcessesCheaply() throws Shortage {
        if (!(SpareThreads.isInC() ? SpareThreads.inC(SPARE_PROCESSES) : SpareThreads.inJava(SPARE_PROCESSES))) {
            throw new Shortage();
        }
    }
}

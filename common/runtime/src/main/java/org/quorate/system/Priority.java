package org.quorate.system;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets this process run before others, however busy the machine is: who answers late is taken for dead. All threads get
 * it, those of the JVM too, as one that collects garbage holds up all others; threads that come later inherit it.
 *
 * <p>Real-time priority, as a nice value counts only among the processes of one session or service.
 */
@SuppressWarnings("restricted")
public final class Priority {
    private static final Logger LOG = LoggerFactory.getLogger(Priority.class);
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final Linker LINKER = Linker.nativeLinker();
    private static final int SCHED_RR = 2;
    private static final int PRIO_PROCESS = 0;
    private static final int LEAST_NICE = -20;

    private Priority() {}

    /** Raises it; where that is not allowed the log says so. */
    public static void raise() {
        try (var names = Files.list(THREADS)) {
            var threads = names.map(thread -> Integer.parseInt(thread.getFileName().toString())).toList();
            if (realTime(threads)) {
                LOG.info("running with real-time priority");
            } else if (nice(threads)) {
                LOG.info("running with nice {}: real-time priority is not allowed here", LEAST_NICE);
            } else {
                LOG.warn("not permitted to raise the priority, so this node may seem dead under load; grant"
                        + " CAP_SYS_NICE or increase the token timeout");
            }
        } catch (IOException | RuntimeException unknown) {
            LOG.warn("running with ordinary priority: {}", unknown.toString());
        }
    }

    private static boolean realTime(List<Integer> threads) {
        var call = function("sched_setscheduler", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
                ValueLayout.JAVA_INT, ValueLayout.ADDRESS));
        try (var arena = Arena.ofConfined()) {
            var least = arena.allocateFrom(ValueLayout.JAVA_INT, 1);
            return all(threads, thread -> (int) call.invokeExact(thread, SCHED_RR, least));
        }
    }

    private static boolean nice(List<Integer> threads) {
        var call = function("setpriority", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT,
                ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
        return all(threads, thread -> (int) call.invokeExact(PRIO_PROCESS, thread, LEAST_NICE));
    }

    /** A system call about one thread; 0 when it was done. */
    @FunctionalInterface
    private interface Call {
        int about(int thread) throws Throwable;
    }

    /** Whether it is allowed: a thread may have ended meanwhile, so the first alone decides. */
    private static boolean all(List<Integer> threads, Call call) {
        try {
            boolean allowed = call.about(threads.getFirst()) == 0;
            if (allowed) {
                for (int thread : threads) {
                    call.about(thread);
                }
            }
            return allowed;
        } catch (Throwable failed) {
            throw new IllegalStateException("cannot set the priority", failed);
        }
    }

    private static MethodHandle function(String name, FunctionDescriptor descriptor) {
        return LINKER.downcallHandle(LINKER.defaultLookup().find(name).orElseThrow(), descriptor);
    }
}

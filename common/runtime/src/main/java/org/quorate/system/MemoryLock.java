package org.quorate.system;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this process in memory, with mlockall(2): a daemon that waits for its pages answers late and is taken for dead.
 * A page is locked when it is first used, because the JVM reserves far more than it uses. Children inherit nothing.
 */
public final class MemoryLock {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryLock.class);
    /** {@code MCL_CURRENT | MCL_FUTURE | MCL_ONFAULT}. */
    private static final int ALL_PAGES_ON_FIRST_USE = System.getProperty("os.arch").startsWith("ppc") ? 0xe000 : 0x7;
    private static final int RLIMIT_MEMLOCK = 8;
    private static final long UNLIMITED = -1;
    private static final Duration START = Duration.ofSeconds(10);

    private MemoryLock() {}

    /** Locks all present and future pages. Where that is not allowed, it locks nothing and logs a warning. */
    public static void acquire() {
        try {
            if (lockUnlessLimited()) {
                LOG.info("locked in memory");
                Thread.ofVirtual().name("memory-trim").start(MemoryLock::trimAfterStart);
            } else {
                LOG.warn("not permitted to lock memory, so this node may seem dead when it is short of memory; grant"
                        + " CAP_IPC_LOCK");
            }
        } catch (RuntimeException failed) {
            LOG.warn("cannot lock memory: {}", failed.toString());
        }
    }

    /** The C library cannot return locked pages, and the start leaves megabytes of free ones. */
    private static void trimAfterStart() {
        try {
            Thread.sleep(START);
            CLibrary.call("munlockall");
            CLibrary.call("malloc_trim", 0);
            if (!lockUnlessLimited()) {
                LOG.warn("cannot lock memory again; restart the daemon");
            }
        } catch (InterruptedException | RuntimeException failed) {
            LOG.warn("cannot return unused memory: {}", failed.toString());
        }
    }

    /**
     * Under a finite limit, the call may succeed and a later allocation fail, which ends the JVM. So the limit is 0
     * during the call: then it succeeds only for a process that the kernel exempts from the limit.
     */
    private static boolean lockUnlessLimited() {
        try (var arena = Arena.ofConfined()) {
            MemorySegment limits = arena.allocate(JAVA_LONG, 2);
            if (CLibrary.call("getrlimit", RLIMIT_MEMLOCK, limits.address()) != 0) {
                return false;
            }
            long soft = limits.getAtIndex(JAVA_LONG, 0);
            MemorySegment during = arena.allocateFrom(JAVA_LONG, soft == UNLIMITED ? UNLIMITED : 0,
                    limits.getAtIndex(JAVA_LONG, 1));
            boolean locked = CLibrary.call("setrlimit", RLIMIT_MEMLOCK, during.address()) == 0
                    && CLibrary.call("mlockall", ALL_PAGES_ON_FIRST_USE) == 0;
            CLibrary.call("setrlimit", RLIMIT_MEMLOCK, limits.address());
            return locked;
        }
    }
}

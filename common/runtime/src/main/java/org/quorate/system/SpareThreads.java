package org.quorate.system;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.system.CLibrary.call;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.util.concurrent.CompletableFuture;

/** Tests of whether some more threads can exist at once. */
final class SpareThreads {
    private static final long STACK_BYTES = 128 * 1024;
    /** More than sem_t and pthread_attr_t need. */
    private static final long STRUCT_BYTES = 128;

    private SpareThreads() {}

    /** Whether the C library has threads. Before glibc 2.34, they are in a library of their own. */
    static boolean isInC() {
        return CLibrary.has("pthread_create") && CLibrary.has("sem_wait");
    }

    /** Each thread only waits for a semaphore. */
    static boolean inC(int count) {
        try (var arena = Arena.ofConfined()) {
            long semaphore = arena.allocate(STRUCT_BYTES, Long.BYTES).address();
            long attributes = arena.allocate(STRUCT_BYTES, Long.BYTES).address();
            long routine = Linker.nativeLinker().defaultLookup().findOrThrow("sem_wait").address();
            var threads = arena.allocate(JAVA_LONG, count);
            call("sem_init", semaphore, 0, 0);
            call("pthread_attr_init", attributes);
            call("pthread_attr_setstacksize", attributes, STACK_BYTES);
            int started = 0;
            while (started < count && call("pthread_create", threads.address() + (long) started * Long.BYTES,
                    attributes, routine, semaphore) == 0) {
                started++;
            }
            for (int i = 0; i < started; i++) {
                call("sem_post", semaphore);
            }
            for (int i = 0; i < started; i++) {
                call("pthread_join", threads.getAtIndex(JAVA_LONG, i), 0);
            }
            call("pthread_attr_destroy", attributes);
            return started == count;
        }
    }

    static boolean inJava(int count) {
        var enough = new CompletableFuture<Void>();
        try {
            for (int started = 0; started < count; started++) {
                Thread.ofPlatform().daemon().name("spare").stackSize(STACK_BYTES).start(enough::join);
            }
            return true;
        } catch (OutOfMemoryError refused) {
            return false;
        } finally {
            enough.complete(null);
        }
    }
}

package org.quorate.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Calls of the C library that return a negative number and set errno when they fail. For 64-bit Linux. */
@SuppressWarnings("restricted")
public final class SystemCalls {
    /** The linker's option that gives a function its first argument: the place where errno is stored. */
    public static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");

    private static final int O_CLOEXEC = 02000000;
    private static final int EINTR = 4;
    private static final long ERRNO_OFFSET =
            Linker.Option.captureStateLayout().byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle OPEN =
            link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle CLOSE = link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), ERRNO);
    private static final MethodHandle STRERROR = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    private SystemCalls() {}

    /** A system call failed; the message is that of strerror(3). */
    public static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        private final int errno;

        private Failure(int errno) {
            super(textOf(errno));
            this.errno = errno;
        }

        public int errno() {
            return errno;
        }
    }

    /** A function of the C library with its arguments bound, except for the place where errno is stored. */
    @FunctionalInterface
    public interface Call {
        long run(MemorySegment state) throws Throwable;
    }

    /** Opens an existing file, and returns a descriptor that no child process inherits. */
    public static int open(Path path, int flags) throws Failure {
        try (var arena = Arena.ofConfined()) {
            var name = arena.allocateFrom(path.toString());
            return (int) call(state -> (int) OPEN.invokeExact(state, name, flags | O_CLOEXEC));
        }
    }

    /** Linux releases the descriptor even if this fails, so it is not repeated and no failure is reported. */
    public static void close(int descriptor) {
        try (var arena = Arena.ofConfined()) {
            var place = arena.allocate(Linker.Option.captureStateLayout());
            long _ = invoke(state -> (int) CLOSE.invokeExact(state, descriptor), place);
        }
    }

    /** Makes a call, again if a signal interrupts it, and returns its result. */
    public static long call(Call call) throws Failure {
        try (var arena = Arena.ofConfined()) {
            var state = arena.allocate(Linker.Option.captureStateLayout());
            while (true) {
                long result = invoke(call, state);
                if (result >= 0) {
                    return result;
                }
                int errno = state.get(JAVA_INT, ERRNO_OFFSET);
                if (errno != EINTR) {
                    throw new Failure(errno);
                }
            }
        }
    }

    private static long invoke(Call call, MemorySegment state) {
        try {
            return call.run(state);
        } catch (Throwable mismatch) {
            throw new IllegalStateException("cannot call the C library", mismatch);
        }
    }

    private static String textOf(int errno) {
        try {
            var text = (MemorySegment) STRERROR.invokeExact(errno);
            return text.reinterpret(Long.MAX_VALUE).getString(0);
        } catch (Throwable mismatch) {
            throw new IllegalStateException("cannot call the C library", mismatch);
        }
    }

    /** A function of the C library. */
    public static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}

package org.quorate.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls functions of the C library by name, on 64-bit Linux. A function must return an int, take at most six integers
 * or pointers, and not be variadic. For errno, see {@link SystemCalls}.
 *
 * <p>One handle serves them all, because Java generates classes for each further signature, which takes memory and
 * several milliseconds. Every ABI lets such a function ignore surplus arguments.
 */
@SuppressWarnings("restricted")
public final class CLibrary {
    private static final int ARGUMENTS = 6;
    private static final MethodHandle CALL = Linker.nativeLinker().downcallHandle(
            FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG));
    private static final Map<String, Optional<MemorySegment>> FUNCTIONS = new ConcurrentHashMap<>();

    private CLibrary() {}

    /** Whether this version of the library has a function. */
    public static boolean has(String function) {
        return find(function).isPresent();
    }

    /** Calls a function that the library has. */
    public static int call(String function, long... arguments) {
        long[] all = Arrays.copyOf(arguments, ARGUMENTS);
        try {
            return (int) CALL.invokeExact(find(function).orElseThrow(), all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable mismatch) {
            throw new IllegalStateException("cannot call " + function, mismatch);
        }
    }

    private static Optional<MemorySegment> find(String function) {
        return FUNCTIONS.computeIfAbsent(function, Linker.nativeLinker().defaultLookup()::find);
    }
}

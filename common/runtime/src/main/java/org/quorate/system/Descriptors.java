package org.quorate.system;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static org.quorate.system.CLibrary.call;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.IntStream;

/** The C library's calls for process, event and netlink descriptors, on 64-bit Linux. All are closed on exec. */
@SuppressWarnings("restricted")
public final class Descriptors {
    /** The same on every architecture that has a JDK. glibc has a function for it only since 2.36. */
    private static final long SYS_PIDFD_OPEN = 434;
    private static final int EFD_CLOEXEC = 02000000;
    private static final int EFD_NONBLOCK = 04000;
    private static final int AF_NETLINK = 16;
    private static final int SOCK_RAW = 3;
    private static final int SOCK_CLOEXEC = 02000000;
    /** struct sockaddr_nl: the family first, and the groups last. */
    private static final int SOCKADDR_BYTES = 12;
    private static final short POLLIN = 1;
    /** struct pollfd: int fd, short events, short revents. */
    private static final long POLLFD_BYTES = 8;
    private static final long EVENTS_OFFSET = 4;
    private static final long REVENTS_OFFSET = 6;

    /** Variadic, so it needs its own handle. Linking it with SystemCalls would link three more signatures. */
    private static final MethodHandle SYSCALL = Linker.nativeLinker().downcallHandle(
            Linker.nativeLinker().defaultLookup().findOrThrow("syscall"),
            FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG), Linker.Option.firstVariadicArg(1));

    private Descriptors() {}

    /** A descriptor that is readable once the process has exited, whoever gets its pid next; negative on failure. */
    public static int ofProcess(long pid) {
        try {
            return (int) (long) SYSCALL.invokeExact(SYS_PIDFD_OPEN, pid, 0L);
        } catch (Throwable mismatch) {
            throw new IllegalStateException("cannot call pidfd_open", mismatch);
        }
    }

    /** A descriptor that is readable from {@link #raise} until {@link #lower}; negative on failure. */
    public static int ofEvent() {
        return call("eventfd", 0, EFD_CLOEXEC | EFD_NONBLOCK);
    }

    /** A netlink(7) socket that hears these groups of a protocol; negative on failure. */
    public static int ofNetlink(int protocol, int groups) {
        int socket = call("socket", AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, protocol);
        try (var arena = Arena.ofConfined()) {
            var address = arena.allocate(SOCKADDR_BYTES, Integer.BYTES);
            address.set(JAVA_SHORT, 0, (short) AF_NETLINK);
            address.set(JAVA_INT, SOCKADDR_BYTES - Integer.BYTES, groups);
            if (socket >= 0 && call("bind", socket, address.address(), SOCKADDR_BYTES) != 0) {
                close(socket);
                return -1;
            }
            return socket;
        }
    }

    public static void raise(int event) {
        call("eventfd_write", event, 1);
    }

    public static void lower(int event) {
        try (var arena = Arena.ofConfined()) {
            call("eventfd_read", event, arena.allocate(JAVA_LONG).address());
        }
    }

    public static boolean isReadable(int descriptor) {
        return !poll(List.of(descriptor), 0).isEmpty();
    }

    /** Waits until some are readable, and returns those; none if a signal ended the wait. */
    public static List<Integer> awaitReadable(List<Integer> descriptors) {
        return poll(descriptors, -1);
    }

    private static List<Integer> poll(List<Integer> descriptors, int timeoutMillis) {
        try (var arena = Arena.ofConfined()) {
            var table = arena.allocate(POLLFD_BYTES * descriptors.size(), POLLFD_BYTES);
            for (int i = 0; i < descriptors.size(); i++) {
                table.set(JAVA_INT, i * POLLFD_BYTES, descriptors.get(i));
                table.set(JAVA_SHORT, i * POLLFD_BYTES + EVENTS_OFFSET, POLLIN);
            }
            call("poll", table.address(), descriptors.size(), timeoutMillis);
            return IntStream.range(0, descriptors.size())
                    .filter(i -> table.get(JAVA_SHORT, i * POLLFD_BYTES + REVENTS_OFFSET) != 0)
                    .mapToObj(descriptors::get).toList();
        }
    }

    public static void close(int descriptor) {
        call("close", descriptor);
    }

    /** How many descriptors this process may have open. */
    public static int limit() {
        return call("getdtablesize");
    }
}

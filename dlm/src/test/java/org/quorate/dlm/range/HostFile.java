package org.quorate.dlm.range;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.system.SystemCalls;

/** An open file description on this machine. Each is an owner of its own for the F_OFD_ commands of fcntl(2). */
final class HostFile implements AutoCloseable {
    private static final int O_RDWR = 2;
    private static final int F_OFD_GETLK = 36;
    private static final int F_OFD_SETLK = 37;
    private static final short F_RDLCK = 0;
    private static final short F_WRLCK = 1;
    private static final short F_UNLCK = 2;
    private static final MethodHandle FCNTL = SystemCalls.link("fcntl",
            FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS), SystemCalls.ERRNO,
            Linker.Option.firstVariadicArg(2));

    private final int descriptor;

    record Lock(long start, long end, boolean exclusive) {
        static Lock of(RangeRequest request) {
            return new Lock(request.start(), request.end(), request.exclusive());
        }

        boolean conflictsWith(Lock other) {
            return start <= other.end && other.start <= end && (exclusive || other.exclusive);
        }
    }

    HostFile(Path file) throws IOException {
        descriptor = SystemCalls.open(file, O_RDWR);
    }

    /** Returns 0 or a negative errno. */
    int lock(Lock lock) {
        try {
            fcntl(F_OFD_SETLK, lock.exclusive() ? F_WRLCK : F_RDLCK, lock);
            return 0;
        } catch (SystemCalls.Failure refused) {
            return -refused.errno();
        }
    }

    void unlock(Lock range) throws IOException {
        fcntl(F_OFD_SETLK, F_UNLCK, range);
    }

    Optional<Lock> conflictWith(Lock lock) throws IOException {
        return fcntl(F_OFD_GETLK, lock.exclusive() ? F_WRLCK : F_RDLCK, lock);
    }

    /** The locks of this owner, from lines such as "lock: 1: OFDLCK ADVISORY WRITE -1 fe:00:12 5 EOF". */
    List<Lock> locks() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/fdinfo/" + descriptor)).stream()
                .filter(line -> line.startsWith("lock:")).map(line -> line.split("\\s+"))
                .map(words -> new Lock(Long.parseLong(words[7]),
                        words[8].equals("EOF") ? Long.MAX_VALUE : Long.parseLong(words[8]), words[4].equals("WRITE")))
                .toList();
    }

    @Override
    public void close() {
        SystemCalls.close(descriptor);
    }

    private Optional<Lock> fcntl(int command, short type, Lock range) throws SystemCalls.Failure {
        try (var arena = Arena.ofConfined()) {
            var flock = arena.allocate(32, 8);
            flock.set(JAVA_SHORT, 0, type);
            flock.set(JAVA_LONG, 8, range.start());
            flock.set(JAVA_LONG, 16, range.end() == Long.MAX_VALUE ? 0 : range.end() - range.start() + 1);
            SystemCalls.call(state -> (int) FCNTL.invokeExact(state, descriptor, command, flock));
            short found = flock.get(JAVA_SHORT, 0);
            long start = flock.get(JAVA_LONG, 8);
            long length = flock.get(JAVA_LONG, 16);
            return found == F_UNLCK ? Optional.empty()
                    : Optional.of(new Lock(start, length == 0 ? Long.MAX_VALUE : start + length - 1, found == F_WRLCK));
        }
    }
}

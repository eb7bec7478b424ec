package org.quorate.qdisk.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A file opened with open(2), for direct I/O. Java's own option aligns all I/O to the block size of the file system
 * that holds the device node. For /dev that is the page size, so with 16 or 64 KiB pages a node could not write just
 * its own 4096 bytes. For one thread, on 64-bit Linux.
 */
@SuppressWarnings("restricted")
final class DirectFile implements Closeable {
    private static final int O_RDWR = 02;
    private static final int O_EXCL = 0200;
    private static final int O_DSYNC = 010000;
    private static final int O_CLOEXEC = 02000000;
    private static final int SEEK_END = 2;
    private static final int EINTR = 4;

    private static final Linker.Option ERRNO = Linker.Option.captureCallState("errno");
    private static final long ERRNO_OFFSET =
            Linker.Option.captureStateLayout().byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final FunctionDescriptor TRANSFER =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle OPEN =
            link("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), ERRNO, Linker.Option.firstVariadicArg(2));
    private static final MethodHandle PREAD = link("pread", TRANSFER, ERRNO);
    private static final MethodHandle PWRITE = link("pwrite", TRANSFER, ERRNO);
    private static final MethodHandle LSEEK =
            link("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT), ERRNO);
    private static final MethodHandle CLOSE = link("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT), ERRNO);
    private static final MethodHandle STRERROR = link("strerror", FunctionDescriptor.of(ADDRESS, JAVA_INT));

    /** -1 once closed, so that a late call cannot reach another file with the same number. */
    private int descriptor;

    /** A system call failed; the message is that of strerror(3). */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        private final int errno;

        private Failure(int errno) {
            super(textOf(errno));
            this.errno = errno;
        }

        int errno() {
            return errno;
        }
    }

    /** A function of the C library with its arguments bound, except for the place where errno is stored. */
    @FunctionalInterface
    private interface SystemCall {
        long run(MemorySegment state) throws Throwable;
    }

    private DirectFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Opens it past the page cache. A write returns once it is on the storage. */
    static DirectFile open(Path path, boolean writable) throws IOException {
        return open(path, directFlag(System.getProperty("os.arch")) | (writable ? O_RDWR | O_DSYNC : 0));
    }

    /** Opens a block device for reading, which fails if the kernel holds it. */
    static DirectFile openExclusively(Path device) throws IOException {
        return open(device, O_EXCL);
    }

    private static DirectFile open(Path path, int flags) throws IOException {
        try (var arena = Arena.ofConfined()) {
            var name = arena.allocateFrom(path.toString());
            return new DirectFile((int) call(state -> (int) OPEN.invokeExact(state, name, flags | O_CLOEXEC)));
        }
    }

    /** O_DIRECT of the kernel's asm/fcntl.h. A wrong number would be another flag, and reads would be cached. */
    static int directFlag(String architecture) throws IOException {
        return switch (architecture) {
            case "amd64", "s390x", "riscv64", "loongarch64" -> 040000;
            case "aarch64" -> 0200000;
            case "ppc64le", "ppc64" -> 0400000;
            default -> throw new IOException("direct I/O is not supported on " + architecture);
        };
    }

    long size() throws IOException {
        return call(state -> (long) LSEEK.invokeExact(state, descriptor, 0L, SEEK_END));
    }

    /** Reads into the remaining bytes of a direct buffer, without moving its position; returns how many were read. */
    int read(ByteBuffer into, long offset) throws IOException {
        return transfer(PREAD, into, offset);
    }

    /** The reverse of {@link #read}. */
    int write(ByteBuffer from, long offset) throws IOException {
        return transfer(PWRITE, from, offset);
    }

    private int transfer(MethodHandle function, ByteBuffer buffer, long offset) throws IOException {
        var bytes = MemorySegment.ofBuffer(buffer);
        return (int) call(state -> (long) function.invokeExact(state, descriptor, bytes, bytes.byteSize(), offset));
    }

    @Override
    public void close() throws IOException {
        int closing = descriptor;
        descriptor = -1;
        if (closing >= 0) {
            // Linux releases the descriptor even if close fails, so it must not be repeated. Writes are synchronous.
            call(state -> Math.max(0, (int) CLOSE.invokeExact(state, closing)));
        }
    }

    private static long call(SystemCall call) throws Failure {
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

    private static long invoke(SystemCall call, MemorySegment state) {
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

    private static MethodHandle link(String name, FunctionDescriptor type, Linker.Option... options) {
        var linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), type, options);
    }
}

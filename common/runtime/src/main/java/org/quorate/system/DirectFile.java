package org.quorate.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.quorate.system.SystemCalls.ERRNO;
import static org.quorate.system.SystemCalls.call;
import static org.quorate.system.SystemCalls.link;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * A file opened with open(2), for direct I/O. Java's own option aligns all I/O to the block size of the file system
 * that holds the device node. For /dev that is the page size, so with 16 or 64 KiB pages a node could not write just
 * its own 4096 bytes. For one thread, on 64-bit Linux.
 */
public final class DirectFile implements Closeable {
    private static final int O_RDWR = 02;
    private static final int O_EXCL = 0200;
    private static final int O_DSYNC = 010000;
    private static final int SEEK_END = 2;

    private static final FunctionDescriptor TRANSFER =
            FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_LONG);
    private static final MethodHandle PREAD = link("pread", TRANSFER, ERRNO);
    private static final MethodHandle PWRITE = link("pwrite", TRANSFER, ERRNO);
    private static final MethodHandle LSEEK =
            link("lseek", FunctionDescriptor.of(JAVA_LONG, JAVA_INT, JAVA_LONG, JAVA_INT), ERRNO);

    /** -1 once closed, so that a late call cannot reach another file with the same number. */
    private int descriptor;

    private DirectFile(int descriptor) {
        this.descriptor = descriptor;
    }

    /** Opens it past the page cache. A write returns once it is on the storage. */
    public static DirectFile open(Path path, boolean writable) throws IOException {
        return open(path, directFlag(System.getProperty("os.arch")) | (writable ? O_RDWR | O_DSYNC : 0));
    }

    /** Opens a block device for reading, which fails if the kernel holds it. */
    public static DirectFile openExclusively(Path device) throws IOException {
        return open(device, O_EXCL);
    }

    private static DirectFile open(Path path, int flags) throws IOException {
        return new DirectFile(SystemCalls.open(path, flags));
    }

    /** O_DIRECT of the kernel's asm/fcntl.h. A wrong number would be another flag, and reads would be cached. */
    public static int directFlag(String architecture) throws IOException {
        return switch (architecture) {
            case "amd64", "s390x", "riscv64", "loongarch64" -> 040000;
            case "aarch64" -> 0200000;
            case "ppc64le", "ppc64" -> 0400000;
            default -> throw new IOException("direct I/O is not supported on " + architecture);
        };
    }

    /** In bytes. */
    public long size() throws IOException {
        return call(state -> (long) LSEEK.invokeExact(state, descriptor, 0L, SEEK_END));
    }

    /** Reads into the remaining bytes of a direct buffer, without moving its position; returns how many were read. */
    public int read(ByteBuffer into, long offset) throws IOException {
        return transfer(PREAD, into, offset);
    }

    /** The reverse of {@link #read}. */
    public int write(ByteBuffer from, long offset) throws IOException {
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
            // Writes are synchronous, so closing has nothing to report.
            SystemCalls.close(closing);
        }
    }
}

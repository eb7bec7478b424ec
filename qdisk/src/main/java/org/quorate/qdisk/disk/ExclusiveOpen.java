package org.quorate.qdisk.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/**
 * The kernel's test for a block device in use: open(2) with O_EXCL, which Java does not offer. Unlike the mount table
 * it also knows of partitions, swap, LVM, RAID and other mount namespaces.
 */
@SuppressWarnings("restricted")
public final class ExclusiveOpen {
    private static final int O_EXCL = 0200;

    private ExclusiveOpen() {}

    /** Whether the kernel holds a device that this process can otherwise open; never true of a file. */
    public static boolean isBusy(Path device) throws IOException {
        if (!BlockDevice.isBlockDevice(device)) {
            return false;
        }
        var linker = Linker.nativeLinker();
        var open = linker.downcallHandle(linker.defaultLookup().findOrThrow("open"),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
                Linker.Option.firstVariadicArg(2));
        var close = linker.downcallHandle(linker.defaultLookup().findOrThrow("close"),
                FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT));
        try (var arena = Arena.ofConfined()) {
            int descriptor = (int) open.invokeExact(arena.allocateFrom(device.toString()), O_EXCL);
            if (descriptor >= 0) {
                close.invokeExact(descriptor);
            }
            return descriptor < 0;
        } catch (Throwable failed) {
            throw new IOException("cannot tell whether " + device + " is in use: " + failed, failed);
        }
    }
}

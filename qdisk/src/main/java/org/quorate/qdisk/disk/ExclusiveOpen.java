package org.quorate.qdisk.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.quorate.system.DirectFile;
import org.quorate.system.SystemCalls;

/**
 * The kernel's test for a block device in use: open(2) with O_EXCL, which Java does not offer. Unlike the mount table
 * it also knows of partitions, swap, LVM, RAID and other mount namespaces.
 */
public final class ExclusiveOpen {
    private ExclusiveOpen() {}

    /** Whether the kernel holds a device that this process can otherwise open; never true of a file. */
    public static boolean isBusy(Path device) throws IOException {
        if (!BlockDevice.isBlockDevice(device)) {
            return false;
        }
        try {
            DirectFile.openExclusively(device).close();
            return false;
        } catch (SystemCalls.Failure refused) {
            return true;
        }
    }
}

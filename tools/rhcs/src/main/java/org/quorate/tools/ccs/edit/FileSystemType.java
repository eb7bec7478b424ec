package org.quorate.tools.ccs.edit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.quorate.system.ChildProcess;

/** Detects the type of the file system on a device with blkid(8). */
final class FileSystemType {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private FileSystemType() {}

    /** Empty if this node cannot read the device, finds no file system on it, or has no blkid. */
    static Optional<String> on(String device) {
        if (!device.startsWith("/") || !Files.isReadable(Path.of(device))) {
            return Optional.empty();
        }
        try {
            var blkid = ChildProcess.start(new ProcessBuilder("/sbin/blkid", "-p", "-u", "filesystem", "-s", "TYPE",
                    "-o", "value", device).redirectError(ProcessBuilder.Redirect.DISCARD));
            try (var output = blkid.process().inputReader()) {
                return blkid.await(LIMIT).orElse(1) == 0 ? Optional.ofNullable(output.readLine()) : Optional.empty();
            }
        } catch (IOException missing) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}

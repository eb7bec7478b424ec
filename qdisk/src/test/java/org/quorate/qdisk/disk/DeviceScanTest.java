package org.quorate.qdisk.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.system.Paths;

class DeviceScanTest {
    @Test
    void aMissingLabelIsExplainedByDevicesThatCouldNotBeRead(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("sys/class/block/sda"));
        Files.createDirectories(root.resolve("sys/class/block/empty-drive"));
        // A regular file whose file system has no direct I/O.
        Files.createSymbolicLink(Files.createDirectory(root.resolve("dev")).resolve("sda"), Path.of("/proc/version"));
        assertThatThrownBy(() -> DeviceScan.of(new Paths(root)).only("q"))
                .hasMessageContaining("sda for direct I/O (Invalid argument)").hasMessageNotContaining("empty-drive");
    }

    @Test
    void repeatedScansReadAHungDeviceOnlyOnce(@TempDir Path root) throws IOException {
        Files.createDirectories(root.resolve("sys/class/block/sda"));
        Files.createDirectories(root.resolve("sys/class/block/sdb"));
        var hung = root.resolve("dev/sda");
        var reads = new CopyOnWriteArrayList<Path>();
        var answer = new CompletableFuture<Optional<DeviceScan.Found>>();
        var scanner = new DeviceScan.Scanner(new Paths(root), device -> {
            reads.add(device);
            return device.equals(hung) ? answer.join() : Optional.empty();
        }, Duration.ofSeconds(1));

        assertThat(scanner.scan().unanswered()).containsExactly(hung);
        assertThat(scanner.scan().unanswered()).containsExactly(hung);
        assertThat(reads).containsExactlyInAnyOrder(hung, root.resolve("dev/sdb"), root.resolve("dev/sdb"));

        answer.complete(Optional.empty());
        assertThat(scanner.scan().unanswered()).isEmpty();
    }
}

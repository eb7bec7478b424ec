package org.quorate.systemtest.qdisk;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.systemtest.kit.Host;
import org.quorate.systemtest.kit.Needs;

/** A block device on a file of the test. The kernel detaches it when its last user ends, even if the test is killed. */
record LoopDevice(Path path, FileChannel holder) implements AutoCloseable {
    static LoopDevice create(Host host, Path file, int sectorBytes) throws Exception {
        Needs.root();
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "needs loop devices");
        host.run("truncate", "-s", "10M", file.toString()).well();
        var path = Path.of(host.run("losetup", "--find", "--show", "--sector-size", Integer.toString(sectorBytes),
                file.toString()).well().out().strip());
        var device = new LoopDevice(path, FileChannel.open(path));
        host.run("losetup", "--detach", path.toString()).well();
        return device;
    }

    /** Shows it below a host's root, where the search for labels finds none of the machine's own devices. */
    void attachTo(Host host) throws IOException {
        for (var folder : List.of("dev", "sys/class/block")) {
            Files.createSymbolicLink(Files.createDirectories(host.root().resolve(folder)).resolve(path.getFileName()),
                    Path.of("/", folder).resolve(path.getFileName()));
        }
    }

    @Override
    public void close() throws IOException {
        holder.close();
    }
}

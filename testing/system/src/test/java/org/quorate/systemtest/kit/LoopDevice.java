package org.quorate.systemtest.kit;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.demo.site.Output;

/** A block device on a file of the test. The kernel detaches it when its last user ends, even if the test is killed. */
public record LoopDevice(Path path, FileChannel holder) implements AutoCloseable {
    private interface Commands {
        String run(String program, String... words) throws Exception;
    }

    /** Makes one of 10 MiB. */
    public static LoopDevice create(Path file) throws Exception {
        return create((program, words) -> Output.of(Duration.ofSeconds(30),
                Stream.concat(Stream.of(program), Stream.of(words)).toList()).text(), file, 512);
    }

    /** Makes one of 10 MiB on a file as this host sees it. */
    public static LoopDevice create(Host host, Path file, int sectorBytes) throws Exception {
        return create((program, words) -> host.run(program, words).well().out(), file, sectorBytes);
    }

    private static LoopDevice create(Commands commands, Path file, int sectorBytes) throws Exception {
        Needs.root();
        assumeTrue(Files.exists(Path.of("/dev/loop-control")), "needs loop devices");
        commands.run("truncate", "-s", "10M", file.toString());
        var path = Path.of(commands.run("losetup", "--find", "--show", "--sector-size", Integer.toString(sectorBytes),
                file.toString()).strip());
        var device = new LoopDevice(path, FileChannel.open(path));
        commands.run("losetup", "--detach", path.toString());
        return device;
    }

    /** Makes another device of its part behind an offset. That one has a cache of its own. */
    public LoopDevice from(long offsetBytes) throws IOException {
        var part = Path.of(Output.of(Duration.ofSeconds(30), List.of("losetup", "--find", "--show", "--offset",
                Long.toString(offsetBytes), path.toString())).text());
        var device = new LoopDevice(part, FileChannel.open(part));
        Output.of(Duration.ofSeconds(30), List.of("losetup", "--detach", part.toString())).text();
        return device;
    }

    /** Gives it a size such as {@code 1G}. Its file must be one of this machine. */
    public void resize(String size) {
        Output.of(Duration.ofSeconds(30), List.of("sh", "-ec",
                "truncate -s $1 \"$(losetup -nO BACK-FILE $0)\"; losetup -c $0", path.toString(), size)).text();
    }

    /** Shows it below a host's root, where the search for labels finds none of the machine's own devices. */
    public void attachTo(Host host) throws IOException {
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

package org.quorate.systemtest.ordinary;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.demo.site.Blade;

/** A node's files and processes, read from outside: cheap, and without the suite. A node that is off has none. */
final class NodeFiles {
    private NodeFiles() {}

    /** A process of one boot of a node, by its folder in {@code /proc}. */
    record NodeProcess(Path folder) {
        boolean lives() {
            return read(folder.resolve("stat")).filter(stat -> !stat.contains(") Z ")).isPresent();
        }

        boolean isStopped() {
            return read(folder.resolve("stat")).filter(stat -> stat.contains(") T ")).isPresent();
        }
    }

    static Optional<NodeProcess> daemon(Blade node, String name) {
        return process(node, "run/cluster/" + name + ".pid");
    }

    static Optional<NodeProcess> server(Blade node) {
        return process(node, "run/job.pid");
    }

    static boolean hasServiceAddress(Blade node) {
        return hasAddress(node, Layout.ADDRESS);
    }

    static boolean hasAddress(Blade node, String address) {
        return text(node, "proc/1/net/fib_trie").contains("-- " + address + "\n");
    }

    /** Where a block device of this machine is mounted. Its number counts, whatever name the mount has used. */
    static List<String> mountPoints(Blade node, Path device) {
        String number = read(Path.of("/sys/class/block").resolve(device.getFileName()).resolve("dev")).orElseThrow()
                .strip();
        return text(node, "proc/1/mountinfo").lines().map(line -> line.split(" ", 6))
                .filter(fields -> fields.length == 6 && fields[2].equals(number)).map(fields -> fields[4]).toList();
    }

    static boolean exists(Blade node, String file) {
        return node.root().filter(root -> Files.exists(root.resolve(file))).isPresent();
    }

    /** Empty if there is no such file. */
    static String text(Blade node, String file) {
        return node.root().flatMap(root -> read(root.resolve(file))).orElse("");
    }

    static Optional<NodeProcess> process(Blade node, String pidFile) {
        return node.root().flatMap(root -> read(root.resolve(pidFile)).map(String::strip).filter(pid -> !pid.isEmpty())
                .map(pid -> new NodeProcess(root.resolve("proc").resolve(pid)))).filter(NodeProcess::lives);
    }

    private static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}

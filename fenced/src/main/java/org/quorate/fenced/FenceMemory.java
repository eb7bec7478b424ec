package org.quorate.fenced;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.fenced.core.state.FenceEvent.Recalled;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files that fenced keeps across reboots.
 *
 * <p>{@code fenced.memory} holds one number: how often this node has fenced a peer that it had not heard.
 * {@code fenced.devices} has the line {@code format 1}, then a fingerprint and a node's name for each first fence
 * method that said "on" of a member. {@code fenced.times} has the line {@code format 1}, then the milliseconds, a
 * fingerprint and a node's name for each timed fencing, the oldest first. {@code fenced.unheard} has the line
 * {@code format 1}, then the name of each node that may have been running when an unfinished start of the cluster began
 * to fence it. A file that cannot be understood counts as empty.
 */
final class FenceMemory {
    private static final Logger LOG = LoggerFactory.getLogger(FenceMemory.class);
    private static final String FORMAT = "format 1";

    private final Path count;
    private final Path devices;
    private final Path times;
    private final Path unheard;
    /** The newest text for each file that has yet to be written. */
    private final Map<Path, String> unwritten = new ConcurrentHashMap<>();

    FenceMemory(Paths paths) {
        count = paths.stateFolder().resolve("fenced.memory");
        devices = paths.stateFolder().resolve("fenced.devices");
        times = paths.stateFolder().resolve("fenced.times");
        unheard = paths.stateFolder().resolve("fenced.unheard");
    }

    Recalled recall() {
        var number = String.join("", read(count)).strip();
        var confirmed = new TreeMap<NodeName, String>();
        entries(devices, "\\S+ \\S.*").map(line -> line.split(" ", 2))
                .forEach(words -> confirmed.put(new NodeName(words[1]), words[0]));
        var measured = entries(times, "[1-9][0-9]{0,8} \\S+ \\S.*").map(line -> line.split(" ", 3))
                .map(words -> new MethodTime(words[2], words[1], Long.parseLong(words[0]))).toList();
        return new Recalled(number.matches("[0-9]{1,6}") ? Integer.parseInt(number) : 0, confirmed, measured,
                entries(unheard, "\\S.*").map(NodeName::new).toList());
    }

    private static Stream<String> entries(Path file, String form) {
        var lines = read(file);
        return lines.indexOf(FORMAT) == 0 ? lines.stream().skip(1).filter(line -> line.matches(form)) : Stream.empty();
    }

    private static List<String> read(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException unreadable) {
            LOG.warn("{}: cannot read: {}; ignoring the file", file, unreadable.getMessage());
            return List.of();
        }
    }

    void keep(int cutUnheard) {
        write(count, cutUnheard + "\n");
    }

    void keep(SortedMap<NodeName, String> confirmed) {
        write(devices, confirmed.entrySet().stream().map(one -> one.getValue() + " " + one.getKey() + "\n")
                .collect(Collectors.joining("", FORMAT + "\n", "")));
    }

    void keep(List<MethodTime> measured) {
        write(times, measured.stream().map(one -> one.millis() + " " + one.method() + " " + one.node() + "\n")
                .collect(Collectors.joining("", FORMAT + "\n", "")));
    }

    void keepUnheard(List<NodeName> nodes) {
        write(unheard, nodes.stream().map(node -> node + "\n").collect(Collectors.joining("", FORMAT + "\n", "")));
    }

    /** On a thread of its own: a disk that hangs must not hold up fencing. */
    private void write(Path file, String text) {
        unwritten.put(file, text);
        Thread.ofVirtual().name("fence-memory").start(() -> writeNewest(file));
    }

    private synchronized void writeNewest(Path file) {
        var text = unwritten.remove(file);
        try {
            if (text != null) {
                Files.createDirectories(file.getParent());
                AtomicFile.write(file, text.getBytes(StandardCharsets.UTF_8), 0600);
            }
        } catch (IOException failed) {
            LOG.error("{}: cannot write: {}", file, failed.getMessage());
        }
    }
}

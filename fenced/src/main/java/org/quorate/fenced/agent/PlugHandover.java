package org.quorate.fenced.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.AtomicFile;
import org.quorate.system.Boot;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the next fenced which plugs an unfinished fencing has switched off, so that it may switch them on again.
 *
 * <p>{@code fenced.plugs} has the lines {@code format 1}, the id of the boot and the uptime in milliseconds, then a
 * plug's fingerprint and a node's name for each plug. A file that cannot be understood counts as empty.
 */
public final class PlugHandover {
    /** Enough for a rejoin. Later, somebody may have started the node unseen, and then suspended it. */
    private static final Duration VALIDITY = Duration.ofMinutes(2);
    private static final Logger LOG = LoggerFactory.getLogger(PlugHandover.class);
    private static final String FORMAT = "format 1";
    private static final int HEAD_LINES = 3;

    private final Path file;
    private final Duration validity;
    /** The lines about plugs that the last fenced has left and that still count. */
    private final Set<String> inherited = ConcurrentHashMap.newKeySet();
    private Duration writtenAt = Duration.ZERO;

    /** Takes what the last fenced has left, and removes the file. */
    public PlugHandover(Paths paths) {
        this(paths, VALIDITY);
    }

    PlugHandover(Paths paths, Duration validity) {
        this.validity = validity;
        file = paths.runFolder().resolve("fenced.plugs");
        try {
            var lines = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
            Files.deleteIfExists(file);
            if (lines.size() > HEAD_LINES && lines.subList(0, 2).equals(List.of(FORMAT, Boot.id()))
                    && lines.get(2).matches("[0-9]{1,15}")) {
                writtenAt = Duration.ofMillis(Long.parseLong(lines.get(2)));
                inherited.addAll(lines.subList(HEAD_LINES, lines.size()));
            }
        } catch (IOException unreadable) {
            LOG.warn("{}: cannot read: {}; ignoring the file", file, unreadable.getMessage());
        }
    }

    /** The plugs of this method that the last fenced has switched off. Each is given out once. */
    List<FenceDevice> take(NodeName node, FenceMethod method) {
        var plugs = new ArrayList<FenceDevice>();
        for (var device : method.devices()) {
            if (inherited.remove(line(node, device.plug())) && isRecent()) {
                plugs.add(device.plug());
            }
        }
        return plugs;
    }

    private boolean isRecent() {
        try {
            return Boot.uptime().minus(writtenAt).compareTo(validity) <= 0;
        } catch (IOException unknown) {
            return false;
        }
    }

    /** These nodes run again. */
    void forget(Collection<NodeName> nodes) {
        inherited.removeIf(line -> nodes.stream().anyMatch(node -> line.endsWith(" " + node)));
    }

    /** Leaves these plugs to the next fenced. Without any, there is no file. */
    void leave(Map<NodeName, Set<FenceDevice>> switchedOff) {
        var lines = new ArrayList<String>();
        switchedOff.forEach((node, plugs) -> plugs.forEach(plug -> lines.add(line(node, plug))));
        if (lines.isEmpty()) {
            return;
        }
        try {
            lines.addAll(0, List.of(FORMAT, Boot.id(), Long.toString(Boot.uptime().toMillis())));
            AtomicFile.write(file, (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8), 0600);
        } catch (IOException failed) {
            LOG.error("{}: cannot write: {}", file, failed.getMessage());
        }
    }

    private static String line(NodeName node, FenceDevice plug) {
        return new FenceMethod("", List.of(plug)).fingerprint() + " " + node;
    }
}

package org.quorate.fencing;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.config.fence.FenceDevice;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where agents are and what they say of themselves, asked once for each version of a program. Any thread may ask. */
public final class AgentCatalogue {
    private static final Logger LOG = LoggerFactory.getLogger(AgentCatalogue.class);
    private static final Duration ANSWER = Duration.ofSeconds(5);

    private final List<Path> folders;
    private final Duration patience;
    private final Map<Known, AgentMetadata> known = new ConcurrentHashMap<>();

    private final Set<String> told = ConcurrentHashMap.newKeySet();

    private record Known(Path agent, FileTime changed) {}

    /** Looks into these folders only, in this order. */
    public AgentCatalogue(List<Path> folders) {
        this(folders, ANSWER);
    }

    AgentCatalogue(List<Path> folders, Duration patience) {
        this.folders = List.copyOf(folders);
        this.patience = patience;
    }

    /** Looks where agents usually are: the search path, the folders of root's programs, and our own. */
    public static AgentCatalogue of(Paths paths) {
        var path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return new AgentCatalogue(Stream.of(
                Stream.of(path.split(File.pathSeparator)).filter(folder -> folder.startsWith("/")).map(Path::of),
                Stream.of("/usr/sbin", "/sbin", "/usr/local/sbin").map(Path::of),
                Stream.of(paths.at("usr/share/quorate/fence"))).flatMap(folder -> folder).distinct().toList());
    }

    /** The program of that name, or at that absolute path. */
    public Optional<Path> find(String agent) {
        if (agent.isEmpty() || agent.contains("/")) {
            return Optional.of(agent).filter(a -> a.startsWith("/")).map(Path::of).filter(AgentCatalogue::isProgram);
        }
        return folders.stream().map(folder -> folder.resolve(agent)).filter(AgentCatalogue::isProgram).findFirst();
    }

    /** The sorted names of the installed agents: all programs {@code fence_*} except commands and daemons. */
    public List<String> names() {
        return folders.stream().flatMap(folder -> Stream.ofNullable(folder.toFile().list())).flatMap(Stream::of)
                .filter(name -> name.matches("fence_(?!(node|tool|check|ack_manual|virtd|xvmd|sanlockd)$)\\w+"))
                .filter(name -> find(name).isPresent()).distinct().sorted().toList();
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /** Where it looks, for messages. */
    String places() {
        return String.join(", ", folders.stream().map(Path::toString).toList());
    }

    /** What the program says of itself; nothing if it did not answer, which it may do another time. */
    public Optional<AgentMetadata> metadata(Path agent) {
        try {
            var version = new Known(agent, Files.getLastModifiedTime(agent));
            var before = known.get(version);
            if (before != null) {
                return Optional.of(before);
            }
            // Asked outside of the map: agents take their time, and asking twice does no harm.
            var asked = ask(agent);
            asked.ifPresent(said -> known.put(version, said));
            return asked;
        } catch (IOException unreadable) {
            LOG.warn("{}: {}", agent, unreadable.getMessage());
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Logs what a device's settings were translated to, once for each. */
    void tellOnce(FenceDevice device, String translation) {
        if (told.add(device.name() + " " + device.agent() + " " + translation)) {
            LOG.info("fence device {}: {}: {}", device.name(), device.agent(), translation);
        }
    }

    private Optional<AgentMetadata> ask(Path agent) throws IOException, InterruptedException {
        var end = FenceAgentProcess.start(agent, List.of("-o", "metadata"), "").await(patience);
        var said = metadataIn(end);
        // One that hangs will hang again, and somebody may be waiting for a node to be cut off.
        if (said.isEmpty() && end.status() >= 0) {
            end = FenceAgentProcess.start(agent, List.of(), "action=metadata\n").await(patience);
            said = metadataIn(end);
        }
        if (said.isEmpty() && told.add(agent.toString())) {
            LOG.info("{} has no metadata; its attributes are passed unchanged", agent);
        }
        return end.status() < 0 ? Optional.empty() : said.or(() -> Optional.of(AgentMetadata.NONE));
    }

    private static Optional<AgentMetadata> metadataIn(FenceAgentProcess.End end) {
        if (!end.success()) {
            return Optional.empty();
        }
        // Warnings of the interpreter may stand before and after it.
        var text = new String(end.output(), StandardCharsets.UTF_8);
        int begin = text.indexOf("<resource-agent");
        int close = text.lastIndexOf("</resource-agent>");
        return begin < 0 || close < begin ? Optional.empty() : AgentMetadata.parse(
                text.substring(begin, close + "</resource-agent>".length())
                        .getBytes(StandardCharsets.UTF_8));
    }
}

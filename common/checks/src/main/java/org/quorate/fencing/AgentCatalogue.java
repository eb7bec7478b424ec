package org.quorate.fencing;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.cause.DeviceRemedy;
import org.quorate.cause.FailureCause;
import org.quorate.margin.Margin;
import org.quorate.system.Paths;
import org.quorate.system.Shortage;

/** Where agents are and what they say of themselves, asked once for each version of a program. Any thread may ask. */
public final class AgentCatalogue {
    /** Most agents are Python programs, which need several seconds to start on a slow node. */
    private static final Duration ANSWER = Duration.ofSeconds(20);
    /** The names of agents: all programs {@code fence_*} except commands and daemons. */
    private static final String AGENT_NAME = "fence_(?!(node|tool|check|ack_manual|virtd|xvmd|sanlockd)$)\\w+";

    private final List<Path> folders;
    private final Duration patience;
    private final Map<Known, AgentMetadata> known = new ConcurrentHashMap<>();
    /** How the latest question ended, for each agent that has answered it without metadata. */
    private final Map<Path, String> failures = new ConcurrentHashMap<>();

    private final Set<String> told = ConcurrentHashMap.newKeySet();

    private volatile Consumer<Margin> times = _ -> { };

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

    /** From now on, the time of each successful call of its agents goes to {@code next}, which must not block. */
    public AgentCatalogue reportingTimes(Consumer<Margin> next) {
        times = next;
        return this;
    }

    Consumer<Margin> times() {
        return times;
    }

    /** The program of that name, or at that absolute path. */
    public Optional<Path> find(String agent) {
        if (agent.isEmpty() || agent.contains("/")) {
            return Optional.of(agent).filter(a -> a.startsWith("/")).map(Path::of).filter(AgentCatalogue::isProgram);
        }
        return folders.stream().map(folder -> folder.resolve(agent)).filter(AgentCatalogue::isProgram).findFirst();
    }

    /** The sorted names of the installed agents. */
    public List<String> names() {
        return folders.stream().flatMap(folder -> Stream.ofNullable(folder.toFile().list())).flatMap(Stream::of)
                .filter(name -> name.matches(AGENT_NAME))
                .filter(name -> find(name).isPresent()).distinct().sorted().toList();
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && Files.isExecutable(file);
    }

    /** Where it looks, for messages. */
    String places() {
        return String.join(", ", folders.stream().map(Path::toString).toList());
    }

    /** The program's metadata; empty if it did not answer, which it may do another time. */
    public Optional<AgentMetadata> metadata(Path agent) {
        try {
            return Optional.of(read(agent));
        } catch (IOException unanswered) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /**
     * The metadata of an agent that a file names. The file may be the draft of a user without rights on this node, so
     * no program is run but a fence agent that root, or the caller, has installed.
     */
    public Optional<AgentMetadata> metadataIfInstalled(String agent) {
        return find(agent).filter(AgentCatalogue::isInstalledAgent).flatMap(this::metadata);
    }

    private static boolean isInstalledAgent(Path program) {
        try {
            var real = program.toRealPath();
            var owner = Files.getOwner(program, LinkOption.NOFOLLOW_LINKS).getName();
            return real.getFileName().toString().matches(AGENT_NAME) && Stream.of(owner, Files.getOwner(real).getName())
                    .allMatch(name -> name.equals("root") || name.equals(System.getProperty("user.name")));
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * The program's metadata, or {@link AgentMetadata#NONE} if it has none.
     *
     * @throws IOException if it cannot be started, lacks a Python module, or does not answer in time
     */
    AgentMetadata read(Path agent) throws IOException, InterruptedException {
        var version = new Known(agent, Files.getLastModifiedTime(agent));
        var metadata = known.get(version);
        if (metadata == null) {
            // Asked outside of the map: agents take their time, and asking twice does no harm.
            metadata = Shortage.outlast(agent.toString(), patience, () -> ask(agent));
            known.put(version, metadata);
        }
        return metadata;
    }

    /** How the program ended when {@link #read} found no metadata, with its errors. */
    String whyNoMetadata(Path agent) {
        return "prints no metadata: " + failures.getOrDefault(agent, "it was not asked");
    }

    /** Whether a log line is new, so that it is logged once. */
    boolean isNews(String line) {
        return told.add(line);
    }

    private AgentMetadata ask(Path agent) throws IOException, InterruptedException {
        var end = FenceAgentProcess.start(agent, List.of("-o", "metadata"), "").await(patience);
        var said = metadataIn(end);
        if (end.status() > 0 && DeviceRemedy.lacksModule(
                FailureCause.of(new String(end.output(), StandardCharsets.UTF_8)))) {
            // Not remembered: installing the module does not change the agent's file.
            throw new IOException(end.why());
        }
        // One that hangs will hang again, and somebody may be waiting for a node to be fenced.
        if (said.isEmpty() && end.status() >= 0) {
            end = FenceAgentProcess.start(agent, List.of(), "action=metadata\n").await(patience);
            said = metadataIn(end);
        }
        if (end.status() < 0) {
            throw new IOException("did not print its metadata within " + patience.toSeconds() + " s");
        }
        if (said.isEmpty()) {
            failures.put(agent, end.why());
        }
        return said.orElse(AgentMetadata.NONE);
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

package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.system.Paths;

/**
 * The resource agents in the folder of agents. Where a type's name tells its file, that file is enough; only agents of
 * one's own are asked what they are, each once for each version of its file. Any thread may ask.
 */
public final class InstalledAgents {
    private final Path folder;
    private final Map<Version, Optional<ResourceType>> asked = new ConcurrentHashMap<>();

    private record Version(Path agent, FileTime changed) {}

    /** Those in this folder. */
    public InstalledAgents(Path folder) {
        this.folder = folder;
    }

    /** Those of the system; those beside this program where its tree is tried before it is installed. */
    public static InstalledAgents of(Paths paths) {
        Path installed = paths.agentFolder();
        // Not this class's code source: a class from the start-up cache may have no location.
        Path jar = Path.of(System.getProperty("java.class.path").split(":")[0]);
        Path beside = jar.resolve("../../../share/cluster").normalize();
        // Packages of fence agents make the folder too.
        return new InstalledAgents(Stream.of(installed, beside)
                .filter(folder -> Files.exists(folder.resolve("service.sh"))).findFirst().orElse(installed));
    }

    /** Whether there is an agent for resources of this type. */
    public boolean has(String type) {
        return Schema.type(type).isPresent() && usual(type).findFirst().isPresent() || own(type).isPresent();
    }

    /** Where the agents are. */
    public Path folder() {
        return folder;
    }

    /** What an agent that the schema does not know says of its type. */
    public Optional<ResourceType> own(String type) {
        // The one that is called like the type is nearly always it, and asking the others takes time.
        return usual(type).flatMap(agent -> ask(agent).stream()).filter(one -> one.name().equalsIgnoreCase(type))
                .findFirst().or(() -> others().parallelStream().flatMap(agent -> ask(agent).stream())
                        .filter(one -> one.name().equalsIgnoreCase(type)).findFirst());
    }

    /** The types of all installed agents that the schema does not know. */
    public List<ResourceType> ownTypes() {
        return others().stream().flatMap(agent -> ask(agent).stream()).toList();
    }

    /** The agents whose files are named after the type. */
    public Stream<Path> usual(String type) {
        return type.contains("/") ? Stream.empty() : Stream.of(type + ".sh", type).map(folder::resolve)
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    private List<Path> others() {
        try {
            return AgentFiles.in(folder, _ -> { }).stream()
                    .filter(file -> Schema.type(file.getFileName().toString().replaceFirst("\\.sh$", "")).isEmpty())
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private Optional<ResourceType> ask(Path agent) {
        try {
            var version = new Version(agent, Files.getLastModifiedTime(agent));
            var known = asked.get(version);
            if (known == null) {
                known = MetaDataText.parse(MetaDataQuery.ask(agent, folder)).flatMap(CustomType::of);
                asked.put(version, known);
            }
            return known;
        } catch (IOException silent) {
            // One that cannot be run is none.
            return Optional.empty();
        }
    }
}

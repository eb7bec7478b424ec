package org.quorate.tools.admin.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.agents.InstalledAgents;
import org.quorate.agents.MetaDataQuery;
import org.quorate.agents.MetaDataText;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfName;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Spelling;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.AgentMetadata;
import org.quorate.metadata.AgentDescription;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.WrongInput;

/** The agents of this machine, by the names that people type. */
public final class Agents {
    private static final String HEARTBEAT = "ocf:heartbeat:";

    private final InstalledAgents resources;
    private final OcfFolder ocf;
    private final AgentCatalogue fence;

    /** The three interfaces of agents. */
    public enum Kind {
        /** An element of its own in cluster.conf. */
        RESOURCE,
        OCF,
        FENCE
    }

    /** An agent. The name of an OCF agent is {@code ocf:PROVIDER:TYPE}. */
    public record Agent(Kind kind, String name) {
        /** The provider and type of an OCF agent. */
        public OcfName ocfName() {
            String[] parts = name.split(":", 3);
            return new OcfName(parts[1], parts[2]);
        }

        /** The name without an OCF agent's provider. */
        public String shortName() {
            return kind == Kind.OCF ? ocfName().type() : name;
        }
    }

    /** One parameter of an agent. A text that the agent leaves out is empty. */
    record Field(String name, boolean required, String type, String preset, String meaning) {}

    /** Those below these paths. */
    public Agents(Paths paths) {
        resources = InstalledAgents.of(paths);
        ocf = OcfFolder.of(paths);
        fence = AgentCatalogue.of(paths);
    }

    /** The resource agents, then the OCF agents, then the fence agents. */
    public List<Agent> all() {
        return Stream.of(Stream.concat(Schema.typeNames().stream().filter(resources::has),
                                resources.ownTypes().stream().map(ResourceType::name)).sorted()
                                .map(name -> new Agent(Kind.RESOURCE, name)),
                        ocfAgents(), fence.names().stream().map(name -> new Agent(Kind.FENCE, name)))
                .flatMap(some -> some).toList();
    }

    private Stream<Agent> ocfAgents() {
        var folder = ocf.root().resolve("resource.d");
        return entries(folder).flatMap(provider -> entries(folder.resolve(provider))
                        .flatMap(type -> OcfName.of(Optional.of(provider), Optional.of(type)).stream()))
                .filter(name -> Files.isRegularFile(ocf.agent(name)) && Files.isExecutable(ocf.agent(name)))
                .map(name -> new Agent(Kind.OCF, name.toString()));
    }

    private static Stream<String> entries(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of).sorted();
    }

    /** The agent of a name. An OCF agent needs its provider only if another agent has the same name. */
    public Agent find(String name) throws WrongInput {
        if (Schema.type(name).isPresent()) {
            return new Agent(Kind.RESOURCE, name);
        }
        var all = all();
        var found = all.stream().filter(one -> one.name().equals(name) || one.shortName().equals(name)).toList();
        if (found.isEmpty()) {
            refuseOtherSpelling(name, all);
            throw WrongInput.unknown("agent", name, all.stream().map(name.contains(":") ? Agent::name
                    : Agent::shortName).toList(), "'quorate agents' lists them");
        }
        if (found.size() > 1 && found.getFirst().kind() == Kind.OCF) {
            throw new WrongInput("several providers have " + name + "; write "
                    + Spelling.either(found.stream().map(Agent::name).toList()));
        }
        return found.getFirst();
    }

    /** Pacemaker's names of units and init scripts, and its usual agents, which are a package of their own. */
    private static void refuseOtherSpelling(String name, List<Agent> all) throws WrongInput {
        String[] parts = name.split(":", 2);
        if (parts.length == 2 && List.of("systemd", "service", "lsb").contains(parts[0])) {
            String ours = (parts[0].equals("lsb") ? "script file=/etc/init.d/" : "systemd unit=") + parts[1];
            throw new WrongInput("there is no agent " + Problem.quoted(name) + "; write " + Problem.quoted(ours));
        }
        if (name.startsWith(HEARTBEAT) && all.stream().noneMatch(one -> one.name().startsWith(HEARTBEAT))) {
            throw new WrongInput("there is no agent " + Problem.quoted(name) + "; install the package resource-agents"
                    + " on all nodes");
        }
    }

    /** The type of a resource agent's element. */
    public ResourceType type(Agent agent) {
        String element = agent.kind() == Kind.OCF ? OcfName.ELEMENT : agent.name();
        return Schema.type(element).or(() -> resources.own(element)).orElseThrow();
    }

    List<Field> fields(Agent agent) throws IOException {
        if (agent.kind() == Kind.RESOURCE) {
            return type(agent).parameters().stream().map(rule -> new Field(rule.name(), rule.required(),
                    rule.type().toString(), rule.preset().orElse(""), rule.meaning())).toList();
        }
        var described = agent.kind() == Kind.FENCE
                ? fence.metadataIfInstalled(agent.name()).flatMap(AgentMetadata::document)
                : MetaDataText.parse(MetaDataQuery.ask(ocf.agent(agent.ocfName()), ocf.root()))
                        .flatMap(AgentDescription::of);
        return described.orElseThrow(() -> new IOException(agent.name() + " prints no metadata; see its own manual"))
                .parameters().stream().filter(one -> !one.flags().contains("deprecated"))
                .map(one -> new Field(agent.kind() == Kind.OCF ? OcfName.attribute(one.name()) : one.name(),
                        one.mustBeGiven(), one.choices().isEmpty() ? one.type() : String.join(", ", one.choices()),
                        one.preset().orElse(""), one.summary().replaceAll("\\s+", " "))).toList();
    }
}

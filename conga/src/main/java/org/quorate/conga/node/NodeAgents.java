package org.quorate.conga.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.agents.FileFindings;
import org.quorate.agents.InstalledAgents;
import org.quorate.agents.OcfFolder;
import org.quorate.agents.OcfName;
import org.quorate.agents.SecretParameters;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.schema.Schema;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Finding;
import org.quorate.conga.config.Form;
import org.quorate.conga.config.SecretMask;
import org.quorate.conga.http.ApiException;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.AgentMetadata;
import org.quorate.fencing.DeviceCheck;
import org.quorate.fencing.DeviceQueries;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.TestReport;
import org.quorate.metadata.AgentDescription;
import org.quorate.system.Paths;

/** The fence and resource agents that are installed on this machine: their forms, and checks that need them. */
public final class NodeAgents {
    private final Paths paths;
    private final AgentCatalogue fence;
    private final InstalledAgents resources;
    private final SecretParameters secrets;

    /**
     * The forms of all elements, the attributes that any resource may have, and the names of the fence agents.
     *
     * @param withoutAgent the resource types whose agent is not installed
     */
    public record Catalogue(Form cluster, List<Form> resources, List<Form.Field> anyResource,
            List<String> fenceAgents, List<String> withoutAgent) {}

    /** A request to query a fence device of a configuration for each node that uses it. */
    public record FenceTest(String text, String device) {}

    /**
     * A device's answer: {@code on}, {@code off}, {@code unknown}, or {@code unasked} if the agent cannot query. A
     * working device that no node uses has {@code answered}, and an empty node.
     */
    public record Power(String node, String state, String why) {}

    public NodeAgents(Paths paths) {
        this.paths = paths;
        fence = AgentCatalogue.of(paths);
        resources = InstalledAgents.of(paths);
        secrets = new SecretParameters(fence, resources, OcfFolder.of(paths));
    }

    public Catalogue catalogue() {
        return new Catalogue(Form.of(Schema.cluster()),
                Stream.concat(Schema.types().stream(), resources.ownTypes().stream()).map(Form::of).toList(),
                Schema.ofAnyResource().stream().map(Form.Field::of).toList(), fence.names(),
                Schema.typeNames().stream().filter(this::lacksAgent).toList());
    }

    private boolean lacksAgent(String type) {
        return !type.equals(OcfName.ELEMENT) && !type.equals(ServiceSettings.PRIMARY) && !resources.has(type);
    }

    /** The meta-data of an installed fence agent. No other program is run, whatever the name. */
    public Optional<AgentDescription> fenceMetadata(String agent) {
        return Optional.of(agent).filter(fence.names()::contains).flatMap(fence::find).flatMap(fence::metadata)
                .flatMap(AgentMetadata::document);
    }

    public Form fenceForm(String agent) {
        return Form.ofFenceAgent(agent, fenceMetadata(agent)
                .orElseThrow(() -> ApiException.notFound("meta-data of a fence agent " + agent)));
    }

    /** The parameters that the agents named in a text describe as credentials. */
    public List<String> secretParameters(ConfigText config) {
        return List.copyOf(secrets.in(config.text()));
    }

    /** Removes the passwords of this node's cluster.conf from text that may quote an agent's output. */
    public UnaryOperator<String> scrubber() throws IOException {
        return scrubber(new NodeConfiguration(paths).storedText());
    }

    private UnaryOperator<String> scrubber(ConfigText config) {
        return new SecretMask().with(secretParameters(config)).scrubber(config);
    }

    public List<Finding> validate(ConfigText config) {
        var file = config.parse();
        var advice = file.root().stream().flatMap(root -> root.children("fencedevices"))
                .flatMap(all -> all.children("fencedevice"))
                .filter(device -> device.attribute("passwd").or(() -> device.attribute("password")).isPresent())
                .limit(1).map(device -> new Finding(device.at().line(), device.at().column(), "notice",
                        "cluster.conf holds a password", "use password_script, or give the file mode 0600",
                        "password-in-file"));
        return Stream.concat(Finding.of(FileFindings.ofUpdate(file, paths, fence)).stream(), advice).toList();
    }

    /** Runs the agent's status action, or monitor if no node uses the device. Nothing is switched. */
    public List<Power> test(FenceTest test) throws IOException, InterruptedException {
        var config = new ConfigText(test.text());
        var scrub = scrubber(config);
        var answers = new ArrayList<Power>();
        var cluster = ClusterConfig.read(config.bytes()).orRefuse("cluster.conf");
        var tested = new TestReport();
        var applied = appliedQueries(test.device());
        new DeviceQueries(fence).ask(queries(cluster, test.device())).forEach((query, answer) -> {
            // fenced tells settings apart without their passwords, and would take a draft's answer for its own.
            if (applied.contains(query)) {
                tested.add(query.node(), answer);
            }
            answers.add(new Power(query.node(), answer.state().name().toLowerCase(Locale.ROOT),
                    scrub.apply(answer.why())));
        });
        if (!tested.answers().isEmpty()) {
            tested.send(paths, "ricci");
        }
        if (answers.isEmpty()) {
            var device = cluster.fenceDevices().stream().filter(one -> one.name().equals(test.device())).findFirst()
                    .orElseThrow(() -> ApiException.notFound("fence device " + test.device()));
            var check = DeviceCheck.of(fence, device);
            answers.add(new Power("", check.state().name().toLowerCase(Locale.ROOT), scrub.apply(check.why())));
        }
        return answers;
    }

    private List<DeviceQueries.Query> appliedQueries(String device) throws IOException {
        var configuration = new NodeConfiguration(paths);
        return !configuration.served() ? List.of() : ClusterConfig.read(configuration.read("active").bytes()).config()
                .map(active -> queries(active, device)).orElse(List.of());
    }

    private static List<DeviceQueries.Query> queries(ClusterConfig cluster, String device) {
        return ReservationKey.complete(cluster).stream().flatMap(node -> node.methods().stream()
                .flatMap(method -> method.devices().stream()).filter(one -> one.name().equals(device))
                .map(use -> new DeviceQueries.Query(node.name(), use))).toList();
    }
}

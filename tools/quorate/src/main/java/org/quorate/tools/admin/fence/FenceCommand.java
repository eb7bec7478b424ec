package org.quorate.tools.admin.fence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.cli.PasswordFile;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.XmlText;
import org.quorate.fencing.TestReport;
import org.quorate.health.ClusterStatus;
import org.quorate.health.read.VisibleConfig;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.Settings;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command lines of {@code quorate fence}. */
@Command(name = "fence", addMethodSubcommands = false,
        description = "List, change or test the fence devices, or confirm that a node is off.")
public final class FenceCommand {
    @Spec
    private CommandSpec spec;

    /** For picocli. */
    public FenceCommand() {}

    /** The names of the fence devices, in the order of the file. */
    public static List<String> deviceNames(Names names) {
        return new FenceDevices(names).all().stream().map(FenceDevices::nameOf).toList();
    }

    @Command(name = "list", description = "List the devices and the nodes that use them, without secrets.")
    int list(@Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        var paths = Paths.ofSystem();
        byte[] document = VisibleConfig.document(paths, ActiveConfig.PROGRAM);
        var devices = new FenceDevices(new Draft(document).names());
        var secrets = SecretParameters.of(paths).in(XmlText.readable(document));
        var rows = new ArrayList<List<String>>();
        var objects = new ArrayList<Map<String, Object>>();
        for (var device : devices.all()) {
            String name = FenceDevices.nameOf(device);
            var settings = FenceDevices.withoutSecrets(device, secrets);
            var uses = new ArrayList<Map<String, Object>>();
            rows.add(List.of(name, device.attribute("agent", ""), "", "", inWords(settings)));
            for (var use : devices.uses(name)) {
                var own = FenceDevices.withoutSecrets(use.element(), secrets);
                rows.add(List.of("", "", use.node(), use.method(), inWords(own)));
                uses.add(JsonText.object("node", use.node(), "method", use.method(), "settings", own));
            }
            objects.add(JsonText.object("name", name, "agent", device.attribute("agent", ""), "settings", settings,
                    "uses", uses));
        }
        print(json ? JsonText.of(JsonText.object("devices", objects))
                : rows.isEmpty() ? "There are no fence devices; 'quorate config edit' adds one.\n"
                : table(List.of("Device", "Agent", "Node", "Method", "Settings"), rows));
        return 0;
    }

    @Command(name = "set", description = "Test new settings of a device, or of one node's use of it, and apply them.")
    int set(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = "DEVICE") String device,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "[NODE] KEY=VALUE",
                    description = "An empty value removes a setting.") List<String> given,
            @Option(names = {"-p", "--password-file"}, paramLabel = "FILE", description = "Read the password from it.")
            Optional<Path> passwordFile) throws IOException, InterruptedException {
        var words = given == null ? List.<String>of() : given;
        var node = words.stream().findFirst().filter(word -> !Settings.isOne(word));
        var settings = Settings.parse(words.subList(node.isPresent() ? 1 : 0, words.size()));
        if (passwordFile.isPresent()) {
            settings.put("password", PasswordFile.read(passwordFile.get(),
                    line -> spec.commandLine().getErr().println("quorate fence set: warning: " + line)));
        }
        if (settings.isEmpty()) {
            throw new WrongInput("give KEY=VALUE, or --password-file");
        }
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            var draft = active.draft();
            for (var one : settings.entrySet()) {
                draft = draft.edited((edit, names) ->
                        new FenceDevices(names).set(edit, device, node, one.getKey(), one.getValue()));
            }
            var change = new ConfigChange(active, draft, "quorate fence set").plan();
            var status = active.status();
            // The device of a node that was shut down may have no power either.
            var offline = status.nodes().stream().filter(ClusterStatus.Node::offline)
                    .map(ClusterStatus.Node::name).toList();
            return !change.changes() ? change : change.with(DeviceStatus.ask(paths,
                            ClusterConfig.despiteErrors(draft.names().root()), (name, plug) ->
                            plug.name().equals(device) && node.map(name::equals).orElse(!offline.contains(name)))
                    .stream().map(DeviceStatus::effect).reduce(change.effect(), Effect::and));
        });
    }

    @Command(name = "test", description = "Ask the devices from this node for the state of their nodes.")
    int test(@Parameters(arity = "0..1", paramLabel = "DEVICE", description = "Only this device, or those of a node.")
            Optional<String> only, @Option(names = "--json", description = "Print JSON.") boolean json)
            throws IOException, InterruptedException {
        var active = ActiveConfig.read(Paths.ofSystem());
        var known = Stream.concat(deviceNames(active.names()).stream(), active.names().nodes().stream()).toList();
        if (only.isPresent() && !known.contains(only.get())) {
            throw WrongInput.unknown("fence device or node", only.get(), known, "'quorate fence list' lists them");
        }
        var results = DeviceStatus.ask(active.paths(), active.config(),
                (node, plug) -> only.map(List.of(node, plug.name())::contains).orElse(true));
        if (results.isEmpty()) {
            throw new IOException("there is no fence method to test; 'quorate fence list' shows which there are");
        }
        var report = new TestReport();
        results.forEach(one -> report.add(one.node(), one.answer(), one.verdict()));
        report.send(active.paths(), ActiveConfig.PROGRAM);
        print(json ? JsonText.of(JsonText.object("tests", results.stream().map(one -> JsonText.object(
                        "device", one.answer().device().name(), "node", one.node(), "result", one.result(),
                        "detail", one.detail())).toList()))
                : table(List.of("Device", "Node", "Result", "Detail"), results.stream().map(one ->
                        List.of(one.answer().device().name(), one.node(), one.result(), one.detail())).toList()));
        return DeviceStatus.allPassed(results) ? 0 : 1;
    }

    @Command(name = "confirm", description = "Say that a failed node is off, when its fencing fails. It needs --yes.")
    int confirm(@Mixin ChangeOptions options, @Parameters(paramLabel = "NODE") String node,
            @Option(names = "--even-if-running", description = "Also if the node's cmand still answers.")
            boolean evenIfRunning)
            throws IOException, InterruptedException {
        var patience = options.settleWait().limit();
        return options.run(paths -> new Confirmation(ActiveConfig.read(paths), node, patience, evenIfRunning).plan());
    }

    private static String inWords(Map<String, String> settings) {
        return settings.entrySet().stream().map(one -> one.getKey() + "=" + one.getValue())
                .collect(Collectors.joining(" "));
    }

    private static String table(List<String> head, List<List<String>> rows) {
        return String.join("\n", Table.lines(Stream.concat(Stream.of(head), rows.stream()).toList())) + "\n";
    }

    private void print(String text) {
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
    }
}

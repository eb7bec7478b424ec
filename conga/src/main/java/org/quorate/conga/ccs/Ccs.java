package org.quorate.conga.ccs;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.quorate.agents.InstalledAgents;
import org.quorate.cli.GarbledArguments;
import org.quorate.config.schema.SchemaGrammar;
import org.quorate.config.xml.ClusterFile;
import org.quorate.conga.cli.Program;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Form;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.legacy.StatusXml;
import org.quorate.conga.node.NodeAgents;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;

/** ccs(8). Like the original, it prints its errors on standard output. */
public final class Ccs {
    private final Paths paths;
    private final Path home;
    private final PrintStream out;
    private final Map<String, String> options = new HashMap<>();
    /** In the order in which they run when several are given. */
    private final SequencedMap<String, Step> commands = new LinkedHashMap<>();
    private final Hosts hosts;
    private boolean succeeded = true;

    @FunctionalInterface
    private interface Step {
        void run(Arguments arguments) throws IOException;
    }

    Ccs(Paths paths, Path home, PrintStream out) {
        this.paths = paths;
        this.home = home;
        this.out = out;
        hosts = new Hosts(paths, home, options);
        var cluster = new ClusterCommands(hosts, out);
        commands.put("getconf", _ -> out.println(read().text().strip()));
        commands.put("setconf", _ -> sendFile());
        commands.put("checkconf", _ -> succeeded = cluster.check(read()));
        commands.put("status", _ -> printStatus());
        for (String name : List.of("stop", "start", "startall", "stopall")) {
            boolean all = name.endsWith("all");
            commands.put(name, _ -> succeeded = cluster.run(all ? read().nodeNames() : List.of(hostName()),
                    name.startsWith("start"), !has("noenable") && !has("nodisable"), all));
        }
        registerListings();
        registerEdits();
        commands.put("sync", _ -> sync(cluster));
    }

    private void registerListings() {
        Listings.OPTIONS.forEach(name -> commands.put(name, args -> new Listings(read().root(), out).print(args)));
        commands.put("getversion", _ -> out.println(read().version()));
        commands.put("getschema", _ -> out.print(SchemaGrammar.relaxNg()));
        var agents = new NodeAgents(paths);
        Step resources = args -> agents.catalogue().resources().stream()
                .filter(form -> args.optional(0).map(form.name()::equalsIgnoreCase).orElse(true))
                .forEach(form -> Listings.agent(out, form, !args.words().isEmpty()));
        commands.put("lsserviceopts", resources);
        commands.put("lsresourceopts", resources);
        commands.put("lsfenceopts", args -> args.optional(0).map(List::of).orElse(agents.catalogue().fenceAgents())
                .forEach(name -> agents.fenceMetadata(name).ifPresent(
                        metadata -> Listings.agent(out, Form.ofFenceAgent(name, metadata), !args.words().isEmpty()))));
    }

    private void registerEdits() {
        commands.put("createcluster=", args -> create(args.word(0)));
        commands.put("setversion=", args -> write(read().withVersion(Integer.parseInt(
                ApiException.require(args.word(0), "[1-9]\\d{0,8}", "Error: the version must be a positive number")))));
        commands.put("incversion", _ -> {
            var next = incremented(read());
            write(next);
            out.println(next.version());
        });
        var edits = new LinkedHashMap<String, BiConsumer<Document, Arguments>>();
        NodeEdits.register(edits, options);
        ServiceEdits.register(edits);
        SettingEdits.register(edits);
        edits.forEach((name, change) -> commands.put(name, args -> edit(change, args)));
    }

    public static void main(String[] arguments) {
        Program.logWarningsOnly();
        var home = Path.of(System.getenv().getOrDefault("HOME", System.getProperty("user.home")), ".ccs");
        System.exit(new Ccs(Paths.ofSystem(), home, System.out).run(List.of(arguments)));
    }

    int run(List<String> arguments) {
        try (hosts) {
            GarbledArguments.refusal(arguments).ifPresent(line -> {
                throw Program.usage(line);
            });
            var syntax = new Syntax(commands.keySet());
            options.put("fingerprint", System.getenv().getOrDefault("CCS_FINGERPRINT", ""));
            var words = syntax.parse(arguments.equals(List.of("-h")) ? List.of("--help") : arguments, options);
            if (has("completion")) {
                out.print(syntax.completion());
                return 0;
            }
            var chosen = commands.keySet().stream().filter(command -> has(command.replace("=", ""))).toList();
            if (has("help") || chosen.isEmpty()) {
                try (var help = Ccs.class.getResourceAsStream("help.txt")) {
                    help.transferTo(out);
                }
                return has("help") ? 0 : 2;
            }
            for (String command : chosen) {
                String name = command.replace("=", "");
                var first = Stream.of(options.get(name)).filter(_ -> command.endsWith("="));
                commands.get(command).run(new Arguments(name, Stream.concat(first, words.stream()).toList()));
                if (!succeeded) {
                    return 1;
                }
            }
            return 0;
        } catch (ApiException | IOException failed) {
            out.println(Program.describe(failed));
            return Program.isUsage(failed) ? 2 : 1;
        }
    }

    private boolean has(String option) {
        return options.containsKey(option);
    }

    private String hostName() {
        if (has("file") && !has("host")) {
            throw Program.usage("Error: this needs a host; add -h");
        }
        return options.getOrDefault("host", "localhost");
    }

    private RicciClient host() throws IOException {
        return hosts.connect(hostName());
    }

    private boolean exists() throws IOException {
        return has("file") ? Files.exists(Path.of(options.get("file"))) : !host().hello().cluster().isEmpty();
    }

    private ConfigText read() throws IOException {
        var config = readAsItIs();
        if (config.parse().root().isEmpty()) {
            throw ApiException.invalid("Cluster configuration file specified is not in a valid xml format.\n"
                    + config.parse().problems().getFirst().line(options.getOrDefault("file", "cluster.conf")));
        }
        return config;
    }

    private ConfigText readAsItIs() throws IOException {
        if (!has("file")) {
            return host().config("disk");
        }
        try {
            return ConfigText.of(ClusterFile.bytes(Path.of(options.get("file"))));
        } catch (IOException unreadable) {
            throw new IOException("Unable to open file: " + options.get("file"), unreadable);
        }
    }

    private void write(ConfigText config) throws IOException {
        if (has("backup") && exists()) {
            AtomicFile.write(Files.createDirectories(home.resolve("backup")).resolve("cluster.conf." + Instant.now()),
                    readAsItIs().bytes(), 0600);
        }
        if (has("file")) {
            NamedFile.write(Path.of(options.get("file")), config, paths);
        } else if (has("activate") && !has("sync") && host().status().member()) {
            ClusterCommands.activate(host(), config);
        } else {
            host().send("PUT", "config/disk", config);
        }
    }

    private static ConfigText incremented(ConfigText config) {
        return config.withVersion(config.version() + 1);
    }

    private void edit(BiConsumer<Document, Arguments> change, Arguments args) throws IOException {
        var messages = new ArrayList<String>();
        var before = read();
        var after = before.edit(edit -> change.accept(new Document(edit, messages), args));
        if (!has("ignore")) {
            var agents = InstalledAgents.of(paths);
            var unknown = UnknownNames.in(after, agents);
            unknown.removeAll(UnknownNames.in(before, agents));
            if (!unknown.isEmpty()) {
                System.err.println("ccs: " + unknown.getFirst());
                throw ApiException.invalid(
                        "Validation Failure, unable to modify configuration file (use -i to ignore this error).");
            }
        }
        write(incremented(after));
        messages.forEach(out::println);
    }

    private void create(String name) throws IOException {
        if (!has("ignore") && exists()) {
            throw Document.failure("%s already exists, use '-i' to override.",
                    options.getOrDefault("file", "cluster.conf")).get();
        }
        write(ConfigText.empty(name));
    }

    private void sendFile() throws IOException {
        if (!has("file") || !has("host")) {
            throw Program.usage("Error: must specify a filename and host when using --setconf");
        }
        var config = read();
        options.remove("file");
        write(config);
    }

    private void sync(ClusterCommands cluster) throws IOException {
        var next = incremented(read());
        cluster.sync(next, has("activate"));
        if (has("file")) {
            write(next);
        }
    }

    private void printStatus() throws IOException {
        if (has("file")) {
            throw ApiException.invalid("Error: Can't get status on a local file");
        }
        out.println(StatusXml.of(host().config("active"), host().status()));
    }
}

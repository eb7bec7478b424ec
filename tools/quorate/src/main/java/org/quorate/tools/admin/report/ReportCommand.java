package org.quorate.tools.admin.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import org.quorate.agents.SecretParameters;
import org.quorate.config.xml.ClusterFile;
import org.quorate.event.incident.History;
import org.quorate.event.read.HistoryReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.history.HistoryText;
import org.quorate.tools.admin.remote.NodeShell;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.tools.cli.ClockText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate report}: one archive for support, with a directory for each node. */
@Command(name = "report", description = "Archive all nodes' state, logs and configuration, without passwords.")
public final class ReportCommand implements Callable<Integer> {
    private static final int INCOMPLETE = 3;
    private static final Duration LIMIT = Duration.ofMinutes(3);
    /** Bounds the memory for the nodes' output. */
    private static final int NODES_AT_ONCE = 4;
    private static final String TOP = "quorate-report";

    @Spec
    private CommandSpec spec;

    @Option(names = {"-o", "--output"}, paramLabel = "FILE", description = "Default: quorate-report-TIME.tar.gz")
    private Path output =
            Path.of(TOP + LocalDateTime.now().format(DateTimeFormatter.ofPattern("-yyyyMMdd-HHmmss")) + ".tar.gz");

    @Parameters(paramLabel = "NODE", description = "Default: all nodes in cluster.conf.")
    private List<String> given = new ArrayList<>();

    private final Redaction redaction = new Redaction(SecretParameters.of(Paths.ofSystem())::in);
    private final List<String> missing = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        var nodes = nodes();
        Path archive = output.toAbsolutePath();
        if (Files.exists(archive, LinkOption.NOFOLLOW_LINKS) || !Files.isWritable(archive.getParent())) {
            throw new IOException(output + " exists or cannot be created; choose another file with --output");
        }
        // Only its owner can read a temporary directory.
        Path work = Files.createTempDirectory(archive.getParent(), "." + TOP);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> locally("rm -rf " + NodeShell.quoted(work.toString()))));

        Path top = Files.createDirectory(work.resolve(TOP));
        for (var batch : nodes.stream().gather(Gatherers.windowFixed(NODES_AT_ONCE)).toList()) {
            collect(batch, top);
        }
        if (missing.size() == nodes.size()) {
            throw new IOException("no node answered; use sudo, or run 'quorate report localhost' as root on each node");
        }
        if (!missing.isEmpty()) {
            Files.write(top.resolve("missing.txt"), missing);
        }
        addHistory(top);
        redact(top);
        var packed = locally("umask 077 && cd " + NodeShell.quoted(work.toString()) + " && tar -czf archive " + TOP);
        if (!packed.success()) {
            throw new IOException("cannot write " + output + ": " + packed.reason());
        }
        Files.move(work.resolve("archive"), archive);
        spec.commandLine().getOut().println("Wrote " + output + " with " + (nodes.size() - missing.size()) + " of "
                + nodes.size() + " nodes. Known passwords are removed; review it before you share it.");
        return missing.isEmpty() ? 0 : INCOMPLETE;
    }

    private List<String> nodes() {
        // Not validated: a report is needed most when the configuration is broken.
        var nodes = !given.isEmpty() ? given : ClusterFile.read(Paths.ofSystem().clusterConf()).root().stream()
                .flatMap(root -> root.children("clusternodes")).flatMap(all -> all.children("clusternode"))
                .flatMap(node -> node.attribute("name").stream()).toList();
        for (String node : nodes) {
            if (!NodeShell.isHostName(node)) {
                throw new ParameterException(spec.commandLine(), "'" + node + "' is not a host name");
            }
        }
        return nodes.isEmpty() ? List.of("localhost") : nodes.stream().distinct().toList();
    }

    private void collect(List<String> nodes, Path top) throws IOException {
        String script;
        try (var resource = ReportCommand.class.getResourceAsStream("collect.sh")) {
            script = new String(resource.readAllBytes(), UTF_8);
        }
        // A node with the wrong key needs a report too, and gets one by its name.
        var steps = given.isEmpty() ? NodeSteps.inCluster(Paths.ofSystem(), LIMIT)
                : NodeSteps.onAnyMachine(LIMIT, spec.commandLine().getOut());
        for (var answer : steps.runOn(nodes, script, "")) {
            String node = answer.getKey();
            var result = answer.getValue();
            if (result.success()) {
                store(NodeReport.parse(result.out()), top.resolve(node));
            } else {
                missing.add(node + " is left out: " + result.reason());
                spec.commandLine().getErr().println("quorate report: " + missing.getLast());
            }
        }
    }

    /** Each node's own record is in its directory anyway, so a report goes without this where no ccsd runs. */
    private static void addHistory(Path top) throws IOException {
        History history;
        try {
            history = new HistoryReader(Paths.ofSystem(), "quorate").since(0);
        } catch (IOException noCcsd) {
            return;
        }
        Files.write(top.resolve("history.txt"), new HistoryText(history, ClockText.local()).lines());
    }

    private void store(NodeReport report, Path directory) throws IOException {
        for (var file : report.files().entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
            if (NodeReport.isConfiguration(file.getKey())) {
                redaction.learn(file.getValue());
            }
        }
    }

    /** Only after all nodes have answered: one node's log may quote a password from another's configuration. */
    private void redact(Path top) throws IOException {
        try (var paths = Files.walk(top)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                boolean configuration = NodeReport.isConfiguration(file.getParent().getFileName() + "/");
                Files.writeString(file, configuration ? redaction.configuration(bytes) : redaction.text(bytes));
            }
        }
    }

    private static NodeShell.Result locally(String script) {
        return new NodeShell("127.0.0.1").run(script, "", LIMIT);
    }
}

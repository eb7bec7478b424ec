package org.quorate.tools.admin.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.quorate.api.ccs.Change;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.xml.XmlText;
import org.quorate.health.read.VisibleConfig;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.ccs.HistoryText;
import org.quorate.tools.cli.JsonText;
import org.quorate.wire.RefusedException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command lines of {@code quorate config}. */
@Command(name = "config", description = "Show, edit, apply or roll back cluster.conf.")
public final class ConfigCommand {
    @Spec
    private CommandSpec spec;

    /** For picocli. */
    public ConfigCommand() {}

    @Command(name = "show", description = "Print the active cluster.conf, or an earlier version.")
    int show(@Parameters(arity = "0..1", paramLabel = "VERSION") Optional<Integer> version,
            @Option(names = "--json", description = "Print its version and text as JSON.") boolean json)
            throws IOException {
        var paths = Paths.ofSystem();
        byte[] document = version.isPresent() ? earlier(paths, version.get()).bytes()
                : VisibleConfig.document(paths, ActiveConfig.PROGRAM);
        if (json) {
            print(JsonText.of(JsonText.object("version", ClusterConfig.despiteErrors(new Draft(document).names().root())
                    .version(), "text", XmlText.readable(document))));
        } else {
            // As bytes, since the file names its own encoding.
            System.out.writeBytes(document);
            System.out.flush();
        }
        return 0;
    }

    @Command(name = "apply", description = "Make a file the next version, unless it is the active one.")
    int apply(@Mixin ChangeOptions options,
            @Parameters(paramLabel = "FILE", description = "Its config_version is ignored; - is standard input.")
            String file) throws IOException, InterruptedException {
        var template = Template.read(file);
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            return new ConfigChange(active, template.over(active.config(), System.currentTimeMillis()),
                    "quorate config apply", Optional.of(template.name())).plan();
        });
    }

    @Command(name = "edit", description = "Open a copy of cluster.conf in $VISUAL or $EDITOR, and apply it.")
    int edit(@Mixin ChangeOptions options) throws IOException, InterruptedException {
        var active = ActiveConfig.read(Paths.ofSystem());
        // Only its owner can read a temporary file.
        Path copy = Files.write(Files.createTempFile("cluster-", ".conf"), active.draft().bytes());
        try {
            runEditor(copy);
            var template = Template.read(copy.toString());
            return options.run(_ -> {
                var now = ActiveConfig.read(active.paths());
                if (now.config().version() != active.config().version()) {
                    throw new IOException("somebody has applied version " + now.config().version() + " meanwhile;"
                            + " 'ccs_tool diff " + active.config().version() + "' shows what your copy lacks");
                }
                return new ConfigChange(active, template.draft(), "quorate config edit", Optional.of(template.name()))
                        .plan().then(new PlannedChange(Effect.NONE, false, false, _ -> Files.delete(copy)));
            });
        } finally {
            if (Files.exists(copy) && !Arrays.equals(Files.readAllBytes(copy), active.draft().bytes())) {
                options.progress().println("Your edit is in " + copy + "; 'quorate config apply' takes that file.");
            } else {
                Files.deleteIfExists(copy);
            }
        }
    }

    /** The variable may hold options, so the shell reads it, as it does for git and sudoedit. */
    private static void runEditor(Path file) throws IOException, InterruptedException {
        int status = new ProcessBuilder("sh", "-c", "eval \"${VISUAL:-${EDITOR:-vi}}\" '\"$0\"'", file.toString())
                .inheritIO().start().waitFor();
        if (status != 0) {
            throw new IOException("the editor has exited with " + status + ", so nothing was changed; EDITOR names it");
        }
    }

    @Command(name = "history", description = "List the versions, with their time and author.")
    int history(@Option(names = "--json", description = "Print JSON.") boolean json) throws IOException {
        try (var ccsd = ActiveConfig.connect(Paths.ofSystem())) {
            var changes = ccsd.history();
            print(json ? JsonText.of(JsonText.object("versions", changes.stream().map(one -> JsonText.object(
                            "version", one.version(), "atMs", one.atMillis(), "node", one.node(), "by", one.by(),
                            "how", one.how())).toList()))
                    : String.join("\n", HistoryText.lines(changes)) + "\n");
        }
        return 0;
    }

    @Command(name = "rollback", description = "Make an earlier version the next one. Drained nodes stay drained.")
    int rollback(@Mixin ChangeOptions options, @Parameters(arity = "0..1", paramLabel = "VERSION",
            description = "By default the one before the active one.") Optional<Integer> version)
            throws IOException, InterruptedException {
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            int wanted = version.isPresent() ? version.get() : previous(active);
            var draft = earlier(paths, wanted).edited((edit, names) ->
                    names.nodeElements().forEach(node -> edit.remove(node, NodeConfig.MAINTENANCE)));
            return new ConfigChange(active, new Template("", draft.bytes())
                    .over(active.config(), System.currentTimeMillis()), "rollback to version " + wanted).plan();
        });
    }

    private static int previous(ActiveConfig active) throws IOException {
        try (var ccsd = ActiveConfig.connect(active.paths())) {
            return ccsd.history().stream().mapToInt(Change::version).filter(one -> one < active.config().version())
                    .max().orElseThrow(() -> new IOException("this node knows no earlier version"));
        }
    }

    private static Draft earlier(Paths paths, int version) throws IOException {
        try (var ccsd = ActiveConfig.connect(paths)) {
            return new Draft(ccsd.version(Integer.toString(version)).document());
        } catch (RefusedException unknown) {
            throw new WrongInput("this node has no version " + version + "; 'quorate config history' lists them");
        }
    }

    private void print(String text) {
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
    }
}

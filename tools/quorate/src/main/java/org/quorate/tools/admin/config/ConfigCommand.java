package org.quorate.tools.admin.config;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.config.edit.Outline;
import org.quorate.config.xml.XmlText;
import org.quorate.health.read.VisibleConfig;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.ConfigChange;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.ccs.HistoryText;
import org.quorate.tools.cli.JsonText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command lines of {@code quorate config}. */
@Command(name = "config", addMethodSubcommands = false,
        description = "Show, compare, edit, apply or roll back cluster.conf.")
public final class ConfigCommand {
    @Spec
    private CommandSpec spec;

    /** For picocli. */
    public ConfigCommand() {}

    @Command(name = "show", description = "Print the active cluster.conf, or an earlier version.")
    int show(@Parameters(arity = "0..1", paramLabel = "VERSION") Optional<Integer> version,
            @Option(names = "--plain", description = "Leave out the comment that names the copied version.")
            boolean plain,
            @Option(names = "--json", description = "Print its version and text as JSON.") boolean json)
            throws IOException {
        var paths = Paths.ofSystem();
        byte[] document = version.isPresent() ? new StoredVersions(paths).file(version.get()).bytes()
                : VisibleConfig.document(paths, ActiveConfig.PROGRAM);
        var root = new Draft(document).names().root();
        int number = ClusterConfig.despiteErrors(root).version();
        if (json) {
            print(JsonText.of(JsonText.object("version", number, "text", XmlText.readable(document))));
        } else {
            boolean exact = plain || version.isPresent() || root.attribute(Outline.ATTRIBUTE).isPresent();
            // As bytes, since the file names its own encoding.
            System.out.writeBytes(exact ? document : CopyMark.add(document, number));
            System.out.flush();
        }
        return 0;
    }

    @Command(name = "apply", description = "Make a file the next version, unless it is the active one.")
    int apply(@Mixin ChangeOptions options,
            @Parameters(paramLabel = "FILE", description = "It gets the next config_version; - is standard input.")
            String file,
            @Option(names = "--if-version", paramLabel = "VERSION", description = "Fail unless this one is active.")
            Optional<Integer> base,
            @Option(names = "--comment", paramLabel = "TEXT", description = "The reason, for the history.")
            Optional<String> comment) throws IOException, InterruptedException {
        var template = Template.read(file);
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            if (base.isPresent()) {
                EditSession.requireVersion(active, base.get());
            }
            return template.plan(active, comment, base.isPresent());
        });
    }

    @Command(name = "edit", description = "Open a copy of cluster.conf in $VISUAL or $EDITOR, and apply it.")
    int edit(@Mixin ChangeOptions options) throws IOException, InterruptedException {
        return new EditSession(ActiveConfig.read(Paths.ofSystem()), options).run();
    }

    @Command(name = "set", description = "Change totem, quorumd, fence_daemon, notify or a fencedevice:NAME.",
            footer = "%nExample: quorate config set totem token=16000")
    int set(@Mixin ChangeOptions options, @Parameters(arity = "1..*", paramLabel = "SECTION|KEY=VALUE",
            description = "Each section is followed by its settings. An empty value removes one.") List<String> words)
            throws IOException, InterruptedException {
        var sections = SectionWords.parse(words);
        return options.run(paths -> {
            var active = ActiveConfig.read(paths);
            var draft = active.draft();
            for (var section : sections) {
                draft = section.edit(draft);
            }
            return new ConfigChange(active, draft, "quorate config set").plan();
        });
    }

    @Command(name = "diff", description = "Show the last change, the changes since a version, or those of a file.")
    int diff(@Parameters(arity = "0..1", paramLabel = "VERSION|FILE") Optional<String> first,
            @Parameters(arity = "0..1", paramLabel = "VERSION|FILE", description = "By default the active version.")
            Optional<String> second,
            @Option(names = "--json", description = "Print the changed settings and lines as JSON.") boolean json)
            throws IOException {
        var comparison = Comparison.of(ActiveConfig.read(Paths.ofSystem()),
                Stream.concat(first.stream(), second.stream()).toList());
        print(json ? comparison.json() : comparison.lines().stream().map(line -> line + "\n")
                .collect(Collectors.joining()));
        return 0;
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
            var stored = new StoredVersions(paths);
            int wanted = version.isPresent() ? version.get() : stored.before(active.config().version());
            var draft = stored.file(wanted).edited((edit, names) ->
                    names.nodeElements().forEach(node -> edit.remove(node, NodeConfig.MAINTENANCE)));
            return new ConfigChange(active, new Template("", draft.bytes())
                    .over(active.config(), System.currentTimeMillis()), "rollback to version " + wanted).plan();
        });
    }

    private void print(String text) {
        spec.commandLine().getOut().print(text);
        spec.commandLine().getOut().flush();
    }
}

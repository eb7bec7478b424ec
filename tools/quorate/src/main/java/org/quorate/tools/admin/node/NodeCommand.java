package org.quorate.tools.admin.node;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.tools.admin.change.ChangeOptions;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.change.Settings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command lines of {@code quorate node}. */
@Command(name = "node", addMethodSubcommands = false,
        description = "Add, remove, drain, patch or fence a node, or ask why it was lost.")
public final class NodeCommand {
    private static final String NODE = "NODE";

    /** For picocli. */
    public NodeCommand() {}

    @Command(name = "add", description = "Check a machine, add it to cluster.conf, give it the key, and start it.",
            footer = "%nExample: quorate node add node4 ip=192.168.100.124")
    int add(@Mixin ChangeOptions options, @Parameters(index = "0", paramLabel = "HOST") String node,
            @Parameters(index = "1..*", arity = "0..*", paramLabel = "[DEVICE:]KEY=VALUE",
                    description = "The fence parameters in which the nodes differ.") List<String> words,
            @Option(names = "--altname", paramLabel = "NAME", description = "Its name on the second link.")
            Optional<String> altname) throws IOException, InterruptedException {
        var values = Settings.parse(words == null ? List.of() : words);
        return options.run(paths -> new NodeChanges(paths, options.steps())
                .add(node, altname, values, options.overrides(Key.FENCE_DEVICE)));
    }

    @Command(name = "remove", description = "Stop a node, take its key away, and remove it from cluster.conf.")
    int remove(@Mixin ChangeOptions options, @Parameters(paramLabel = NODE) String node)
            throws IOException, InterruptedException {
        return options.run(paths -> new NodeChanges(paths, options.steps()).remove(node));
    }

    @Command(name = "rename", description = "Stop a node, and let it join under a name that resolves to it too.")
    int rename(@Mixin ChangeOptions options, @Parameters(paramLabel = NODE) String node,
            @Parameters(paramLabel = "HOST") String name) throws IOException, InterruptedException {
        return options.run(paths -> new NodeChanges(paths, options.steps()).rename(node, name));
    }

    @Command(name = "drain", description = "Move a node's services away, and keep it empty, also over a reboot.")
    int drain(@Mixin ChangeOptions options, @Parameters(paramLabel = NODE) String node)
            throws IOException, InterruptedException {
        return options.run(paths -> new NodeChanges(paths, options.steps()).drainByHand(node, true));
    }

    @Command(name = "resume", description = "Let a drained node run services again.")
    int resume(@Mixin ChangeOptions options, @Parameters(paramLabel = NODE) String node)
            throws IOException, InterruptedException {
        return options.run(paths -> new NodeChanges(paths, options.steps()).drainByHand(node, false));
    }

    @Command(name = "fence", description = "Cut a node off by its fence methods.")
    int fence(@Mixin ChangeOptions options, @Parameters(paramLabel = NODE) String node)
            throws IOException, InterruptedException {
        return options.run(paths -> new NodeChanges(paths, options.steps()).fence(node));
    }
}

package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.walk.WalkMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate node patch}. */
@Command(name = "patch", description = "Drain one node after the other, run a command there, and reboot it.",
        showEndOfOptionsDelimiterInUsageHelp = true,
        footer = "%nExample: quorate node patch --reboot -- dnf -y upgrade")
public final class PatchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;
    @Mixin
    private WalkOptions options;
    @Parameters(paramLabel = "COMMAND", description = "It runs as root, without input. One word is a line for sh.")
    private List<String> command = new ArrayList<>();
    @Option(names = "--reboot", description = "Reboot each node after the command.")
    private boolean reboot;
    @Option(names = "--reboot-if", paramLabel = "LINE",
            description = "Reboot a node only if this line for sh then exits with 0 there, and not with 1.")
    private Optional<String> rebootIf = Optional.empty();
    @Option(names = "--only-if", paramLabel = "LINE",
            description = "Patch only the nodes on which this line for sh exits with 0, and not with 1.")
    private Optional<String> onlyIf = Optional.empty();

    /** For picocli. */
    public PatchCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        var words = spec.root().commandLine().getParseResult().originalArgs();
        boolean reboots = reboot || rebootIf.isPresent();
        if (command.size() != (words.contains("--") ? words.size() - words.indexOf("--") - 1 : 0)) {
            throw new WrongInput("the command follows '--', and a node follows '--node'");
        } else if (String.join("", command).isBlank() && !reboots && !options.meansOpenWalk()) {
            throw new WrongInput("give --reboot, or '--' and a command, or both");
        } else if (Stream.concat(onlyIf.stream(), rebootIf.stream()).anyMatch(String::isBlank)) {
            throw new WrongInput("'--only-if' and '--reboot-if' take a line for sh, which must not be empty");
        }
        return options.run(new WalkRequest(reboots ? WalkMode.PATCH_AND_REBOOT : WalkMode.PATCH, List.of(), List.of(),
                command, onlyIf, rebootIf));
    }
}

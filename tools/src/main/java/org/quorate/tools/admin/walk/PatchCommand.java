package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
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

    /** For picocli. */
    public PatchCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        var words = spec.root().commandLine().getParseResult().originalArgs();
        if (command.size() != (words.contains("--") ? words.size() - words.indexOf("--") - 1 : 0)) {
            throw new WrongInput("the command follows '--', and a node follows '--node'");
        } else if (String.join("", command).isBlank() && !reboot && !options.aborts()) {
            throw new WrongInput("give --reboot, or '--' and a command, or both");
        }
        return options.run(reboot ? WalkMode.PATCH_AND_REBOOT : WalkMode.PATCH, List.of(), command);
    }
}

package org.quorate.tools.admin;

import java.io.IOException;
import java.util.List;
import org.quorate.cli.GarbledArguments;
import org.quorate.system.Version;
import org.quorate.tools.admin.check.AcceptCommand;
import org.quorate.tools.admin.check.CheckCommand;
import org.quorate.tools.admin.report.ReportCommand;
import org.quorate.tools.admin.setup.FenceProbe;
import org.quorate.tools.admin.setup.PortProbe;
import org.quorate.tools.admin.setup.SetupCommand;
import org.quorate.tools.cli.Errno;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;

/** {@code quorate}: tasks that span all nodes. quorate(8). */
@Command(name = "quorate", versionProvider = Quorate.VersionLine.class, mixinStandardHelpOptions = true,
        scope = ScopeType.INHERIT, description = "Sets up a cluster, checks it, reports on it, or shows a failover.",
        subcommands = {SetupCommand.class, CheckCommand.class, AcceptCommand.class, ReportCommand.class,
            DemoCommand.class, AutoComplete.GenerateCompletion.class, PortProbe.class, FenceProbe.class})
public final class Quorate {
    private Quorate() {}

    static final class VersionLine implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"quorate " + Version.NUMBER};
        }
    }

    /** Runs it. */
    public static void main(String[] args) {
        GarbledArguments.refusal(List.of(args)).ifPresent(line -> {
            System.err.println("quorate: " + line);
            System.exit(CommandLine.ExitCode.USAGE);
        });
        System.exit(commandLine().execute(args));
    }

    /** The command with its sub-commands, ready to be executed. */
    public static CommandLine commandLine() {
        return new CommandLine(new Quorate()).setExpandAtFiles(false).setPosixClusteredShortOptionsAllowed(false)
                .setParameterExceptionHandler((wrong, _) -> {
                    var command = wrong.getCommandLine();
                    String name = command.getCommandSpec().qualifiedName();
                    command.getErr().println(name + ": " + wrong.getMessage() + "; see '" + name + " --help'");
                    return command.getCommandSpec().exitCodeOnInvalidInput();
                })
                .setExecutionExceptionHandler((failure, command, _) -> {
                    if (!(failure instanceof IOException cause)) {
                        throw failure;
                    }
                    command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + Errno.inWords(cause));
                    return command.getCommandSpec().exitCodeOnExecutionException();
                });
    }
}

package org.quorate.simulation;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Prints what happens in a simulated cluster. */
@Command(name = "quorate replay", sortOptions = false, abbreviateSynopsis = true,
        description = "Simulates a cluster under faults and prints what happens. The same seed gives the same run.",
        exitCodeListHeading = "Exit status:%n",
        exitCodeList = {"0:all invariants held", "1:an invariant was broken", "2:wrong arguments"})
public final class ClusterSim {
    @Parameters(paramLabel = "SEED", description = "The number that decides all faults and delays.")
    private long seed;

    @Option(names = "--minutes", paramLabel = "N", description = "Simulated minutes (default: ${DEFAULT-VALUE}).")
    private long minutes = Scenario.MINUTES;

    @ArgGroup(heading = "Scenario, at most one:%n")
    private ScenarioOptions scenario = new ScenarioOptions();

    @Option(names = "--completion", help = true, description = "Print a completion script for bash.")
    private boolean completion;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Print this help.")
    private boolean help;

    private ClusterSim() {}

    /** Exits with 0 when nothing is broken, 1 when something is, 2 when the arguments make no sense. */
    public static void main(String[] args) {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        System.exit(run(List.of(args), out));
    }

    static int run(List<String> args, PrintStream out) {
        var command = new ClusterSim();
        var parser = new CommandLine(command).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true);
        try {
            parser.parseArgs(args.toArray(String[]::new));
            if (command.help || command.completion) {
                out.print(command.help ? parser.getUsageMessage() : completionScript());
                return 0;
            }
            return command.replay(out);
        } catch (ParameterException wrong) {
            out.println(wrong.getMessage() + "; try './quorate replay --help'");
        } catch (IOException unreadable) {
            out.println(unreadable.getMessage());
        }
        return 2;
    }

    private static String completionScript() {
        var launcher = new CommandLine(CommandSpec.create().name("quorate"));
        return AutoComplete.bash("quorate", launcher.addSubcommand("replay", new ClusterSim()));
    }

    private int replay(PrintStream out) throws IOException {
        try {
            var outcome = scenario.simulation(seed).tracedTo(out::println).run(Duration.ofMinutes(minutes));
            out.println(outcome);
            return 0;
        } catch (SimulationFailure failure) {
            out.println(failure.getMessage());
            if (failure.getCause() != null) {
                failure.getCause().printStackTrace(out);
            }
            return 1;
        }
    }
}

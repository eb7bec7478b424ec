package org.quorate.tools.admin;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.cli.Display;
import org.quorate.tools.cli.Table;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The help of {@code quorate} itself: its commands in groups, each group with examples. */
final class Overview {
    /** Every command that is not hidden stands in one group. */
    static final List<Group> GROUPS = List.of(
            new Group("Look at the cluster", List.of("status", "check", "history", "report"),
                    List.of("status", "status web")),
            new Group("Run services", List.of("service", "postgres", "agents"),
                    List.of("service add web ip address=192.168.100.30 systemd unit=nginx", "service move web node2")),
            new Group("Maintain it", List.of("node", "fence", "config", "pause", "resume", "start", "stop", "accept"),
                    List.of("node drain node2", "config edit")),
            new Group("Create and test it", List.of("setup", "open-firewall", "drill", "demo", "destroy"),
                    List.of("setup shop node1 node2 node3", "drill web")),
            new Group("Get help", List.of("help", "generate-completion"), List.of("help service add")));
    private static final int MOST_COLUMNS = 100;
    /** The names of the commands are padded to this, so that the groups line up. */
    private static final int NAME_WIDTH = 13;

    /** The examples are the words after {@code quorate}. */
    record Group(String title, List<String> commands, List<String> examples) {}

    private Overview() {}

    /** Puts the groups in the place of picocli's list of commands. */
    static void install(CommandLine quorate) {
        var sections = quorate.getHelpSectionMap();
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
        sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> text(quorate.getSubcommands()));
    }

    private static String text(Map<String, CommandLine> commands) {
        var terminal = Display.ofProcess();
        var display = new Display(Math.min(terminal.columns(), MOST_COLUMNS), terminal.colour());
        var lines = new ArrayList<String>();
        for (var group : GROUPS) {
            lines.add("");
            lines.add(display.painted(group.title() + ":", Display.Paint.BOLD));
            lines.addAll(Table.lines(group.commands().stream().map(name -> List.of(
                    "  " + name + " ".repeat(Math.max(0, NAME_WIDTH - name.length())),
                    String.join(" ", commands.get(name).getCommandSpec().usageMessage().description()))).toList(),
                    display, (_, cell) -> cell));
            group.examples().forEach(words -> lines.add("    $ quorate " + words));
        }
        return String.join("\n", lines) + "\n";
    }

    /** {@code quorate help}. */
    @Command(name = "help", description = "Print this overview, or the help of a command.")
    static final class HelpCommand implements Callable<Integer> {
        @Spec
        private CommandSpec spec;

        @Parameters(paramLabel = "COMMAND", description = "Such as: service add")
        private List<String> words = new ArrayList<>();

        @Override
        public Integer call() throws WrongInput {
            var command = Quorate.commandLine(words);
            for (String word : words) {
                var known = command.getSubcommands();
                if (!known.containsKey(word)) {
                    throw WrongInput.unknown("command", word, known.keySet(), "'quorate help' lists them");
                }
                command = known.get(word);
            }
            command.usage(spec.commandLine().getOut());
            return 0;
        }
    }
}

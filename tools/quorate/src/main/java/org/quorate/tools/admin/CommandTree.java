package org.quorate.tools.admin;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.quorate.tools.admin.agents.AgentsCommand;
import org.quorate.tools.admin.check.AcceptCommand;
import org.quorate.tools.admin.check.CheckCommand;
import org.quorate.tools.admin.config.ConfigCommand;
import org.quorate.tools.admin.fence.FenceCommand;
import org.quorate.tools.admin.history.HistoryCommand;
import org.quorate.tools.admin.history.LogProbe;
import org.quorate.tools.admin.node.DaemonsCommand;
import org.quorate.tools.admin.node.DestroyCommand;
import org.quorate.tools.admin.node.HandsOffCommand;
import org.quorate.tools.admin.node.NodeCommand;
import org.quorate.tools.admin.node.WhyCommand;
import org.quorate.tools.admin.postgres.PostgresCommand;
import org.quorate.tools.admin.report.ReportCommand;
import org.quorate.tools.admin.service.ServiceCommand;
import org.quorate.tools.admin.setup.FenceProbe;
import org.quorate.tools.admin.setup.FirewallCommand;
import org.quorate.tools.admin.setup.PlatformProbe;
import org.quorate.tools.admin.setup.PortProbe;
import org.quorate.tools.admin.setup.SetupCommand;
import org.quorate.tools.admin.status.StatusCommand;
import org.quorate.tools.admin.walk.DrillCommand;
import org.quorate.tools.admin.walk.Driver;
import org.quorate.tools.admin.walk.PatchCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The sub-commands of {@code quorate}. Reading all their options takes longer than most of them run. */
final class CommandTree {
    private static final List<Class<?>> COMMANDS = List.of(StatusCommand.class, CheckCommand.class,
            HistoryCommand.class, ServiceCommand.class, NodeCommand.class, FenceCommand.class, PostgresCommand.class,
            ConfigCommand.class, HandsOffCommand.Pause.class, HandsOffCommand.Resume.class, DaemonsCommand.Start.class,
            DaemonsCommand.Stop.class, AgentsCommand.class, AcceptCommand.class, DrillCommand.class, Driver.class,
            SetupCommand.class, FirewallCommand.class, ReportCommand.class, DemoCommand.class, DestroyCommand.class,
            Overview.HelpCommand.class, Completion.class, Completion.NextNames.class, PortProbe.class,
            FenceProbe.class, PlatformProbe.class, LogProbe.class);
    private static final List<Class<?>> FURTHER_OF_NODE = List.of(PatchCommand.class, WhyCommand.class);

    private CommandTree() {}

    static CommandLine whole() {
        return root(COMMANDS, _ -> true, List.of());
    }

    /** A command that these words do not name is left out, or has only what a list of commands shows of it. */
    static CommandLine forWords(List<String> words) {
        return root(namedFirst(COMMANDS, words), type -> words.contains(nameOf(type)),
                words.stream().skip(1).toList());
    }

    private static CommandLine root(List<Class<?>> commands, Predicate<Class<?>> needed, List<String> later) {
        var root = new CommandLine(new Quorate());
        // Behind an option, the second word is not the name of a sub-command.
        var verbs = commands.size() == 1 ? later : List.<String>of();
        commands.forEach(type -> root.addSubcommand(needed.test(type) ? withVerbs(type, verbs) : title(type)));
        if (commands.size() > 1) {
            Overview.install(root);
        }
        return root;
    }

    private static CommandLine withVerbs(Class<?> type, List<String> words) {
        var verbs = new ArrayList<AnnotatedElement>(CommandLine.getCommandMethods(type, null));
        if (type == NodeCommand.class) {
            verbs.addAll(FURTHER_OF_NODE);
        }
        var command = new CommandLine(type);
        namedFirst(verbs, words).forEach(command::addSubcommand);
        return command;
    }

    private static CommandLine title(Class<?> type) {
        var command = type.getAnnotation(Command.class);
        var spec = CommandSpec.create().name(command.name());
        spec.usageMessage().description(command.description()).hidden(command.hidden());
        return new CommandLine(spec);
    }

    /** The one that the first word names, or else all. */
    private static <T extends AnnotatedElement> List<T> namedFirst(List<T> commands, List<String> words) {
        var named = commands.stream().filter(one -> words.indexOf(nameOf(one)) == 0).toList();
        return named.isEmpty() ? commands : named;
    }

    private static String nameOf(AnnotatedElement command) {
        return command.getAnnotation(Command.class).name();
    }
}

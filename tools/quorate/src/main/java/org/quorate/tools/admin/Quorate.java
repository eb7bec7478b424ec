package org.quorate.tools.admin;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cli.GarbledArguments;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Spelling;
import org.quorate.system.Version;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.admin.check.CheckCommand;
import org.quorate.tools.admin.status.StatusCommand;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.JsonText;
import org.quorate.tools.cli.Table;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** {@code quorate}: the daily work, and the tasks that span all nodes. quorate(8). */
@Command(name = "quorate", versionProvider = Quorate.VersionLine.class, mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT, description = "Set up, show and operate a cluster.")
public final class Quorate {
    private static final String JSON = "--json";

    Quorate() {}

    static final class VersionLine implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"quorate " + Version.NUMBER};
        }
    }

    /** Runs a command line, and returns the exit status. */
    static int run(List<String> words) {
        var garbled = GarbledArguments.refusal(words);
        if (garbled.isPresent()) {
            System.err.println("quorate: " + garbled.get());
            return CommandLine.ExitCode.USAGE;
        }
        // Before anything can log: the default would write debug messages between the results.
        System.setProperty("logback.configurationFile", "org/quorate/tools/logback.xml");
        return commandLine(words).execute(words.toArray(String[]::new));
    }

    /** The command with all its sub-commands, ready to be executed. */
    public static CommandLine commandLine() {
        return withHandlers(CommandTree.whole());
    }

    /** The same with what these words need of the sub-commands. */
    static CommandLine commandLine(List<String> words) {
        return withHandlers(CommandTree.forWords(words));
    }

    private static CommandLine withHandlers(CommandLine line) {
        // Otherwise "stop" in "cluster stop" would be read as our command.
        Stream.concat(Stream.of(line), line.getSubcommands().values().stream())
                .forEach(one -> one.getCommandSpec().parser().stopAtUnmatched(!one.getSubcommands().isEmpty()));
        return line.setExpandAtFiles(false).setPosixClusteredShortOptionsAllowed(false)
                .setParameterExceptionHandler(Quorate::wrongUsage).setExecutionExceptionHandler(Quorate::failed);
    }

    private static int wrongUsage(ParameterException wrong, String[] words) {
        var command = wrong.getCommandLine();
        if (words.length == 0) {
            command.usage(command.getOut());
            return command.getCommandSpec().exitCodeOnInvalidInput();
        }
        var commands = command.getSubcommands().entrySet().stream()
                .filter(one -> !one.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey).toList();
        var known = Stream.concat(command.getCommandSpec().optionsMap().keySet().stream(), commands.stream()).toList();
        var unknown = wrong instanceof CommandLine.UnmatchedArgumentException unmatched
                ? unmatched.getUnmatched().stream().findFirst() : Optional.<String>empty();
        var near = OtherVerbs.ours(List.of(words)).map(ours -> "did you mean 'quorate " + ours + "'?")
                .or(() -> unknown.filter(word -> !word.matches("-.")).flatMap(word -> Spelling.near(word, known)))
                .or(() -> unknown.filter(_ -> command.getCommandSpec().usageMessage()
                        .showEndOfOptionsDelimiterInUsageHelp()).map(_ -> "put '--' before the command to run"));
        boolean bare = !commands.isEmpty() && wrong.getClass() == ParameterException.class;
        String what = bare ? "name one of its commands: " + String.join(", ", commands) : wrong.getMessage();
        // picocli's own message would repeat all further words, and so a password.
        tell(command, unknown.filter(word -> !command.getSubcommands().isEmpty() && !word.startsWith("-"))
                .map(word -> "there is no command " + Problem.quoted(word)).orElse(what) + "; "
                + near.orElse("see '" + command.getCommandSpec().qualifiedName() + " --help'"), List.of(words));
        return command.getCommandSpec().exitCodeOnInvalidInput();
    }

    private static int failed(Exception failure, CommandLine command, CommandLine.ParseResult parsed) throws Exception {
        if (!(failure instanceof IOException cause)) {
            throw failure;
        }
        boolean ownWords = cause instanceof WrongInput || cause.getClass() == IOException.class;
        // Such as pcs's "status nodes", which names no service.
        var hint = OtherVerbs.ours(parsed.originalArgs()).filter(_ -> command.getCommand() instanceof StatusCommand)
                .map(ours -> "there is no such service; did you mean 'quorate " + ours + "'?");
        tell(command, hint.orElse(ownWords ? String.valueOf(cause.getMessage()) : Errno.inWords(cause)),
                parsed.originalArgs());
        return cause instanceof WrongInput ? command.getCommandSpec().exitCodeOnInvalidInput()
                : command.getCommandSpec().exitCodeOnExecutionException();
    }

    /** A program that has asked {@code check} for JSON has always got none with such a failure. */
    private static void tell(CommandLine command, String message, List<String> words) {
        command.getErr().println(command.getCommandSpec().qualifiedName() + ": " + Table.printable(message));
        if (words.contains(JSON) && !(command.getCommand() instanceof CheckCommand)) {
            command.getOut().print(JsonText.of(JsonText.object("result", "failed", "message", message)));
            command.getOut().flush();
        }
    }
}

package org.quorate.conga.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.quorate.cli.GarbledArguments;
import org.quorate.conga.http.ApiException;
import org.quorate.system.Version;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** Runs a Picocli command. It exits with 0, with 1 after a failure, or with 2 after a usage error. */
public final class Program {
    private static final String USAGE = "usage";

    private Program() {}

    /** Runs a command or one of its sub-commands, and exits. */
    public static void main(Object command, String[] arguments) {
        logWarningsOnly();
        var parser = parse(command, arguments);
        try {
            System.exit(new CommandLine.RunLast().execute(parser.getParseResult()));
        } catch (ParameterException wrong) {
            refuse(parser, wrong);
        } catch (CommandLine.ExecutionException failed) {
            if (!(failed.getCause() instanceof ApiException || failed.getCause() instanceof IOException)) {
                throw failed;
            }
            System.err.println(parser.getCommandName() + ": " + describe(failed.getCause()));
            System.exit(1);
        }
    }

    /** Fills in a command's options. Exits after a usage error, and after printing help, version or completion. */
    public static CommandLine parse(Object command, String[] arguments) {
        var parser = new CommandLine(command).setExpandAtFiles(false).setOverwrittenOptionsAllowed(true)
                .setCaseInsensitiveEnumValuesAllowed(true);
        var spec = parser.getCommandSpec().version(parser.getCommandName() + " " + Version.NUMBER);
        spec.usageMessage().sortOptions(false).abbreviateSynopsis(true);
        spec.addOption(OptionSpec.builder("-V").versionHelp(true).description("Print the version.").build());
        spec.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).scopeType(ScopeType.INHERIT)
                .description("Print this help.").build());
        spec.addOption(OptionSpec.builder("--completion").help(true)
                .description("Print a completion script for bash.").build());
        try {
            GarbledArguments.refusal(List.of(arguments)).ifPresent(line -> {
                throw new ParameterException(parser, line);
            });
            var parsed = parser.parseArgs(arguments);
            if (parsed.hasMatchedOption("--completion")) {
                System.out.print(AutoComplete.bash(spec.name(), parser));
                System.exit(0);
            } else if (CommandLine.printHelpIfRequested(parsed)) {
                System.exit(0);
            }
        } catch (ParameterException wrong) {
            refuse(parser, wrong);
        }
        return parser;
    }

    private static void refuse(CommandLine parser, ParameterException wrong) {
        System.err.printf("%1$s: %2$s; try '%1$s -h'%n", parser.getCommandName(), describe(wrong));
        System.exit(2);
    }

    /** Keeps the libraries' debug messages off standard output. */
    public static void logWarningsOnly() {
        System.setProperty("logback.configurationFile", "org/quorate/conga/logback.xml");
    }

    public static ApiException usage(String problem) {
        return new ApiException(400, USAGE, problem);
    }

    public static boolean isUsage(Exception failure) {
        return failure instanceof ApiException refused && refused.code().equals(USAGE);
    }

    /** One line for a failure. Java's file errors name only the file. */
    public static String describe(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return switch (failure) {
            case AccessDeniedException _ -> message + ": permission denied; check its owner, or run this as root";
            case NoSuchFileException _ -> message + ": no such file; check the name";
            // Only the first word: a password may follow.
            case UnmatchedArgumentException unknown ->
                (unknown.isUnknownOption() ? "unknown option " : "unexpected argument ")
                        + unknown.getUnmatched().getFirst().split("=", 2)[0];
            case ParameterException _ -> Character.toLowerCase(message.charAt(0)) + message.substring(1);
            default -> message;
        };
    }
}

package org.quorate.conga.cli;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.quorate.cli.CommandLine;
import org.quorate.conga.http.ApiException;
import org.quorate.daemon.Daemon;

/** Runs a command. It exits with 0, with 1 after a failure, or with 2 after a usage error. */
public final class Command {
    private static final String USAGE = "usage";

    private Command() {}

    /** The work of a command. */
    @FunctionalInterface
    public interface Body {
        void run(CommandLine line) throws IOException, InterruptedException;
    }

    /** Parses the options, given as for getopt(3), runs the body and exits. */
    public static void main(String name, String help, String letters, String[] arguments, Body body) {
        logWarningsOnly();
        try {
            var line = CommandLine.read(letters + "hV", List.of(new CommandLine.LongOption("help", 'h', false)),
                    List.of(arguments));
            line.mistake().ifPresent(wrong -> {
                throw usage(wrong.lacksArgument() ? "option " + wrong.option() + " requires an argument"
                        : "unknown option " + wrong.option());
            });
            if (line.has('h') || line.has('V')) {
                System.out.print(line.has('h') ? help : name + " " + Daemon.VERSION + "\n");
            } else {
                body.run(line);
            }
            System.exit(0);
        } catch (ApiException | IOException | InterruptedException failed) {
            System.err.println(name + ": " + describe(failed) + (isUsage(failed) ? "; try '" + name + " -h'" : ""));
            System.exit(isUsage(failed) ? 2 : 1);
        }
    }

    /** Keeps the libraries' debug messages off standard output. */
    public static void logWarningsOnly() {
        System.setProperty("logback.configurationFile", "org/quorate/conga/logback.xml");
    }

    /** The first word, if it is one of the verbs and has the number of arguments given for it. */
    public static String verb(CommandLine line, Map<String, Integer> verbs) {
        String verb = line.words().stream().findFirst().filter(verbs::containsKey)
                .orElseThrow(() -> usage("name one of " + String.join(", ", new TreeSet<>(verbs.keySet()))));
        if (line.words().size() != 1 + verbs.get(verb)) {
            throw usage("wrong number of arguments for " + verb);
        }
        return verb;
    }

    public static ApiException usage(String problem) {
        return new ApiException(400, USAGE, problem);
    }

    public static boolean isUsage(Exception failure) {
        return failure instanceof ApiException refused && refused.code().equals(USAGE);
    }

    /** One line for a failure. Java's file errors name only the file. */
    public static String describe(Exception failure) {
        return failure.getMessage() + switch (failure) {
            case AccessDeniedException _ -> ": permission denied; run this as root";
            case NoSuchFileException _ -> ": no such file; check the name";
            default -> "";
        };
    }
}

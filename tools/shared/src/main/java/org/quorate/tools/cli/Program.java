package org.quorate.tools.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.quorate.cli.CommandLine;
import org.quorate.system.Version;

/**
 * A command's way to speak: prints its help and its version, and says what is wrong with its command line.
 *
 * @param name    of the program
 * @param letters of its options, as for {@link CommandLine#read}, with h and V
 * @param help    what {@code -h} and {@code --help} print
 */
public record Program(String name, String letters, String help, PrintStream out, PrintStream err) {
    private static final List<CommandLine.LongOption> LONG_OPTIONS = List.of(
            new CommandLine.LongOption("help", 'h', false), new CommandLine.LongOption("version", 'V', false));

    /** What it does once its command line is understood. */
    @FunctionalInterface
    public interface Work {
        /** The answer is the exit status. */
        int run(CommandLine line) throws IOException, InterruptedException;
    }

    /** Reads the command line and does the work; the answer is the exit status. */
    public int run(List<String> arguments, Work work) {
        try {
            var line = CommandLine.read(letters, LONG_OPTIONS, arguments);
            line.check();
            if (line.has('h')) {
                out.print(help);
                return 0;
            }
            if (line.has('V')) {
                out.println(name + " " + Version.NUMBER);
                return 0;
            }
            return work.run(line);
        } catch (CommandLine.Wrong wrong) {
            fail(wrong.getMessage());
            err.println("Please use '-h' for usage.");
            return 1;
        } catch (IOException failed) {
            return fail(Errno.inWords(failed));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return 1;
        }
    }

    /** Ends a command that has no shutdown hooks. {@link System#exit} would first search every jar for a logger. */
    public static void exit(int status) {
        System.out.flush();
        System.err.flush();
        Runtime.getRuntime().halt(status);
    }

    /** Says why it failed, in one line; the answer is 1. */
    public int fail(String what) {
        err.println(name + ": " + what);
        return 1;
    }
}

package org.quorate.tools.cli;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.quorate.cli.CommandLine;
import org.quorate.daemon.Daemon;

/**
 * A command's way to speak: prints its help and its version, and says what is wrong with its command line.
 *
 * @param name    of the program
 * @param letters of its options, as for {@link CommandLine#read}, with h and V
 * @param help    what {@code -h} and {@code --help} print
 */
public record Program(String name, String letters, String help, PrintStream out, PrintStream err) {
    private static final int THREAD_END_MILLIS = 5;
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
                out.println(name + " " + Daemon.VERSION);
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

    /**
     * Ends a command that has no shutdown hooks. {@link System#exit} would first open every jar in search of a logger.
     */
    public static void exit(int status) {
        System.out.flush();
        System.err.flush();
        awaitOtherThreads();
        Runtime.getRuntime().halt(status);
    }

    /** The JVM sleeps 10 ms at its end if a thread is in a system call, like the reader of a socket just closed. */
    private static void awaitOtherThreads() {
        var threads = new Thread[Thread.activeCount()];
        int count = Thread.enumerate(threads);
        try {
            for (int i = 0; i < count; i++) {
                if (threads[i] != Thread.currentThread()) {
                    threads[i].join(THREAD_END_MILLIS);
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Says why it failed, in one line; the answer is 1. */
    public int fail(String what) {
        err.println(name + ": " + what);
        return 1;
    }
}

package org.quorate.tools.admin.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.quorate.cause.FailureCause;
import org.quorate.cause.LoginRemedy;
import org.quorate.system.ChildProcess;

/** A root shell on a node. Credentials belong on its standard input, because every user can read a command line. */
public record NodeShell(String name) {
    static final String ENVIRONMENT = "export LC_ALL=C.UTF-8 PATH=/usr/sbin:/sbin:$PATH; umask 022\n";

    private static final int NO_ANSWER = 124;
    /** No process exits with this. */
    private static final int FOREIGN = 256;

    /** The exit status and output of a script. */
    public record Result(int status, String out, String err) {
        /** The result on a machine of another cluster, where the script was not run. */
        static Result foreign(String why) {
            return new Result(FOREIGN, "", why);
        }

        public boolean success() {
            return status == 0;
        }

        /** Whether the machine belongs to another cluster. */
        public boolean isForeign() {
            return status == FOREIGN;
        }

        /** The cause of a failure, in one line, with the remedy if ssh or sudo has refused. */
        public String reason() {
            return isForeign() ? err
                    : complaint().orElseGet(() -> FailureCause.of(out).textOr("exit status " + status));
        }

        /** The same if the standard error tells it. */
        public Optional<String> complaint() {
            return Optional.of(LoginRemedy.explain(FailureCause.of(err))).filter(text -> !text.isEmpty());
        }
    }

    /** Whether a word can be a host name or an address. Such a word is also safe in a script and as a file name. */
    public static boolean isHostName(String word) {
        return word.matches("\\w[\\w.:-]*");
    }

    /** Applies an action to all items at the same time, and returns the results in their order. */
    public static <T, R> List<R> inParallel(List<T> items, Function<T, R> action) {
        try (var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().name("node-", 1).factory())) {
            var running = items.stream().map(item -> CompletableFuture.supplyAsync(() -> action.apply(item), threads));
            return running.toList().stream().map(CompletableFuture::join).toList();
        }
    }

    /** A word as the shell reads it back unchanged. */
    public static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }

    /** Runs a script to its end, or kills it at the limit. An unreachable node is a failed result. */
    public Result run(String script, String input, Duration limit) {
        return isThisMachine() ? execute(List.of("sh", "-c", ENVIRONMENT + script), input, limit)
                : SshLogins.OF_THIS_PROCESS.run(name, ENVIRONMENT + script, input, limit);
    }

    /** Runs a script on this machine, with the terminal of this process. Returns its exit status. */
    public static int runAtTerminal(String script) throws IOException, InterruptedException {
        return new ProcessBuilder("sh", "-c", ENVIRONMENT + script).inheritIO().start().waitFor();
    }

    static Result execute(List<String> command, String input, Duration limit) {
        try {
            var child = ChildProcess.start(new ProcessBuilder(command));
            var out = new ByteArrayOutputStream();
            var err = new ByteArrayOutputStream();
            child.copyOutputTo(out);
            child.copyErrorsTo(err);
            // A script that ends without reading its input reports why by its exit status.
            child.feed(input, _ -> {});
            var status = child.await(limit);
            String errors = err.toString(UTF_8);
            return status.isPresent() ? new Result(status.getAsInt(), out.toString(UTF_8), errors)
                    : new Result(NO_ANSWER, "", errors.substring(0, errors.lastIndexOf('\n') + 1)
                            + "not finished within " + limit.toSeconds() + " s");
        } catch (IOException failed) {
            return new Result(1, "", failed.getMessage());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return new Result(1, "", "interrupted");
        }
    }

    /** Whether the name leads to this machine. */
    public boolean isThisMachine() {
        try {
            var address = InetAddress.getByName(name);
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            // ssh may still know the name from its own configuration.
            return false;
        }
    }
}

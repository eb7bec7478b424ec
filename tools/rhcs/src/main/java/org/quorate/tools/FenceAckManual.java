package org.quorate.tools;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.fence.FileSystemRisk;
import org.quorate.tools.fence.RunningVictim;
import org.quorate.wire.RefusedException;

/** {@code fence_ack_manual}: a person vouches that a node is off. fence_ack_manual(8). */
public final class FenceAckManual {
    private static final String HELP = """
            Usage: fence_ack_manual [-O] [--even-if-running] [-n] <nodename>

              -n <nodename>  the node that is powered off, or disconnected from everything shared
              -O             do not ask for confirmation
              --even-if-running
                             confirm it even if the node's cmand still answers
              -h, --help     print this help
              -V             print the version

            Confirms that a node is off when fencing fails. It takes effect once an agent has failed or hangs,
            and applies only to the current failure.
            If the node is still running, this can corrupt data.
            """;

    /** {@code -h} ends with 1, as it always did. */
    private static final char LONG_HELP = 'H';
    private static final char EVEN_IF_RUNNING = 'R';
    private static final List<CommandLine.LongOption> LONG_OPTIONS = List.of(
            new CommandLine.LongOption("help", LONG_HELP, false), new CommandLine.LongOption("version", 'V', false),
            new CommandLine.LongOption("even-if-running", EVEN_IF_RUNNING, false));

    private final Paths paths;
    private final BufferedReader in;
    private final PrintStream out;
    private final PrintStream err;

    FenceAckManual(Paths paths, BufferedReader in, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.in = in;
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.exit(new FenceAckManual(Paths.ofSystem(), in, System.out, System.err)
                .run(List.of(args)));
    }

    int run(List<String> arguments) {
        try {
            var line = CommandLine.read("hVOqen:s:", LONG_OPTIONS, arguments);
            line.check();
            if (line.has(LONG_HELP)) {
                out.print(HELP);
                return 0;
            }
            if (line.has('V')) {
                out.println("fence_ack_manual " + Version.NUMBER);
                return 0;
            }
            // A node that cluster.conf has forgotten is shown as "node 3".
            var node = line.value('n').or(() -> Optional.of(String.join(" ", line.words())))
                    .filter(name -> !name.isBlank());
            if (line.has('h') || node.isEmpty()) {
                out.print(HELP);
                return 1;
            }
            return line.has('O') || isCertain(node.get()) ? acknowledge(node.get(), line.has(EVEN_IF_RUNNING))
                    : fail("Aborted.");
        } catch (CommandLine.Wrong wrong) {
            err.println("fence_ack_manual: " + wrong.getMessage());
            out.print(HELP);
            return 1;
        } catch (IOException unread) {
            return fail("fence_ack_manual: " + Errno.inWords(unread));
        }
    }

    private boolean isCertain(String node) throws IOException {
        out.print("About to override fencing for " + node + ".\n");
        out.print("Improper use of this command can cause severe file system damage.\n");
        var config = ClusterFile.read(paths.clusterConf()).root().map(ClusterConfig::despiteErrors);
        FileSystemRisk.of(paths, config, node).ifPresent(risk -> out.print("In this cluster, " + risk + ".\n"));
        out.print("\n");
        out.flush();
        err.print("Continue [NO/absolutely]? ");
        err.flush();
        return "absolutely".equals(in.readLine());
    }

    private int acknowledge(String node, boolean evenIfRunning) throws IOException {
        var refused = new StringBuilder();
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_ack_manual")) {
            Deadline.in(-1).await(() -> isTaken(fenced, node, evenIfRunning, refused),
                    () -> err.println("fence_ack_manual: waiting: " + refused));
        } catch (UnknownNodeException unknown) {
            return fail("fence_ack_manual: " + unknown.getMessage());
        } catch (IOException missing) {
            return fail("fence_ack_manual: can't communicate with fenced");
        }
        out.print("Done\n");
        return 0;
    }

    /** A victim that the cluster does not know of yet may become one; a node that does not exist will not. */
    private boolean isTaken(FenceClient fenced, String node, boolean evenIfRunning, StringBuilder refusal)
            throws IOException {
        try {
            if (evenIfRunning) {
                new RunningVictim(paths, "fence_ack_manual", node).overrule();
            }
            fenced.acknowledge(node, Optional.ofNullable(System.getProperty("user.name")).orElse(""));
            return true;
        } catch (RefusedException refused) {
            if (!List.of("not-victim", "not-quorate", "not-tried").contains(refused.refused().code())) {
                throw new UnknownNodeException(refused.getMessage());
            }
            refusal.setLength(0);
            refusal.append(refused.getMessage());
            return false;
        }
    }

    private static final class UnknownNodeException extends IOException {
        private static final long serialVersionUID = 1L;

        UnknownNodeException(String message) {
            super(message);
        }
    }

    private int fail(String what) {
        err.println(what);
        return 1;
    }
}

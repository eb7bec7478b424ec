package org.quorate.arbiter;

import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.List;
import org.quorate.cli.CommandLine;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.time.Clock;
import org.quorate.wire.arbiter.ArbiterKey;

/** The command line of quorate-arbiter(8). */
public final class Arbiter {
    private static final String NAME = "quorate-arbiter";
    private static final int FAILED = 1;
    private static final int USAGE = 2;
    private static final String HELP = """
            Usage: quorate-arbiter [options] command

              serve            serve the enrolled clusters, in the foreground
              add CLUSTER      enrol a cluster, and print the key for its nodes' /etc/cluster/arbiter.key
              key CLUSTER      print that key again
              list             list the enrolled clusters
              remove CLUSTER   delete a cluster's store and key

              -b ADDRESS       serve: listen on this address only
              -p PORT          serve: listen on this TCP port instead of %d
              -f               remove: even if the cluster is using the arbiter
              -V               print the version
              -h, --help       print this help
            """;

    private final StoreFolder folder;
    private final PrintStream out;
    private final PrintStream err;

    /** A mistake on the command line. */
    private static final class Misuse extends Exception {
        private static final long serialVersionUID = 1;

        Misuse(String message) {
            super(message);
        }
    }

    /** The program below this root. */
    public Arbiter(Paths paths, PrintStream out, PrintStream err) {
        folder = new StoreFolder(paths.at("var/lib/" + NAME));
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) {
        System.exit(new Arbiter(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    /** Runs one command, and returns its exit status. */
    public int run(List<String> arguments) {
        var line = CommandLine.read("b:p:fVh", List.of(new CommandLine.LongOption("help", 'h', false)), arguments);
        try {
            line.check();
            if (line.has('h')) {
                out.print(HELP.formatted(ArbiterAddress.DEFAULT_PORT));
            } else if (line.has('V')) {
                out.println(NAME + " " + Version.NUMBER);
            } else {
                perform(line);
            }
            return 0;
        } catch (CommandLine.Wrong | Misuse wrong) {
            err.println(NAME + ": " + wrong.getMessage() + "; see " + NAME + " -h");
            return USAGE;
        } catch (IOException failed) {
            err.println(NAME + ": " + StoreFolder.describe(failed));
            return FAILED;
        }
    }

    private void perform(CommandLine line) throws Misuse, IOException {
        if (line.words().isEmpty()) {
            throw new Misuse("a command is missing");
        }
        var enrolment = new Enrolment(folder, out);
        switch (line.words().getFirst()) {
            case "serve" -> {
                require(line, 0, "bp");
                serve(address(line));
            }
            case "list" -> {
                require(line, 0, "");
                enrolment.list();
            }
            case "add" -> enrolment.add(cluster(line, ""));
            case "key" -> enrolment.printKey(cluster(line, ""));
            case "remove" -> enrolment.remove(cluster(line, "f"), line.has('f'));
            default -> throw new Misuse("unknown command '" + line.words().getFirst() + "'");
        }
    }

    private static void require(CommandLine line, int operands, String options) throws Misuse {
        String command = line.words().getFirst();
        if (line.words().size() != 1 + operands) {
            throw new Misuse(command + (operands == 0 ? " takes no argument" : " takes the name of one cluster"));
        }
        for (var option : line.options()) {
            if (options.indexOf(option.letter()) < 0) {
                throw new Misuse("-" + option.letter() + " is no option of " + command);
            }
        }
    }

    private static String cluster(CommandLine line, String options) throws Misuse {
        require(line, 1, options);
        if (!ArbiterKey.isClusterName(line.words().getLast())) {
            throw new Misuse("a cluster name has 1 to " + ArbiterKey.MAX_NAME_BYTES + " bytes, no slash or control"
                    + " character, and no blank at either end");
        }
        return line.words().getLast();
    }

    private static InetSocketAddress address(CommandLine line) throws Misuse, IOException {
        int port = line.number('p', ArbiterAddress.DEFAULT_PORT);
        if (port < 1 || port > ArbiterAddress.MAX_PORT) {
            throw new Misuse("the port must be a number from 1 to " + ArbiterAddress.MAX_PORT);
        }
        var host = line.value('b');
        var address = host.isPresent() ? new InetSocketAddress(host.get(), port) : new InetSocketAddress(port);
        if (address.isUnresolved()) {
            throw new IOException(host.orElseThrow() + " does not resolve; give -b an address of this machine");
        }
        return address;
    }

    private void serve(InetSocketAddress address) throws IOException {
        try (var server = listen(address)) {
            err.println(NAME + " " + Version.NUMBER + " serves " + folder.path() + " on port " + server.port());
            server.run();
        }
    }

    private Server listen(InetSocketAddress address) throws IOException {
        try {
            return new Server(address, folder, Limits.STANDARD, Clock.MONOTONIC, err::println);
        } catch (IOException failed) {
            throw new IOException("cannot listen on " + address.getHostString() + " port " + address.getPort() + " ("
                    + failed.getMessage() + "); stop what uses it, or choose another with -b and -p", failed);
        }
    }
}

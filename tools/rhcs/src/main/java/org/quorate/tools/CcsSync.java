package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.cli.CommandLine.LongOption;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.ClusterFile;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.system.AtomicFile;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.tools.ccs.Updates;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Program;

/** {@code ccs_sync}: brings cluster.conf to all members, as the program of ricci's package did. ccs_sync(8). */
public final class CcsSync {
    private static final int MODE = 0640;
    private static final String HELP = """
            Usage:
              ccs_sync [options] [host...]

            Activates cluster.conf on all members or none, like 'ccs_tool update'.
            Does nothing if the file is already active.

            Options:
              -f <file>           the file to activate; default /etc/cluster/cluster.conf
              -i                  raise its config_version first
              -w                  treat warnings as errors
              -c <dir>, -p <port> accepted for compatibility, ignored
              -h, -V              print this help, print the version

            Hosts are checked against the file, but do not limit which members get it.

            Exit status: 0 success, 1 any failure.
            """;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;

    CcsSync(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new CcsSync(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> words) {
        var line = CommandLine.read("f:c:p:iwhV", List.of(new LongOption("help", 'h', false)), words);
        if (line.has('h') || line.has('V')) {
            out.print(line.has('h') ? HELP : "ccs_sync " + Version.NUMBER + "\n");
            return 0;
        }
        if (line.mistake().isPresent()) {
            var wrong = line.mistake().get();
            return fail(wrong.getMessage() + (wrong.lacksArgument() ? "" : "\nTry -h"));
        }
        return sync(line.value('f').orElse(paths.clusterConf().toString()), line.has('i'), line.words(), line.has('w'));
    }

    private int sync(String file, boolean raise, List<String> hosts, boolean strict) {
        try {
            byte[] bytes = ClusterFile.bytes(Path.of(file));
            Optional<ClusterEdit> edit = ClusterEdit.of(bytes);
            if (edit.isEmpty()) {
                return fail("Unable to parse " + file + "; ccs_config_validate -f " + file + " shows why");
            }
            boolean strangers = strangers(hosts, edit.get());
            if (raise) {
                bytes = raised(edit.get());
                AtomicFile.write(Path.of(file), bytes, MODE);
            }
            int status = inForce(bytes) ? 0 : new Updates(paths, out, err).update(List.of(file), false);
            return status == 0 && strangers && strict ? 1 : status;
        } catch (IOException failed) {
            return fail(failed.getMessage());
        }
    }

    private boolean strangers(List<String> hosts, ClusterEdit edit) {
        List<String> nodes = edit.root().child("clusternodes").stream().flatMap(e -> e.children("clusternode"))
                .flatMap(node -> node.attribute("name").stream()).toList();
        List<String> strangers = hosts.stream().filter(host -> !nodes.contains(host)).toList();
        strangers.forEach(host -> err.println("Warning: " + host
                + " is not a clusternode; the file is not sent to it"));
        return !strangers.isEmpty();
    }

    private static byte[] raised(ClusterEdit edit) throws IOException {
        String version = edit.root().attribute("config_version", "");
        if (!version.matches("[0-9]{1,9}")) {
            throw new IOException("config_version is not a valid integer.");
        }
        edit.set(edit.root(), "config_version", Integer.toString(Integer.parseInt(version) + 1));
        return edit.bytes();
    }

    private boolean inForce(byte[] bytes) throws IOException {
        try (CcsClient client = CcsClient.connect(paths, "ccs_sync")) {
            return Arrays.equals(client.document().document(), bytes);
        } catch (IOException missing) {
            throw new IOException("Unable to connect to the CCS daemon: " + Errno.inWords(missing), missing);
        }
    }

    private int fail(String message) {
        err.println("ccs_sync: " + message);
        return 1;
    }
}

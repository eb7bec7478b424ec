package org.quorate.tools.ccs;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.quorate.protocol.ccs.CcsClient;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.wire.RefusedException;

/** {@code ccs_tool rekey}: replaces the cluster key on all members of a running cluster. */
public final class Rekey {
    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;

    /** Prints there. */
    public Rekey(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
    }

    /** Runs it, and returns the exit status. */
    public int run(List<String> arguments) {
        if (!arguments.isEmpty()) {
            return fail("rekey takes no arguments.\nTry 'ccs_tool help' for help.");
        }
        try (var client = CcsClient.connect(paths, "ccs_tool")) {
            return change(client);
        } catch (IOException missing) {
            return fail("Unable to connect to the CCS daemon: " + Errno.inWords(missing));
        }
    }

    private int change(CcsClient client) {
        try {
            print(client.changeKey());
            return 0;
        } catch (RefusedException refused) {
            return fail("Unable to change the cluster key: " + refused.refused().line());
        } catch (IOException lost) {
            return fail("Unable to change the cluster key: " + Errno.inWords(lost)
                    + "; check that ccsd runs, and run 'ccs_tool rekey' again");
        }
    }

    private void print(CcsReply.KeyChanged changed) {
        if (changed.resumed()) {
            out.println("Finished the interrupted change of the cluster key.");
        }
        out.println("The new cluster key " + changed.key() + " is in use on " + String.join(", ", changed.members())
                + ". They no longer accept the old one.");
        changed.absent().forEach(node -> out.println(node + " is not a member: copy " + paths.authKey()
                + " from this node to it."));
    }

    private int fail(String message) {
        err.println(message);
        return 1;
    }
}

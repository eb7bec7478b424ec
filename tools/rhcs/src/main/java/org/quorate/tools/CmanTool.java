package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.system.Paths;
import org.quorate.system.RefusalNote;
import org.quorate.system.Version;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.Program;
import org.quorate.tools.cman.Changes;
import org.quorate.tools.cman.CmanDaemon;
import org.quorate.tools.cman.CmanStatusText;
import org.quorate.tools.cman.CmanToolOptions;
import org.quorate.tools.cman.Failure;
import org.quorate.tools.cman.Join;
import org.quorate.tools.cman.Leave;
import org.quorate.tools.cman.LeaveWarning;
import org.quorate.tools.cman.NodesText;
import org.quorate.tools.cman.Reload;
import org.quorate.tools.cman.ServicesText;
import org.quorate.tools.given.GivenCommands;
import org.quorate.tools.lock.LockDaemons;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/** {@code cman_tool}: lets this node join and leave the cluster, shows and changes membership. cman_tool(8). */
public final class CmanTool {
    private static final String NAME = "cman_tool";
    private static final String HELP = """
            Usage:

            cman_tool <join|leave|kill|expected|votes|version|wait|status|nodes|services|debug> [options]

            Options:
              -h, --help       print this help
              -V               print the program's version

            join               start the membership daemon and join the cluster
              -w, -q           wait for membership (-w) or quorum (-q)
              -t <seconds>     limit the wait; exit with 2 on timeout
              -v <votes>       votes of this node
              -e <votes>       expected votes
              -2               two-node mode (with -e 1)
              -n, -o <name>    name of this node in cluster.conf
              -m <address>     multicast address
              -p <port>        UDP port
              -X               do not check that ccsd is running
              -N <id>, -c <cluster>, -k <file>, -d[<mask>], -D[<policy>], -A, -P, -z, -i <x>, -C <x>
                               accepted for compatibility, ignored
            leave [remove] [force]
              remove           subtract this node's votes from the expected votes
              force            leave even if a program still needs the cluster
              -w, -t           wait until it has left
            kill               -n <name> [-n <name>...]
            expected           -e <votes>
                               set the expected votes; regaining quorum this way switches off all absent nodes
            votes              -v <votes> [-n <name>]
            wait               [-q] [-t <seconds>]
            status             print the state of the cluster
            nodes              print the nodes, and their links if there are two
              -a, -f           add addresses (-a) or the last fencing (-f)
              -n <name>        print only these nodes
              -F <columns>     id,name,type,addr,votes,exp,state,links
            services           print the groups of this node's daemons
            debug              not supported; set <logging debug="on"/> in cluster.conf
            version            print the versions of cman and of cluster.conf
              -r               activate this node's cluster.conf on all members
              -r <version>     tell all members that this version is in use now
              -S               with -r: the file has been distributed already

            Exit status: 0 success, 1 failure, 2 time limit reached.
            """;

    private final Paths paths;
    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;
    private final CmanDaemon cman;

    CmanTool(Paths paths, Map<String, String> environment, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.environment = environment;
        this.out = out;
        this.err = err;
        this.cman = new CmanDaemon(paths, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new CmanTool(Paths.ofSystem(), System.getenv(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> line) {
        try {
            var options = CmanToolOptions.parse(NAME, line.contains("--help") ? List.of("-h") : line);
            if (options.help()) {
                out.print(HELP);
            } else if (options.programVersion()) {
                out.println(NAME + " " + Version.NUMBER);
                out.println("Free software under the Apache License 2.0");
            } else {
                perform(options);
            }
            return 0;
        } catch (Failure failure) {
            return report(failure);
        } catch (IOException gone) {
            return report(CmanDaemon.unreachable(gone));
        }
    }

    private int report(Failure failure) {
        err.println(failure.line(NAME));
        new RefusalNote(paths).read().ifPresent(why -> err.println(NAME + ": " + why));
        return failure.status();
    }

    private void perform(CmanToolOptions options) throws Failure, IOException {
        if (List.of("leave", "kill", "expected", "votes").contains(options.operation())) {
            new GivenCommands(paths).recordLogin(NAME + " " + options.operation());
        }
        switch (options.operation()) {
            case "join" -> new Join(paths, cman, environment, err).run(options);
            case "leave" -> {
                if (!options.remove()) {
                    LeaveWarning.of(paths).ifPresent(err::println);
                }
                new Leave(cman, err).run(options);
            }
            case "kill" -> new Changes(cman, err).kill(options);
            case "expected" -> new Changes(cman, err).expected(options);
            case "votes" -> new Changes(cman, err).votes(options);
            case "version" -> new Reload(paths, cman, out, err).run(options);
            case "wait" -> cman.awaitMembership(options.awaitsQuorum(), Deadline.in(options.limit()));
            case "status" -> status(cman);
            case "nodes" -> nodes(options);
            case "services" -> services();
            case "debug" -> debug();
            default -> throw new IllegalStateException(options.operation());
        }
    }

    private void status(CmanDaemon cman) throws Failure, IOException {
        try (var client = CmanClient.at(StatusSocket.of(paths, "cmand"), NAME)) {
            var status = client.status();
            var nodes = client.nodes();
            var leftOut = CmanReply.Exclusions.arePossible(nodes) ? cman.exclusion(Exclusion.Stage.IN_FORCE)
                    : Optional.<Exclusion>empty();
            out.print(CmanStatusText.of(status, nodes, leftOut, Files.exists(paths.socket("rgmanager"))));
        } catch (RefusedException refused) {
            throw Failure.refused("can't get status", refused);
        }
    }

    private void nodes(CmanToolOptions options) throws Failure, IOException {
        var times = ClockText.local();
        List<CmanReply.Node> nodes;
        try (var client = CmanClient.at(StatusSocket.of(paths, "cmand"), NAME)) {
            nodes = client.nodes();
        } catch (RefusedException refused) {
            throw Failure.refused("cman_get_nodes failed", refused);
        }
        Set<String> wanted = new TreeSet<>(options.nodes());
        var shown = nodes.stream().filter(n -> wanted.isEmpty() || wanted.contains(n.name())).toList();
        out.print(options.columns().isPresent()
                ? NodesText.columns(shown, options.columns().get())
                : new NodesText(times, options.fencing(), options.addresses()).table(shown));
    }

    private void services() throws Failure, IOException {
        try (var client = cman.connect()) {
            var groups = ServicesText.groups(client.status(), LockDaemons.lockspaces(paths, NAME));
            out.print(ServicesText.of(groups, Optional.empty()));
        } catch (RefusedException refused) {
            throw Failure.refused("can't get services", refused);
        }
    }

    private void debug() throws Failure, IOException {
        cman.connect().close();
        // The original ends with success here whatever comes of it; but nobody shall think that something did.
        err.println("setting debuglog failed: Function not implemented");
    }
}

package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.MemberState;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Deadline;
import org.quorate.tools.cli.Program;
import org.quorate.tools.cman.TakeoverWait;
import org.quorate.tools.fence.Cman;
import org.quorate.wire.RefusedException;

/** {@code fence_tool}: enters, leaves and shows the fence domain. fence_tool(8). */
public final class FenceTool {
    private static final String OPTIONS = "hVw#t:q:m:QnD";
    private static final int USUAL_WAIT_SECONDS = 300;
    private static final String HELP = """
            Usage:

            fence_tool <join|leave|ls|dump> [options]

            Actions:
              join             Join the default fence domain
              leave            Leave the default fence domain
              ls               List nodes status
              dump             Print fenced's recent decisions and their reasons

            Options:
              -n               Show all nodes in ls
              -t <seconds>     Time limit for connecting to cman (default 0)
              -w [<seconds>]   Wait for join or leave to complete (default 0: no wait, -1: forever);
                               without a number, use the limit of -t (default 300, 0: forever)
              -q <seconds>     Delay join until the cluster has quorum (default 0)
              -m <seconds>     Delay join until all nodes are members (default 0)
              -Q               Fail if the cluster has no quorum
              -D               Accepted for compatibility, ignored
              -h, --help       Print this help, then exit
              -V               Print program version information, then exit
            """;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final Program program;

    FenceTool(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.program = new Program("fence_tool", OPTIONS, HELP, out, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new FenceTool(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> arguments) {
        return program.run(arguments,
                line -> line.words().isEmpty() ? fail("no operation specified\n") : operate(line));
    }

    private int operate(CommandLine line) {
        try {
            return switch (line.words().getFirst()) {
                case "join" -> join(line);
                case "leave" -> leave(line);
                case "ls" -> list(line.has('n'));
                case "dump" -> dump();
                default -> fail("unknown option " + line.words().getFirst() + "\n");
            };
        } catch (IOException lost) {
            return fail("lost cman connection");
        }
    }

    private int join(CommandLine line) throws IOException {
        if (!Deadline.in(line.number('t', 0)).await(this::isCmanThere, () -> fail("retrying cman connection"))) {
            return fail("can't connect to cman");
        }
        try (var cman = Cman.connect(paths, "fence_tool")) {
            if (line.has('Q') && !needsNoQuorumWait(cman.status())) {
                return fail("cluster is not quorate");
            }
            if (!Deadline.in(line.number('q', 0)).await(() -> !line.has('q') || needsNoQuorumWait(cman.status()),
                    () -> fail("delaying for quorum"))) {
                fail("continuing without quorum");
            } else if (line.has('Q') || line.has('q')) {
                skipsQuorum(cman.status()).ifPresent(this::fail);
            }
            if (!Deadline.in(line.number('m', 0)).await(() -> !line.has('m') || allAreMembers(cman),
                    () -> fail("delaying for members"))) {
                fail("continuing without all members");
            }
        }
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_tool")) {
            fenced.join();
            if (!Deadline.in(waitSeconds(line)).await(() -> waitSeconds(line) == 0 || isJoined(fenced),
                    () -> fail("waiting for fenced to join the fence group." + (line.has('q') ? "" : lacking())))) {
                return fail("join not complete");
            }
            return 0;
        } catch (RefusedException refused) {
            return fail(refused.getMessage());
        } catch (IOException missing) {
            return fail("fenced not running, no lockfile");
        }
    }

    private static boolean needsNoQuorumWait(CmanReply.Status status) {
        return status.present().quorate() || skipsQuorum(status).isPresent();
    }

    private static Optional<String> skipsQuorum(CmanReply.Status status) {
        return TakeoverWait.skipsQuorum(status.present(), new NodeId(status.nodeId()));
    }

    private boolean isCmanThere() {
        try (var cman = Cman.connect(paths, "fence_tool")) {
            return cman.status().present().number() > 0;
        } catch (IOException missing) {
            // That is the answer.
            return false;
        }
    }

    private static boolean allAreMembers(Cman cman) throws IOException {
        return cman.nodes().nodes().stream().allMatch(node -> node.is(MemberState.MEMBER));
    }

    /** Without a number {@code -w} waits as long as {@code -t} says, where 0 means for ever. */
    private static int waitSeconds(CommandLine line) {
        if (!line.has('w') || line.value('w').isPresent()) {
            return line.number('w', 0);
        }
        int limit = line.number('t', USUAL_WAIT_SECONDS);
        return limit == 0 ? -1 : limit;
    }

    /** A domain that waits to take over is complete without quorum: a boot must not stall until the fencing. */
    private boolean isJoined(FenceClient fenced) throws IOException {
        return domain(fenced).map(FenceReply.Domain::waitState)
                .filter(state -> state.equals("quorum") ? waitsToTakeOver() : !state.equals("messages")).isPresent();
    }

    private boolean waitsToTakeOver() {
        try (var cman = Cman.connect(paths, "fence_tool")) {
            return TakeoverWait.isOn(cman.status().present());
        } catch (IOException gone) {
            // The line about the wait reports that.
            return false;
        }
    }

    private static Optional<FenceReply.Domain> domain(FenceClient fenced) throws IOException {
        try {
            return Optional.of(fenced.domain());
        } catch (RefusedException outside) {
            return Optional.empty();
        }
    }

    private int leave(CommandLine line) {
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_tool")) {
            fenced.leave();
            int seconds = waitSeconds(line);
            Deadline.Question hasLeft = () -> seconds == 0 || domain(fenced).isEmpty();
            // Every leave takes an exchange among the nodes, so its first second is worth no message.
            if (!Deadline.in(1).await(hasLeft, () -> { }) && !Deadline.in(seconds - 1).await(hasLeft,
                    () -> fail("waiting for fenced to leave the fence group."))) {
                return fail("leave not complete");
            }
            return 0;
        } catch (RefusedException busy) {
            err.println(busy.refused().what());
            return fail("cannot leave due to active systems");
        } catch (IOException missing) {
            return fail("leave: can't communicate with fenced");
        }
    }

    /** What keeps a domain from forming, in a few words; empty where that is not quorum. */
    private String lacking() {
        try (var cman = Cman.connect(paths, "fence_tool")) {
            var present = cman.status().present();
            return present.quorate() ? "" : " The cluster has no quorum: votes " + present.votes()
                    + ", needed " + present.quorum() + ".";
        } catch (IOException gone) {
            return " cmand does not answer.";
        }
    }

    /** What fencing waits for, beside the lines that scripts read. */
    private void explain(FenceReply.Domain domain) {
        try (var cman = Cman.connect(paths, "fence_tool")) {
            var epoch = cman.status().present();
            if (!epoch.quorate()) {
                err.println("fence_tool:" + lacking());
            }
            var names = TakeoverWait.unfenced(epoch);
            if (epoch.mayFence() && !names.isEmpty()) {
                err.println("fence_tool: to be fenced: " + String.join(", ", names) + "; fenced.log on node "
                        + domain.master() + " shows the progress");
            }
            if (TakeoverWait.isOn(epoch)) {
                err.println("fence_tool: to end the wait, run fence_ack_manual for each that you are sure is off, or "
                        + TakeoverWait.override(epoch));
            }
        } catch (IOException gone) {
            // The domain was shown; whoever asks cmand is told why it does not answer.
            err.flush();
        }
    }

    private int dump() {
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_tool")) {
            fenced.decisions().forEach(out::println);
            return 0;
        } catch (RefusedException refused) {
            return fail(refused.getMessage());
        } catch (IOException missing) {
            return fail("dump: can't communicate with fenced");
        }
    }

    private int list(boolean all) {
        try (var fenced = FenceClient.at(paths.socket("fenced"), "fence_tool")) {
            var domain = fenced.domain();
            print(domain, all);
            explain(domain);
            return 0;
        } catch (RefusedException outside) {
            return fail(outside.getMessage());
        } catch (IOException missing) {
            // As it always was: scripts take the silence for an answer.
            return 1;
        }
    }

    private void print(FenceReply.Domain domain, boolean all) {
        out.print("fence domain\n");
        out.print("member count  " + domain.members().size() + "\n");
        out.print("victim count  " + domain.victims() + "\n");
        out.print("victim now    " + domain.victimNow() + "\n");
        out.print("master nodeid " + domain.master() + "\n");
        out.print("wait state    " + domain.waitState() + "\n");
        out.print("members       ");
        domain.members().forEach(member -> out.print(member + " "));
        out.print("\n");
        if (all) {
            out.print("all nodes\n");
            domain.nodes().forEach(node -> out.print("nodeid " + node.id() + " member " + bit(node.member())
                    + " victim " + bit(node.victim()) + " last fence master " + node.lastMaster()
                    + " how " + node.how() + "\n"));
        }
        out.print("\n");
    }

    private static int bit(boolean is) {
        return is ? 1 : 0;
    }

    private int fail(String what) {
        return program.fail(what);
    }
}

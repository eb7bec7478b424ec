package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.quorate.api.dlm.DlmClient;
import org.quorate.cli.CommandLine;
import org.quorate.health.read.KernelReader;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Program;
import org.quorate.tools.cman.DaemonLog;
import org.quorate.tools.lock.KernelLockspacesText;
import org.quorate.tools.lock.LockDaemons;
import org.quorate.tools.lock.LocksText;
import org.quorate.tools.lock.LockspacesText;
import org.quorate.wire.RefusedException;

/** {@code dlm_tool}: shows and manages the lockspaces of this node. dlm_tool(8). */
public final class DlmTool {
    private static final String NAME = "dlm_tool";
    private static final int JOIN_OR_LEAVE_FAILED = 255;
    /** dlmd lists a lockspace of the kernel among its own, with this before the name. */
    private static final String KERNEL = "kernel:";
    private static final List<String> OPERATIONS = List.of("ls", "lockdump", "lockdebug", "dump", "log_plock",
            "plocks", "join", "leave", "joinleave", "deadlock_check");
    private static final String HELP = """
            Usage:

            dlm_tool [options] <action> [<lockspace>]

            Actions:
              ls               Show the lockspaces that are open on this node
              lockdump         Show the locks of this node, one per line
              lockdebug        Show the queues of each resource that this node uses or masters
              join, leave      Create a lockspace that stays on this node; release it
              joinleave        Do both, as a test
              deadlock_check   Find and break deadlocks between transactions
              dump             Print the end of dlmd's log

            Options:
              -n               Show all nodes in ls
              -M               In lockdump, include other nodes' locks that this node masters
              -s               In lockdebug, append totals
              -w               In lockdebug, print a value block on one line
              -e 0|1           In join, 1 fails if the lockspace exists
              -v               In lockdebug, print the flags of each lock
              -d 0|1           In join, a name is mastered by: 0 the node it hashes to (default), 1 its user
              -m <mode>        In join, who may take locks, in octal (default 0600; 0666 for all users)
              -f 0|1           In join, 1 sets the flag FS, which affects only kernel memory: no effect
              -h, --help       Print this help, then exit
              -V               Print program version information, then exit

            Exit status: 0 success, 1 dlmd is not running, no such lockspace or usage error, 255 join or leave failed.
            """;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final Program program;

    DlmTool(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.program = new Program(NAME, "hVnMsvwd:e:f:m:", HELP, out, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new DlmTool(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> arguments) {
        return program.run(arguments, line -> {
            var words = line.words();
            var operation = words.stream().filter(OPERATIONS::contains).findFirst();
            if (operation.isEmpty()) {
                out.print(HELP);
                return 1;
            }
            int next = words.indexOf(operation.get()) + 1;
            return operate(line, operation.get(),
                    next < words.size() ? Optional.of(words.get(next)) : Optional.empty());
        });
    }

    private int operate(CommandLine line, String operation, Optional<String> space) throws IOException {
        if (space.isEmpty() && !List.of("ls", "dump", "log_plock").contains(operation)) {
            err.println("lockspace name required");
            return 1;
        }
        if (!List.of("ls", "dump").contains(operation) && space.isPresent() && !ofKernel(space).isEmpty()) {
            fail(operation + " does not apply to " + space.get() + ", which is a lockspace of the kernel; "
                    + "'dlm_tool ls " + space.get() + "' shows its state");
            return operation.matches("join|leave|joinleave") ? JOIN_OR_LEAVE_FAILED : 1;
        }
        return switch (operation) {
            case "ls" -> withDaemon((dlmd, cman) -> list(dlmd, cman, space, line.has('n')));
            case "lockdump" -> withDaemon((dlmd, cman) -> {
                out.print(new LocksText(cman.status().nodeId())
                        .dump(dlmd.locks(known(dlmd, space.get()), line.has('M'))));
                return 0;
            });
            case "lockdebug" -> withDaemon((dlmd, cman) -> {
                var locks = dlmd.locks(known(dlmd, space.get()), true);
                var text = new LocksText(cman.status().nodeId());
                out.print(text.debug(locks, line.has('w'), line.has('v')) + (line.has('s') ? text.summary(locks) : ""));
                return 0;
            });
            case "dump" -> {
                DaemonLog.print(paths, "dlm_controld", NAME, out);
                yield 0;
            }
            // Only a lockspace of the kernel has POSIX locks.
            case "log_plock", "plocks" -> 0;
            case "deadlock_check" -> withDaemon((dlmd, _) -> {
                dlmd.checkDeadlocks(known(dlmd, space.get()));
                return 0;
            });
            default -> joinOrLeave(line, operation, space.get());
        };
    }

    private int joinOrLeave(CommandLine line, String operation, String space) {
        var mode = line.value('m').orElse("600");
        if (!mode.matches("0*[0-7]{1,3}")) {
            return fail("-m " + mode + ": invalid mode; use octal permissions such as 0666");
        }
        int status = withDaemon((dlmd, _) -> {
            if (operation.startsWith("join")) {
                join(dlmd, line, space, Integer.parseInt(mode, 8));
            }
            if (operation.endsWith("leave")) {
                // Never by force: orphans may protect running services.
                dlmd.releaseLockspace(space, false);
                out.println("Leaving lockspace \"" + space + "\"");
                out.println("done");
            }
            return 0;
        });
        return status == 0 ? 0 : JOIN_OR_LEAVE_FAILED;
    }

    private void join(DlmClient dlmd, CommandLine line, String space, int permissions)
            throws IOException, RefusedException {
        boolean nodir = line.number('d', 0) == 0;
        boolean exclusive = line.number('e', 0) != 0;
        dlmd.createLockspace(space, exclusive, nodir, permissions);
        var flags = (nodir ? "NODIR " : "") + (exclusive ? "NEWEXCL " : "") + (line.number('f', 0) != 0 ? "FS " : "");
        out.println("Joining lockspace \"" + space + "\" permission " + Integer.toOctalString(permissions) + " "
                + (flags.isEmpty() ? "" : "flags " + flags));
        out.println("done");
    }

    private int list(DlmClient dlmd, CmanClient cman, Optional<String> wanted, boolean allNodes)
            throws IOException, RefusedException {
        var kernel = ofKernel(wanted);
        if (wanted.isPresent() && kernel.isEmpty()) {
            known(dlmd, wanted.get());
        }
        var own = dlmd.lockspaces().stream().filter(space -> wanted.map(space.name()::equals).orElse(true))
                .filter(space -> kernel.stream().noneMatch(other -> space.name().equals(KERNEL + other.name())))
                .toList();
        var epoch = cman.status().present();
        String entries = kernel.isEmpty() ? "" : new KernelLockspacesText(epoch, cman.nodes(), allNodes,
                new KernelReader(paths)::mountPoint, System.nanoTime()).of(kernel);
        out.print(new LockspacesText(epoch, allNodes).of(own, entries));
        return 0;
    }

    /** The kernel's lockspaces on this node, or only that of a name. */
    private List<KernelStatus.Lockspace> ofKernel(Optional<String> wanted) {
        return KernelStatusFile.read(paths).stream().flatMap(status -> status.lockspaces().stream())
                .filter(one -> wanted.map(List.of(one.name(), KERNEL + one.name())::contains).orElse(true)).toList();
    }

    /** A name that is that of an open lockspace. */
    private static String known(DlmClient dlmd, String name) throws IOException, RefusedException {
        var names = dlmd.lockspaces().stream().map(space -> space.name()).toList();
        if (!names.contains(name)) {
            throw new IOException("no lockspace " + name + " is open on this node"
                    + (names.isEmpty() ? "" : "; open lockspaces: " + String.join(", ", names)));
        }
        return name;
    }

    private interface Question {
        int ask(DlmClient dlmd, CmanClient cman) throws IOException, RefusedException;
    }

    private int withDaemon(Question question) {
        try (var dlmd = LockDaemons.connect(paths, NAME); var cman = CmanClient.connect(paths, NAME)) {
            return question.ask(dlmd, cman);
        } catch (RefusedException refused) {
            return fail(refused.getMessage());
        } catch (IOException failed) {
            return fail(Errno.isMissing(failed) ? "dlmd is not running on this node" : Errno.inWords(failed));
        }
    }

    private int fail(String what) {
        return program.fail(what);
    }
}

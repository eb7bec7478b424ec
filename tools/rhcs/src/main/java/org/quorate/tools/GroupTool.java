package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Printf;
import org.quorate.tools.cli.Program;
import org.quorate.tools.cman.DaemonGroup;
import org.quorate.tools.cman.DaemonLog;
import org.quorate.tools.cman.ServicesText;
import org.quorate.tools.lock.LockDaemons;
import org.quorate.wire.RefusedException;

/** {@code group_tool}: the fence domain and the lockspaces of this node, as scripts of RHEL 5 ask. group_tool(8). */
public final class GroupTool {
    private static final String NAME = "group_tool";
    private static final List<String> OPERATIONS = List.of("ls", "list", "dump", "log", "compat");
    private static final String HELP = """
            Usage:

            group_tool [options] [ls [<level> <name>] | dump [fence | dlm]]

            Actions:
              ls                   Show all groups and their members
              ls <level> <name>    Show one: 0 default is the fence domain, 1 and a name a lockspace
              dump                 Print the end of cmand's log
              dump fence           The same as fence_tool dump
              dump dlm             The same as dlm_tool dump

            Options:
              -v                   Also show each group's pending event
              -g <0|1>             1: one table (default); 0: what fence_tool ls and dlm_tool ls print
              -n                   Show all nodes, with -g 0
              -h, --help           Print this help, then exit
              -V                   Print program version information, then exit

            Exit status: 0 success, 1 no such group or usage error, 255 cmand is not running.
            """;
    private static final int NOT_THERE = 255;

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final Program program;

    GroupTool(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.program = new Program(NAME, "hVvng:", HELP, out, err);
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new GroupTool(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> arguments) {
        return program.run(arguments, line -> {
            // Words before the operation are skipped, as they always were.
            int at = 0;
            while (at < line.words().size() && !OPERATIONS.contains(line.words().get(at))) {
                at++;
            }
            boolean none = at == line.words().size();
            return operate(line, none ? "ls" : line.words().get(at),
                    none ? List.of() : line.words().subList(at + 1, line.words().size()));
        });
    }

    private int operate(CommandLine line, String operation, List<String> words) throws IOException {
        return switch (operation) {
            case "dump" -> dump(words.isEmpty() ? "" : words.getFirst());
            case "log" -> fail("log is not supported, because there is no groupd; use logger(1)");
            case "compat" -> fail("compatibility mode is not supported, because there is no groupd");
            default -> line.value('g').filter("0"::equals).isPresent() && words.isEmpty() ? separate(line.has('n'))
                    : list(words, line.has('v'));
        };
    }

    private int list(List<String> words, boolean verbose) {
        CmanReply.Status status;
        try (var cman = CmanClient.connect(paths, NAME)) {
            status = cman.status();
        } catch (IOException | RefusedException away) {
            err.println("Unable to connect to groupd.  " + (away instanceof IOException why && Errno.isDenied(why)
                    ? Errno.EACCES.words() : "Is it running?"));
            return NOT_THERE;
        }
        var groups = ServicesText.groups(status, LockDaemons.lockspaces(paths, NAME));
        if (!words.isEmpty()) {
            groups = groups.stream().filter(group -> isMeant(group, words)).toList();
            if (groups.isEmpty()) {
                err.println("groupd has no information about the specified group");
                return 1;
            }
        }
        out.print(ServicesText.of(groups, verbose ? Optional.of(event(status)) : Optional.empty()));
        return 0;
    }

    /** A level that is no number counts as 0: {@code ls fence default} is in use. */
    private static boolean isMeant(DaemonGroup group, List<String> words) {
        int level = words.getFirst().matches("[0-9]{1,9}") ? Integer.parseInt(words.getFirst()) : 0;
        return group.level() == level && words.size() > 1 && group.name().equals(words.get(1));
    }

    private static String event(CmanReply.Status status) {
        var victims = status.present().victims();
        return Printf.format(" %d %x 0", victims.isEmpty() ? 0 : victims.getFirst().id().number(),
                status.present().number());
    }

    /** As in RHEL 6: each daemon's own command. */
    private int separate(boolean allNodes) {
        var words = allNodes ? List.of("ls", "-n") : List.of("ls");
        int fence = new FenceTool(paths, out, err).run(words);
        int dlm = new DlmTool(paths, out, err).run(words);
        return Math.max(fence, dlm);
    }

    private int dump(String whose) throws IOException {
        return switch (whose) {
            case "fence" -> new FenceTool(paths, out, err).run(List.of("dump"));
            case "dlm" -> new DlmTool(paths, out, err).run(List.of("dump"));
            case "" -> {
                DaemonLog.print(paths, "cmand", NAME, out);
                yield 0;
            }
            default -> fail("cannot dump " + whose + "; choose fence or dlm");
        };
    }

    private int fail(String what) {
        return program.fail(what);
    }
}

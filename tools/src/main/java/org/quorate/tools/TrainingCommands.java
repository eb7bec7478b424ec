package org.quorate.tools;

import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.system.Paths;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.fence.Polling;

/**
 * Runs the common commands in one JVM to train the start-up cache, which links only the lambdas and string
 * concatenations that it has seen run. The names are those of the training cluster's cluster.conf.
 */
public final class TrainingCommands {
    private static final int COLUMNS = 80;

    private TrainingCommands() {}

    /** Runs them and ignores their exit status. The argument {@code status} leaves out those that parse XML. */
    public static void main(String[] args) {
        var paths = Paths.ofSystem();
        var out = System.out;
        var err = System.err;
        each(line -> new CmanTool(paths, System.getenv(), out, err).run(line),
                "status", "nodes", "nodes -a -f", "nodes -F id,name,type,addr", "services", "version");
        each(line -> new Clustat(paths, out, err, COLUMNS, InstantSource.system(), ClockText.local()).run(line),
                "-f", "-l", "-x", "-Q", "-I", "--json", "-s rehearsal", "-m amcluster1", "--why rehearsal",
                "--json --why rehearsal");
        each(line -> new Clusvcadm(paths, out, err).run(line), "-S", "-d rehearsal", "-e rehearsal",
                "-r rehearsal -m amcluster1", "-Z rehearsal", "-U rehearsal");
        each(line -> new FenceTool(paths, out, err, Polling.USUAL).run(line), "ls");
        each(line -> new GroupTool(paths, out, err).run(line), "ls");
        each(line -> new DlmTool(paths, out, err).run(line), "ls", "lockdump rgmanager", "lockdebug rgmanager");
        each(line -> new CcsTool(paths, out, err).run(line), "status", "history");
        if (!List.of(args).contains("status")) {
            each(line -> new CcsTool(paths, out, err).run(line), "lsnode", "query /cluster/@name");
            new CcsConfigDump(paths, out, err).run(List.of());
        }
    }

    private static void each(Consumer<List<String>> command, String... lines) {
        for (String line : lines) {
            command.accept(List.of(line.split(" ")));
        }
    }
}

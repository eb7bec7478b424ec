package org.quorate.tools;

import java.io.PrintStream;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.system.Paths;
import org.quorate.tools.cli.ClockText;

/**
 * The common commands of RHCS, as the training of the start-up cache runs them.
 * The names are those of the training cluster's cluster.conf.
 */
public final class TrainingCommands {
    private static final int COLUMNS = 80;

    private TrainingCommands() {}

    /** Runs the commands that ask the daemons. */
    public static void askDaemons(Paths paths, PrintStream out, PrintStream err) {
        each(line -> new CmanTool(paths, System.getenv(), out, err).run(line),
                "status", "nodes", "nodes -a -f", "nodes -F id,name,type,addr", "services", "version", "wait -q",
                "expected -e 1", "votes -v 1");
        each(line -> new Clustat(paths, out, err, COLUMNS, InstantSource.system(), ClockText.local()).run(line),
                "-f", "-l", "-x", "-Q", "-I", "--json", "-s training", "-m amcluster1", "--why training",
                "--json --why training", "-v");
        each(line -> new Clusvcadm(paths, out, err).run(line), "-S", "-d training", "-e training",
                "-r training -m amcluster1", "-Z training", "-U training");
        each(line -> new FenceTool(paths, out, err).run(line), "ls", "ls -n", "dump");
        each(line -> new GroupTool(paths, out, err).run(line), "ls");
        each(line -> new DlmTool(paths, out, err).run(line), "ls", "lockdump rgmanager", "lockdebug rgmanager");
        each(line -> new CcsTool(paths, out, err).run(line), "status", "history");
    }

    /** Runs the commands that read cluster.conf. */
    public static void readConfiguration(Paths paths, PrintStream out, PrintStream err) {
        each(line -> new CcsTool(paths, out, err).run(line), "query /cluster/@name",
                "query /cluster/clusternodes/clusternode[@name='amcluster1']/@nodeid",
                "query /cluster/rm/service[1]/@name");
        each(line -> new CcsTest(paths, out, err).run(line), "connect", "connect force", "get 0 /cluster/@name",
                "get_list 0 //clusternode/@name", "set_state 0 /cluster", "get_state 0", "disconnect 0",
                "-V");
        new CcsConfigDump(paths, out, err).run(List.of());
        each(line -> new CcsTool(paths, out, err).run(line), "lsnode", "lsfence", "lsservice");
    }

    private static void each(Consumer<List<String>> command, String... lines) {
        for (String line : lines) {
            command.accept(List.of(line.split(" ")));
        }
    }
}

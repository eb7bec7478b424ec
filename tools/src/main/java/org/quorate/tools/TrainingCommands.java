package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.system.Paths;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.admin.status.PlainStatus;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Program;
import org.quorate.tools.fence.Polling;

/**
 * Runs the common commands in one JVM to train the start-up cache, which links only the lambdas that it has
 * seen run. The names are those of the training cluster's cluster.conf.
 */
public final class TrainingCommands {
    private static final int COLUMNS = 80;

    private TrainingCommands() {}

    /**
     * Loads the classes that other commands were seen to need, then runs the common ones and ignores their exit status.
     *
     * @param arguments a file with one class name in each line, then the groups to run: {@code status}, {@code config}
     */
    public static void main(String[] arguments) throws IOException {
        Files.readAllLines(Path.of(arguments[0])).forEach(TrainingCommands::load);
        if (List.of(arguments).contains("status")) {
            askDaemons(Paths.ofSystem(), System.out, System.err);
        }
        if (List.of(arguments).contains("config")) {
            readConfiguration(Paths.ofSystem(), System.out, System.err);
        }
        if (List.of(arguments).containsAll(List.of("status", "config"))) {
            // Not through its command line: picocli is not on this class path.
            var report = HealthReport.of(Paths.ofSystem(), Duration.ofSeconds(10), System.currentTimeMillis());
            System.out.println(report.text(true) + "\n" + report.json());
            // By its name, because that package depends on this one.
            load("org.quorate.tools.admin.QuorateMain");
            each(line -> PlainStatus.run(line, System.out), "status", "status --json");
        }
        Program.exit(0);
    }

    private static void load(String name) {
        try {
            Class.forName(name, false, TrainingCommands.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError generatedAtRunTime) {
            System.err.println("cannot be cached: " + name);
        }
    }

    private static void askDaemons(Paths paths, PrintStream out, PrintStream err) {
        each(line -> new CmanTool(paths, System.getenv(), out, err).run(line),
                "status", "nodes", "nodes -a -f", "nodes -F id,name,type,addr", "services", "version", "wait -q",
                "expected -e 1", "votes -v 1");
        each(line -> new Clustat(paths, out, err, COLUMNS, InstantSource.system(), ClockText.local()).run(line),
                "-f", "-l", "-x", "-Q", "-I", "--json", "-s training", "-m amcluster1", "--why training",
                "--json --why training", "-v");
        each(line -> new Clusvcadm(paths, out, err).run(line), "-S", "-d training", "-e training",
                "-r training -m amcluster1", "-Z training", "-U training");
        each(line -> new FenceTool(paths, out, err, Polling.USUAL).run(line), "ls", "ls -n", "dump");
        each(line -> new GroupTool(paths, out, err).run(line), "ls");
        each(line -> new DlmTool(paths, out, err).run(line), "ls", "lockdump rgmanager", "lockdebug rgmanager");
        each(line -> new CcsTool(paths, out, err).run(line), "status", "history");
    }

    private static void readConfiguration(Paths paths, PrintStream out, PrintStream err) {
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

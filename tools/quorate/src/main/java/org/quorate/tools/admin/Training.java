package org.quorate.tools.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.system.Paths;
import org.quorate.tools.TrainingCommands;
import org.quorate.tools.admin.status.PlainStatus;
import org.quorate.tools.cli.Program;

/** Runs the common commands in one JVM to train the start-up cache, which links only the lambdas that have run. */
public final class Training {
    /** Each prediction takes seconds without its own cache, so there are few. */
    private static final String LINES = """
            help
            service move --help
            status training
            check -v
            history
            history --json
            service why training
            node why amcluster1
            config show
            config history
            fence list
            agents ip
            node drain --dry-run amcluster1
            service restart --timeout 20s training
            service add --force --timeout 20s added autostart=0 script file=/bin/false
            config diff
            """;

    private Training() {}

    /**
     * Loads the classes that other commands were seen to need, then runs the common ones and ignores their exit status.
     *
     * @param arguments a file with one class name in each line, then the groups to run: {@code status}, {@code config}
     */
    public static void main(String[] arguments) throws IOException {
        Files.readAllLines(Path.of(arguments[0])).forEach(Training::load);
        if (List.of(arguments).contains("status")) {
            TrainingCommands.askDaemons(Paths.ofSystem(), System.out, System.err);
        }
        if (List.of(arguments).contains("config")) {
            TrainingCommands.readConfiguration(Paths.ofSystem(), System.out, System.err);
        }
        if (List.of(arguments).containsAll(List.of("status", "config"))) {
            load(QuorateMain.class.getName());
            PlainStatus.run(List.of("status"), System.out);
            PlainStatus.run(List.of("status", "--json"), System.out);
            LINES.lines().forEach(line -> Quorate.run(List.of(line.split(" "))));
        }
        Program.exit(0);
    }

    private static void load(String name) {
        try {
            Class.forName(name, false, Training.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError generatedAtRunTime) {
            System.err.println("cannot be cached: " + name);
        }
    }
}

package org.quorate.tools.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.system.Paths;
import org.quorate.tools.TrainingCommands;
import org.quorate.tools.admin.check.HealthReport;
import org.quorate.tools.admin.status.PlainStatus;
import org.quorate.tools.cli.Program;

/** Runs the common commands in one JVM to train the start-up cache, which links only the lambdas that have run. */
public final class Training {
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
            // Not through its command line: picocli is not on this class path.
            var report = HealthReport.of(Paths.ofSystem(), Duration.ofSeconds(10), System.currentTimeMillis());
            System.out.println(report.text(true) + "\n" + report.json());
            load(QuorateMain.class.getName());
            PlainStatus.run(List.of("status"), System.out);
            PlainStatus.run(List.of("status", "--json"), System.out);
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

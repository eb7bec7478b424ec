package org.quorate.tools.admin.check;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.quorate.system.Paths;
import org.quorate.tools.admin.whatif.WhatIfOptions;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate check}: the cluster's health as this node sees it, with the exit status of a Nagios plugin. */
@Command(name = "check", description = "Says whether the cluster is well and would survive a failure.",
        exitCodeOnInvalidInput = HealthReport.UNKNOWN, exitCodeOnExecutionException = HealthReport.UNKNOWN)
public final class CheckCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Option(names = "--json", description = "Print the verdict and all problems as JSON.")
    private boolean json;

    @Option(names = {"-v", "--verbose"}, description = "Also list the notices: single points of failure by design.")
    private boolean verbose;

    @Option(names = {"-t", "--timeout"}, paramLabel = "SECONDS", defaultValue = "1",
            description = "How long each daemon may take to answer; ${DEFAULT-VALUE} by default.")
    private int seconds;

    @CommandLine.Mixin
    private WhatIfOptions whatIf;

    /** For picocli. */
    public CheckCommand() {}

    @Override
    public Integer call() throws IOException {
        if (seconds < 1) {
            throw new CommandLine.ParameterException(spec.commandLine(), "the timeout must be at least 1 second");
        }
        if (whatIf.isAsked()) {
            return whatIf.run(spec.commandLine().getOut(), json, verbose, Duration.ofSeconds(seconds));
        }
        var report = HealthReport.of(Paths.ofSystem(), Duration.ofSeconds(seconds), System.currentTimeMillis());
        spec.commandLine().getOut().println(json ? report.json() : report.text(verbose));
        spec.commandLine().getOut().flush();
        return report.exitStatus();
    }
}

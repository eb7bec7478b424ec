package org.quorate.tools.admin.node;

import java.io.IOException;
import java.util.concurrent.Callable;
import org.quorate.event.read.HistoryReader;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Display;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate node why}. */
@Command(name = "why", description = "Tell why a node was last lost, with the evidence and what to do.")
public final class WhyCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NODE")
    private String node;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    /** For picocli. */
    public WhyCommand() {}

    @Override
    public Integer call() throws IOException {
        var paths = Paths.ofSystem();
        Names.ofActive(paths).node(node);
        var report = LossReport.of(new HistoryReader(paths, "quorate").since(0), node);
        var out = spec.commandLine().getOut();
        out.print(json ? report.json() : report.text(Display.ofProcess(), ClockText.local()));
        out.flush();
        return 0;
    }
}

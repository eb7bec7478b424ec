package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.walk.WalkMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code quorate drill}. */
@Command(name = "drill", description = "Really run each service on each node, or really fence each node.")
public final class DrillCommand implements Callable<Integer> {
    @Mixin
    private WalkOptions options;
    @Parameters(paramLabel = "SERVICE", description = "By default all that run.")
    private List<String> services = new ArrayList<>();
    @Option(names = "--fence", description = "Drain each node, and fence it by each method and its watchdog.")
    private boolean fence;
    @Option(names = "--crash", description = "Like --fence, but the node keeps its services, which then fail over.")
    private boolean crash;

    /** For picocli. */
    public DrillCommand() {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if ((fence || crash) && !services.isEmpty()) {
            throw new WrongInput("a drill of the fencing takes no service; choose nodes with --node");
        }
        return options.run(new WalkRequest(crash ? WalkMode.CRASH : fence ? WalkMode.FENCE : WalkMode.SERVICES,
                services));
    }
}

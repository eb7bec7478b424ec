package org.quorate.tools.admin.status;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.cli.Display;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate status}. */
@Command(name = "status", description = "Show nodes, services, the latest incident and problems.")
public final class StatusCommand implements Callable<Integer> {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String CLEAR = "\033[H\033[2J";

    @Spec
    private CommandSpec spec;

    @Option(names = {"-w", "--watch"}, description = "Show it again whenever it changes, until Ctrl-C.")
    private boolean watch;

    @Option(names = "--all", description = "List every service and problem, however many there are.")
    private boolean all;

    @Option(names = "--full", description = "Also list each resource with its state.")
    private boolean full;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Parameters(arity = "0..1", paramLabel = "SERVICE", description = "Show only this service, with its resources.")
    private Optional<String> service = Optional.empty();

    /** For picocli. */
    public StatusCommand() {}

    @Override
    public Integer call() throws InterruptedException, IOException {
        var out = spec.commandLine().getOut();
        String shown = "";
        var fault = Optional.<LatestFault>empty();
        while (true) {
            // An incident does not vanish from the screen because the record was slow once.
            var whole = Snapshot.read(Paths.ofSystem(), all, full || service.isPresent()).orWith(fault);
            fault = whole.fault();
            var snapshot = service.isPresent() ? new OneService(whole).of(service.get()) : whole;
            snapshot = snapshot.single() ? snapshot.describedBy(Names.ofActive(Paths.ofSystem())) : snapshot;
            String text = json ? snapshot.json() : snapshot.text();
            if (!text.equals(shown)) {
                out.print(watch && !json && Display.isTerminal() ? CLEAR + text
                        : shown.isEmpty() ? text : "\n" + text);
                out.flush();
                shown = text;
            }
            // Java does not end with its reader, as head(1) would expect.
            if (!watch || System.out.checkError()) {
                return snapshot.exitStatus();
            }
            Thread.sleep(PAUSE);
        }
    }
}

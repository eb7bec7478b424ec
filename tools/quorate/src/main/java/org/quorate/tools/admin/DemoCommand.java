package org.quorate.tools.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.system.Paths;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate demo}: the source tree's demo, run from the installed files. */
@Command(name = "demo", description = "Show a failover between two nodes in namespaces.")
final class DemoCommand implements Callable<Integer> {
    private static final Path DEMO = Path.of("/usr/lib/quorate/demo");

    @Option(names = "--console", description = "Then serve the web console until Ctrl-C.")
    private boolean console;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (!Files.isExecutable(DEMO)) {
            throw new IOException("Quorate is not installed at /; in the source tree, run ./quorate demo");
        }
        // The demo's namespaces would keep a service's file systems mounted after the service has moved.
        if (Files.exists(Paths.ofSystem().pidFile("cmand"))) {
            throw new IOException("this machine is a running cluster node; run the demo on another one");
        }
        if (console && !Files.exists(Path.of("/usr/sbin/luci"))) {
            throw new IOException("--console needs the package quorate-console; install it");
        }
        var command = console ? List.of(DEMO.toString(), "demo", "--console") : List.of(DEMO.toString(), "demo");
        Process demo = new ProcessBuilder(command).inheritIO().start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            demo.destroy();
            demo.onExit().join();
        }));
        return demo.waitFor();
    }
}

package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.system.Paths;
import org.quorate.system.PlatformFaults;
import org.quorate.tools.admin.remote.NodeSteps;
import org.quorate.wire.peer.ClusterKey;
import org.quorate.wire.peer.KeyedTls;
import org.quorate.wire.peer.TlsSelfTest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The node's side of the platform check. It prints the warnings, and fails if the daemons could not work. */
@Command(name = "probe-platform", hidden = true)
public final class PlatformProbe implements Callable<Integer> {
    private static final String WARNING = "warning=";

    @Parameters(paramLabel = "HOST")
    private List<String> hosts = new ArrayList<>();

    /** For picocli. */
    public PlatformProbe() {}

    /** Runs it on these nodes of a plan. */
    static void check(List<String> nodes, ClusterPlan plan, NodeSteps steps) throws IOException {
        steps.begin("Checking the operating system");
        var results = steps.runOn(nodes, "quorate probe-platform " + String.join(" ", plan.hosts()), "");
        for (var result : results) {
            result.getValue().out().lines().filter(line -> line.startsWith(WARNING)).forEach(line ->
                    steps.say("  Warning: " + result.getKey() + ": " + line.substring(WARNING.length())));
        }
        steps.require(NodeSteps.failures(results, _ -> ""));
    }

    @Override
    public Integer call() {
        var paths = Paths.ofSystem();
        new PlatformFaults(paths).all(hosts).forEach(fault -> System.out.println(WARNING + fault));
        if (Files.exists(paths.at("etc/lvm/devices/system.devices"))) {
            System.out.println(WARNING + "LVM sees only the disks in its devices file; if another node creates a shared"
                    + " volume group, run 'vgimportdevices GROUP' here");
        }
        var forbidden = TlsSelfTest.problem(KeyedTls.of(ClusterKey.of(ClusterKey.generate())));
        forbidden.ifPresent(System.err::println);
        return forbidden.isPresent() ? 1 : 0;
    }
}

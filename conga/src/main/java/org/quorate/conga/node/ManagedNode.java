package org.quorate.conga.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.FileTail;
import org.quorate.conga.security.HostCertificate;
import org.quorate.protocol.fence.FenceClient;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.wire.RefusedException;

/** The parts through which ricci reaches its node. */
public record ManagedNode(Paths paths, StatusWatch status, Tasks tasks, NodeConfiguration configuration,
        NodeAgents agents) {
    private static final List<String> LOGS = List.of("ccsd", "cmand", "corosync", "fenced", "dlmd", "dlm_controld",
            "qdiskd", "rgmanager");
    private static final String LOG_LINE = "\\d{4}-\\d\\d-\\d\\d [\\d:]{8}\\.\\d{3} \\S+ .*";
    private static final int LOG_BYTES = 48 << 10;

    /** The node's host name, the name in its cluster.conf if it has one, and the version of ricci. */
    public record Greeting(String host, String cluster, String version) {}

    /** An administrator's statement that a failed node is off. */
    public record Confirmation(String node, String by) {
        public Confirmation {
            ApiException.require(node + by, "\\P{Cntrl}{1,400}", "name the node that is off");
        }
    }

    /** With {@code installs}, its tasks may install packages. */
    public static ManagedNode open(Paths paths, Path taskFolder, boolean installs) throws IOException {
        var changes = new Changes();
        var tasks = new Tasks(paths, taskFolder, changes, installs);
        var agents = new NodeAgents(paths);
        return new ManagedNode(paths, new StatusWatch(paths, tasks, agents, changes), tasks,
                new NodeConfiguration(paths), agents);
    }

    public Greeting greeting() throws IOException {
        return new Greeting(HostCertificate.hostName(),
                configuration.root().map(root -> root.attribute("name", "")).orElse(""), Version.NUMBER);
    }

    /** Whether the processor reports a hypervisor. */
    public boolean isVirtual() throws IOException {
        try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
            return lines.anyMatch(line -> line.startsWith("flags") && line.contains(" hypervisor"));
        }
    }

    /** Asks fenced once. fence_ack_manual would wait unseen, and could then confirm a later failure. */
    public void confirmOff(Confirmation confirmation) throws IOException {
        try (var fenced = FenceClient.at(paths.socket("fenced"), "ricci")) {
            fenced.acknowledge(confirmation.node(), confirmation.by());
        } catch (RefusedException refused) {
            throw ApiException.conflict(refused.refused().line());
        }
    }

    /** The latest lines of the daemons' logs, oldest first, without the passwords of cluster.conf. */
    public List<String> log() throws IOException {
        var lines = new TreeSet<String>();
        for (String name : LOGS) {
            lines.addAll(FileTail.lines(paths.logFolder().resolve(name + ".log"), LOG_BYTES));
        }
        return lines.stream().filter(line -> line.matches(LOG_LINE)).map(agents.scrubber()).toList();
    }
}

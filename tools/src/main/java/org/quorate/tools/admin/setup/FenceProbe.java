package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.config.ClusterConfig;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.StatusCheck;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The node's side of the fence check: queries a running node's devices, by the cluster.conf on standard input. */
@Command(name = "probe-fence", hidden = true)
public final class FenceProbe implements Callable<Integer> {
    @Parameters(paramLabel = "NODE")
    private String name;

    /** Has one node ask the devices of another. */
    static List<String> problems(NodeSteps steps, String asker, String target, byte[] configuration) {
        return NodeSteps.failures(steps.runOn(List.of(asker), "quorate probe-fence " + target,
                new String(configuration, UTF_8)), _ -> "; check the agent and the fence options for " + target);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var node = ClusterConfig.read(System.in.readAllBytes()).orRefuse("standard input").node(name)
                .orElseThrow(() -> new IOException(name + " is not in the configuration"));
        var check = new StatusCheck(AgentCatalogue.of(Paths.ofSystem()), name);
        for (var method : node.methods()) {
            for (var answer : check.ask(method)) {
                if (answer.state() != StatusCheck.State.ON) {
                    System.err.println(answer.isKnown() ? "it reports off, but the node is running" : answer.why());
                    return 1;
                }
            }
        }
        return 0;
    }
}

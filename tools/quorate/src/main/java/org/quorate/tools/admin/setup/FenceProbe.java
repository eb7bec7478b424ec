package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.OffVerdict;
import org.quorate.fencing.OffVerdict.Presence;
import org.quorate.fencing.ReservationKey;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.TestReport;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The node's side of the fence check: queries a running node's devices, by the cluster.conf on standard input. */
@Command(name = "probe-fence", hidden = true)
public final class FenceProbe implements Callable<Integer> {
    private static final String PROBLEM = "problem: ";
    private static final String NOTE = "note: ";
    /** Each query ends at its agent's own time limit, so this only ends a probe that is stuck for another reason. */
    private static final Duration QUERIES = Duration.ofHours(1);

    @Parameters(paramLabel = "NODE")
    private String name;

    /** Has one node ask the devices of another, one at a time. It prints the notes, and returns the problems. */
    static List<String> problems(NodeSteps steps, String asker, String target, byte[] configuration) {
        var result = steps.longerBy(QUERIES).runOn(List.of(asker), "quorate probe-fence " + target,
                new String(configuration, UTF_8)).getFirst().getValue();
        lines(result.out(), NOTE).forEach(note -> steps.say("  Note: " + note));
        return (result.success() ? lines(result.out(), PROBLEM) : Stream.of(result.reason())).map(problem ->
                asker + " cannot fence " + target + ": " + problem).toList();
    }

    private static Stream<String> lines(String output, String kind) {
        return output.lines().filter(line -> line.startsWith(kind)).map(line -> line.substring(kind.length()));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        report(AgentCatalogue.of(Paths.ofSystem()),
                ClusterConfig.read(System.in.readAllBytes()).orRefuse("standard input"), name)
                .forEach(System.out::println);
        return 0;
    }

    /** A line for each device that does not report the node as on. */
    static List<String> report(AgentCatalogue agents, ClusterConfig config, String name)
            throws IOException, InterruptedException {
        var node = ReservationKey.complete(config).stream().filter(one -> one.name().equals(name)).findFirst()
                .orElseThrow(() -> new IOException(name + " is not in the configuration"));
        var answers = new StatusCheck(agents, name).ask(new FenceMethod("", TestReport.plugsOf(node).stream()
                .filter(plug -> !plug.agentName().equals("fence_manual")).toList()));
        return answers.stream().flatMap(answer ->
                line(name, answer, OffVerdict.of(answer, answers, node, Presence.JOINING)).stream()).toList();
    }

    private static Optional<String> line(String node, StatusCheck.Answer answer, OffVerdict verdict) {
        String device = "device " + answer.device().name();
        return switch (answer.state()) {
            case ON -> Optional.empty();
            case UNKNOWN -> Optional.of(PROBLEM + answer.why());
            case UNASKED -> Optional.of(NOTE + device + " is not tested for " + node + ": "
                    + (answer.device().onlyListens() ? "it only waits for a message from a crashed kernel"
                            : answer.why()));
            case OFF -> Optional.of(verdict.isFault() ? PROBLEM + device + " reports off, but the node is running;"
                            + " correct the plug or address"
                    : verdict == OffVerdict.UNFENCING_DUE
                            ? NOTE + device + " answers, and lets " + node + " in when that starts"
                    : NOTE + device + " calls " + node + " off; unless it is a hypervisor on which " + node
                            + " does not run now, correct the plug");
        };
    }
}

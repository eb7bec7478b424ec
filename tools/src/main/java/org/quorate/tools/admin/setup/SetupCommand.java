package org.quorate.tools.admin.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.quorate.cli.PasswordFile;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.tools.admin.remote.NodeSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate setup}. */
@Command(name = "setup", sortOptions = false, description = "Check the nodes, then configure and start a cluster.",
        footer = "%nNeeds root's ssh key on the other machines. Safe to run again.")
public final class SetupCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NODE", description = "The nodes' host names.")
    private List<String> nodes;

    @Option(names = {"-a", "--fence-agent"}, paramLabel = "AGENT",
            description = "Such as fence_ipmilan, or none. Default: ask, unless there is a watchdog.")
    private Optional<String> agent = Optional.empty();

    @Option(names = {"-o", "--fence-option"}, paramLabel = "[NODE:]KEY=VALUE",
            description = "A parameter of the agent, for one node or for all.")
    private List<String> options = new ArrayList<>();

    @Option(names = {"-p", "--fence-password-file"}, paramLabel = "FILE",
            description = "Read the parameter password from this file's first line.")
    private Optional<Path> passwordFile = Optional.empty();

    @Option(names = "--arbiter", paramLabel = "HOST[:PORT]",
            description = "Get a further vote from this machine outside the cluster.")
    private Optional<String> arbiter = Optional.empty();

    @Option(names = "--watchdog", description = "Let each node fence itself; needs no fence device.")
    private boolean watchdog;

    @Option(names = "--token", paramLabel = "MILLISECONDS",
            description = "The silence after which a node has failed. Raise it for machines that stall.")
    private Optional<Integer> tokenMillis = Optional.empty();

    @Option(names = {"-t", "--timeout"}, paramLabel = "SECONDS",
            description = "The time limit of each step. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = NodeSteps.USUAL_SECONDS;

    @Option(names = {"-n", "--dry-run"}, description = "Only check, and list the changes.")
    private boolean dryRun;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (timeoutSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be at least 1 second");
        }
        ClusterPlan plan;
        Optional<FencePlan> fencing;
        try {
            plan = new ClusterPlan(name, nodes, arbiter.map(SetupCommand::address), watchdog,
                    tokenMillis.map(Duration::ofMillis));
            fencing = fencing();
            plan.configuration(fencing.orElse(FencePlan.NONE));
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
        new Setup(plan, Duration.ofSeconds(timeoutSeconds), spec.commandLine().getOut()).run(fencing, dryRun);
        return 0;
    }

    private static ArbiterAddress address(String text) {
        return ArbiterAddress.parse(text).orElseThrow(() -> new IllegalArgumentException("--arbiter '" + text
                + "' is not HOST or HOST:PORT"));
    }

    private Optional<FencePlan> fencing() throws IOException {
        if (passwordFile.isPresent()) {
            try {
                options.add("password=" + PasswordFile.read(passwordFile.get()));
            } catch (IOException unreadable) {
                throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
            }
        }
        if (agent.isEmpty() && !options.isEmpty()) {
            throw new IllegalArgumentException("fence options need --fence-agent");
        }
        return agent.map(program -> FencePlan.parse(program, options, nodes));
    }
}

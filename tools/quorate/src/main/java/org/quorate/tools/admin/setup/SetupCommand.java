package org.quorate.tools.admin.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.quorate.cli.PasswordFile;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.system.Paths;
import org.quorate.tools.admin.remote.NodeSteps;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command line of {@code quorate setup}. */
@Command(name = "setup", sortOptions = false, description = "Check the nodes, then configure and start a cluster.",
        footer = "%nNeeds ssh to the other machines, as root or with sudo. Safe to run again."
                + "%nAt a terminal, it ends with the offer to fence each node once.")
public final class SetupCommand implements Callable<Integer> {
    /** Set by the Ansible role. It is no option, because the role also runs releases that would not know one. */
    private static final String VERBATIM = "QUORATE_VERBATIM_OPTIONS";

    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", paramLabel = "NAME", description = "The cluster's name.")
    private String name;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "NODE", description = "The nodes' host names.")
    private List<String> nodes;

    @Option(names = {"-a", "--fence-agent"}, paramLabel = "[DEVICE=]AGENT",
            description = "Such as fence_ipmilan, or none. Repeat it for further devices, such as fence_kdump."
                    + " Default: ask for the agent and its parameters, unless there is a watchdog.")
    private List<String> agents = new ArrayList<>();

    @Option(names = {"-o", "--fence-option"}, paramLabel = "[DEVICE/][NODE:]KEY=VALUE",
            description = "A parameter of the agent, for one node or for all.")
    private List<String> options = new ArrayList<>();

    @Option(names = {"-p", "--fence-password-file"}, paramLabel = "FILE",
            description = "Read the parameter password from this file.")
    private Optional<Path> passwordFile = Optional.empty();

    @Option(names = "--fence-option-file", paramLabel = "FILE",
            description = "Read one such parameter from each line. '# ' begins a comment, except in quotes.")
    private Optional<Path> optionFile = Optional.empty();

    @Option(names = "--fence-method", paramLabel = "DEVICE[,DEVICE]",
            description = "With several devices: those that fence together. Repeat it for each alternative.")
    private List<String> methods = new ArrayList<>();

    @Option(names = "--altname", paramLabel = "NODE=NAME", description = "A node's name on the second link.")
    private Map<String, String> altNames = new TreeMap<>();

    @Option(names = "--node-id", paramLabel = "NODE=ID", description = "Default: the node's position.")
    private Map<String, Integer> ids = new TreeMap<>();

    @Option(names = "--no-two-node", description = "Let two nodes without an arbiter need both for quorum.")
    private boolean noTwoNode;

    @Option(names = "--arbiter", paramLabel = "HOST[:PORT]",
            description = "Get a further vote from this machine outside the cluster.")
    private Optional<String> arbiter = Optional.empty();

    @Option(names = "--watchdog", description = "Let each node fence itself; needs no fence device.")
    private boolean watchdog;

    @Option(names = PauseRisk.OPTION,
            description = "Accept watchdogs alone on virtual machines. If one is paused, its services can run twice.")
    private boolean neverPaused;

    @Option(names = "--token", paramLabel = "MILLISECONDS",
            description = "The silence after which a node has failed. Raise it for machines that stall.")
    private Optional<Integer> tokenMillis = Optional.empty();

    @Option(names = {"-t", "--timeout"}, paramLabel = "SECONDS",
            description = "The time limit of each step. Default: ${DEFAULT-VALUE}.")
    private int timeoutSeconds = NodeSteps.USUAL_SECONDS;

    @Option(names = {"-n", "--dry-run"}, description = "Only check, and list the changes.")
    private boolean dryRun;

    @Option(names = "--print", description = "Only print the cluster.conf; needs no node.")
    private boolean print;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (timeoutSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--timeout must be at least 1 second");
        }
        ClusterPlan plan;
        Optional<FencePlan> fencing;
        try {
            plan = new ClusterPlan(name, nodes, arbiter.map(SetupCommand::address), watchdog,
                    tokenMillis.map(Duration::ofMillis), altNames, ids, !noTwoNode);
            fencing = fencing();
            if (print) {
                spec.commandLine().getOut()
                        .append(new String(plan.configuration(fencing.orElse(FencePlan.NONE)), UTF_8)).flush();
                return 0;
            }
            plan.faults(fencing.orElse(FencePlan.NONE)).stream().findFirst().ifPresent(fault -> {
                throw new IllegalArgumentException(fault + "; give a node's own value as -o [DEVICE/]NODE:KEY=VALUE");
            });
        } catch (IllegalArgumentException wrong) {
            throw new ParameterException(spec.commandLine(), wrong.getMessage());
        }
        return new Setup(plan, Duration.ofSeconds(timeoutSeconds), spec.commandLine().getOut())
                .run(fencing, neverPaused, dryRun);
    }

    static ArbiterAddress address(String text) {
        return ArbiterAddress.parse(text).orElseThrow(() -> new IllegalArgumentException("--arbiter '" + text
                + "' is not HOST or HOST:PORT"));
    }

    private Optional<FencePlan> fencing() {
        Consumer<String> warnings = line -> spec.commandLine().getErr().println("quorate setup: warning: " + line);
        try {
            if (passwordFile.isPresent()) {
                options.add("password=" + PasswordFile.read(passwordFile.get(), warnings));
            }
            if (optionFile.isPresent()) {
                options.addAll(OptionFile.read(optionFile.get(), System.getenv(VERBATIM) != null, warnings));
            }
        } catch (IOException unreadable) {
            throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
        }
        if (agents.isEmpty() && !(options.isEmpty() && methods.isEmpty())) {
            throw new IllegalArgumentException("fence options need --fence-agent");
        }
        return agents.isEmpty() ? Optional.empty() : Optional.of(FencePlan.parse(agents, options, methods, nodes,
                AgentCatalogue.of(Paths.ofSystem())::metadataIfInstalled));
    }
}

package org.quorate.tools;

import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cli.CommandLine;
import org.quorate.health.read.StatusReader;
import org.quorate.prediction.Plan;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.MemberState;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.system.Version;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Program;
import org.quorate.tools.cman.ClusterWaits;
import org.quorate.tools.given.GivenCommands;
import org.quorate.tools.service.ClusterView;
import org.quorate.tools.service.MemberName;
import org.quorate.tools.service.OrderOptions;
import org.quorate.tools.service.OrderWarnings;
import org.quorate.tools.service.RestartInTurn;
import org.quorate.tools.service.ServiceCall;
import org.quorate.tools.service.SettleWait;
import org.quorate.wire.FrameClient;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** {@code clusvcadm}: starts, stops and moves services. clusvcadm(8). */
public final class Clusvcadm {
    private static final Duration ANSWER = Duration.ofSeconds(30);
    private static final String HELP = """
            Usage:
              clusvcadm -e <service> [-m <member>]  Enable a service, here or on a member
              clusvcadm -e <service> -F             Enable it on the node that its failover domain prefers
              clusvcadm -d <service>                Disable it: stop it, and keep it stopped
              clusvcadm -d <service> --stopped      Disable a failed service that cannot be stopped; first make
                                                    sure that none of its resources is still active
              clusvcadm -s <service>                Stop it until the next change in the cluster
              clusvcadm -R <service>                Restart it on the same node
              clusvcadm -r <service> [-m <member>]  Relocate it
              clusvcadm -M <service> -m <member>    Migrate it while it runs
              clusvcadm -Z <service>                Freeze it: no checks, starts or stops
              clusvcadm -U <service>                Unfreeze it
              clusvcadm -c <service>                Convalesce: restart failed non-critical resources
              clusvcadm -R|-c <service> -m <member> Restart one instance, or clear its failure
              clusvcadm -R <service> --rolling      Restart its instances in turn, the primary after a switchover
              clusvcadm -e <service> --force        Promote although a node with newer data may be missing
              clusvcadm --ban <service> -m <member> [--for <time>]
                                                    Keep it off a member, and move it away if it runs there
              clusvcadm --unban <service> [-m <member>]
                                                    Lift its ban from a member, or from all
              clusvcadm --reset-failures <service>  Forget its restarts and failed starts; nothing is stopped
              clusvcadm -R <service> --resource <name>
                                                    Restart one resource, with those nested in it
              clusvcadm --unmanage|--manage <service> --resource <name>
                                                    End or resume the checks of one resource
              clusvcadm --hands-off [-m <member>]   Leave the services of a member, or of all, alone; the daemons
                                                    can then be restarted while the services keep running
              clusvcadm --hands-on [-m <member>]    End that; with --stopped, for a member that is switched off
              clusvcadm [...] --wait [--timeout <time>]
                                                    Wait until the cluster has settled, by default for 10m
              clusvcadm -l | -u | -S                Lock starts, unlock them, show whether they are locked
              clusvcadm -n <member> ...             The same as -m
              clusvcadm -q ...                      Print nothing on standard output
              clusvcadm -v                          Show the version
              clusvcadm -h | --help                 Show this help
            """;

    private static final char HELPED = 'H';
    private static final char STOPPED = OrderOptions.STOPPED;
    private static final char FORCE = 'f';
    private static final char ROLLING = 'g';
    private static final List<CommandLine.LongOption> LONG_OPTIONS = Stream.concat(Stream.of(
            new CommandLine.LongOption("help", HELPED, false), new CommandLine.LongOption("stopped", STOPPED, false),
            new CommandLine.LongOption("force", FORCE, false), new CommandLine.LongOption("rolling", ROLLING, false),
            new CommandLine.LongOption("wait", OrderOptions.WAIT, false),
            new CommandLine.LongOption("timeout", OrderOptions.TIMEOUT, true)), OrderOptions.ALL.stream()).toList();

    private final Paths paths;
    private PrintStream out;
    private final PrintStream err;
    private Optional<ServiceRequest> request = Optional.empty();
    private String service = "";
    private Optional<String> target = Optional.empty();
    private boolean domain;
    private boolean stopped;
    private boolean force;
    private boolean rolling;
    private Optional<OrderOptions> order = Optional.empty();
    private Optional<SettleWait> wait = Optional.empty();

    Clusvcadm(Paths paths, PrintStream out, PrintStream err) {
        this.paths = paths;
        this.out = out;
        this.err = err;
    }

    /** Runs it. */
    public static void main(String[] args) {
        Program.exit(new Clusvcadm(Paths.ofSystem(), System.out, System.err).run(List.of(args)));
    }

    int run(List<String> arguments) {
        try {
            var line = CommandLine.read("luSe:d:r:n:m:vR:s:qh?M:Z:U:c:F", LONG_OPTIONS, arguments);
            if (!line.has(HELPED) && !line.has('v') && !readOrder(line)) {
                return 1;
            }
            int status = parse(line).orElseGet(this::act);
            return status != 0 ? status : wait.map(one -> one.run(paths, "clusvcadm", out, err)).orElse(0);
        } catch (CommandLine.Wrong wrong) {
            err.println("clusvcadm: " + wrong.getMessage());
            return wrong.isGarbled() ? 1 : help();
        }
    }

    /** Reads the options that RHCS does not have, and returns whether they are right. */
    private boolean readOrder(CommandLine line) throws CommandLine.Wrong {
        try {
            if (line.options().stream().map(CommandLine.Option::letter).anyMatch(OrderOptions::isOne)) {
                line.check();
                order = Optional.of(new OrderOptions(line));
            }
            wait = SettleWait.of(line.has(OrderOptions.WAIT) || order.filter(OrderOptions::isAboutNodes).isPresent(),
                    line.value(OrderOptions.TIMEOUT));
            return true;
        } catch (IllegalArgumentException wrong) {
            err.println("clusvcadm: " + wrong.getMessage());
            return false;
        }
    }

    private int help() {
        out.print(HELP);
        return 1;
    }

    private Optional<Integer> parse(CommandLine line) throws CommandLine.Wrong {
        for (var option : line.options()) {
            switch (option.letter()) {
                case 'l' -> {
                    new GivenCommands(paths).recordLogin("clusvcadm");
                    return Optional.of(lock(new RgRequest.SetLock(true), "Lock"));
                }
                case 'u' -> {
                    new GivenCommands(paths).recordLogin("clusvcadm");
                    return Optional.of(lock(new RgRequest.SetLock(false), "Unlock"));
                }
                case 'S' -> {
                    return Optional.of(lock(new RgRequest.LockQuery(), "Query"));
                }
                case 'v' -> {
                    out.println(Version.NUMBER);
                    return Optional.of(0);
                }
                case 'q' -> out = new PrintStream(OutputStream.nullOutputStream());
                case 'm', 'n' -> target = option.argument();
                case 'F' -> domain = true;
                case STOPPED -> stopped = true;
                case FORCE -> force = true;
                case ROLLING -> rolling = true;
                case HELPED -> {
                    out.print(HELP);
                    return Optional.of(0);
                }
                case 'h', '?' -> {
                    return Optional.of(help());
                }
                case 'e', 'd', 's', 'R', 'r', 'M', 'Z', 'U', 'c' -> {
                    request = Optional.of(requestOf(option.letter()));
                    service = option.text();
                }
                default -> { /* see readOrder */ }
            }
        }
        line.check();
        return Optional.empty();
    }

    private static ServiceRequest requestOf(char option) {
        return switch (option) {
            case 'e' -> ServiceRequest.ENABLE;
            case 'd' -> ServiceRequest.DISABLE;
            case 's' -> ServiceRequest.STOP_USER;
            case 'R' -> ServiceRequest.RESTART;
            case 'r' -> ServiceRequest.RELOCATE;
            case 'M' -> ServiceRequest.MIGRATE;
            case 'Z' -> ServiceRequest.FREEZE;
            case 'U' -> ServiceRequest.UNFREEZE;
            case 'c' -> ServiceRequest.CONVALESCE;
            default -> throw new AssertionError("no request -" + option);
        };
    }

    private static String wordsFor(ServiceRequest request) {
        return switch (request) {
            case ENABLE, FORCE -> "trying to enable";
            case DISABLE -> "disabling";
            case STOP_USER -> "stopping";
            case RESTART -> "trying to restart";
            case FREEZE -> "freezing";
            case UNFREEZE -> "unfreezing";
            case CONVALESCE -> "convalescing";
            default -> request.words();
        };
    }

    private int lock(RgRequest asked, String what) {
        try (var rgmanager = rgmanager()) {
            var reply = rgmanager.call(asked, ANSWER);
            if (reply instanceof RgReply.Locked(boolean locked)) {
                out.println(locked ? "Resource groups locked" : "Resource groups unlocked");
                return 0;
            }
            out.println(what + " operation failed");
            if (reply instanceof RgReply.Ended ended) {
                sayWhy(ended);
            }
        } catch (IOException | RefusedException missing) {
            out.println("Could not connect to resource group manager");
            out.println(what + " operation failed");
            sayWhoMay(missing);
        }
        return 1;
    }

    private FrameClient<RgRequest, RgReply, RgEvent> rgmanager() throws IOException {
        return FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of("clusvcadm"), Listener.none());
    }

    private int act() {
        if (request.isEmpty() && order.isEmpty()) {
            return wait.isPresent() && target.isEmpty() ? 0 : help();
        }
        if (domain && target.isPresent()) {
            err.println("Cannot use '-F' with '-n' or '-m'");
            return 1;
        }
        if (stopped && order.isEmpty() && request.get() != ServiceRequest.DISABLE) {
            err.println("clusvcadm: '--stopped' requires '-d'");
            return 1;
        }
        if (force && request.get() != ServiceRequest.ENABLE) {
            err.println("clusvcadm: '--force' requires '-e'");
            return 1;
        }
        if (rolling && (request.get() != ServiceRequest.RESTART || target.isPresent())) {
            err.println("clusvcadm: '--rolling' requires '-R', and takes no '-m'");
            return 1;
        }
        new GivenCommands(paths).recordLogin("clusvcadm");
        boolean migrates = request.equals(Optional.of(ServiceRequest.MIGRATE));
        if (migrates && target.isEmpty()) {
            out.println("Migration requires a target cluster member");
            return 1;
        }
        List<CmanReply.Node> nodes;
        try {
            nodes = nodes();
        } catch (IOException | RefusedException missing) {
            out.println("Could not connect to cluster service");
            sayWhoMay(missing);
            return 1;
        }
        var member = target.map(name -> MemberName.find(name, nodes));
        member.ifPresent(m -> m.lines().forEach(out::println));
        if (member.isPresent() && member.get().node().isEmpty()) {
            return 1;
        }
        var node = member.flatMap(MemberName::node);
        if (migrates && !node.orElseThrow().is(MemberState.MEMBER)) {
            out.println("'" + node.get().name() + "' is offline");
            return 1;
        }
        if (rolling) {
            return roll(ServiceName.parse(service), nodes);
        }
        warn(node.map(CmanReply.Node::name).orElse(""), nodes);
        if (order.isPresent()) {
            return give(order.get(), node);
        }
        return ask(force ? ServiceRequest.FORCE : request.get(), ServiceName.parse(service), node, nodes);
    }

    private int roll(ServiceName name, List<CmanReply.Node> nodes) {
        var options = new StatusReader.Options("clusvcadm", ANSWER, Optional.empty());
        try (var reader = new StatusReader(paths, options)) {
            return new RestartInTurn("clusvcadm", name.text(),
                    () -> reader.read(System.currentTimeMillis(), text -> text),
                    step -> ask(step.action() == Plan.Action.RELOCATE ? ServiceRequest.RELOCATE
                            : ServiceRequest.RESTART, name,
                            nodes.stream().filter(one -> one.name().equals(step.node())).findFirst(), nodes),
                    err, RestartInTurn.PATIENCE, false).run();
        } catch (IOException gone) {
            err.println("clusvcadm: " + gone.getMessage());
            return 1;
        }
    }

    private void warn(String node, List<CmanReply.Node> nodes) {
        order.map(options -> options.step(node)).orElseGet(() -> OrderWarnings.actionOf(request.get()).map(action ->
                new Plan.Step(action, service, action == Plan.Action.ENABLE && !domain && node.isEmpty() ? Plan.HERE
                        : node))).ifPresent(step -> OrderWarnings.of(paths, step, nodes).forEach(err::println));
    }

    private List<CmanReply.Node> nodes() throws IOException, RefusedException {
        try (var cman = CmanClient.connect(paths, "clusvcadm")) {
            return cman.nodes();
        }
    }

    private int ask(ServiceRequest wanted, ServiceName name, Optional<CmanReply.Node> node,
            List<CmanReply.Node> nodes) {
        out.print(leadingText(wanted, name, node.map(CmanReply.Node::name)));
        out.flush();
        ServiceCall call;
        try {
            call = new ServiceCall(paths, "clusvcadm");
        } catch (IOException missing) {
            out.println("Could not connect to resource group manager");
            return 1;
        }
        try (call) {
            int id = node.map(CmanReply.Node::id).orElse(0);
            boolean said = wanted == ServiceRequest.DISABLE ? stopped : domain;
            return show(wanted, name, id, call.ask(new RgRequest.Act(wanted, name, id, said), err), nodes);
        } catch (IOException gone) {
            err.println("Error receiving reply!");
            return 1;
        }
    }

    private int give(OrderOptions options, Optional<CmanReply.Node> node) {
        out.print(options.leadingText(node.map(CmanReply.Node::name)));
        out.flush();
        RgReply.Ended ended;
        try {
            ended = new OrderClient(paths, "clusvcadm").give(options.order(node.map(CmanReply.Node::id).orElse(0)));
        } catch (IOException missing) {
            out.println("Could not connect to resource group manager");
            sayWhoMay(missing);
            return 1;
        }
        out.println(ended.result().text());
        sayWhy(ended);
        return ended.result().exitStatus();
    }

    private static String leadingText(ServiceRequest wanted, ServiceName name, Optional<String> node) {
        if (wanted == ServiceRequest.RELOCATE || wanted == ServiceRequest.MIGRATE) {
            return "Trying to " + wordsFor(wanted) + " " + name + node.map(n -> " to " + n).orElse("") + "...";
        }
        return node.map(n -> "Member " + n).orElse("Local machine") + " " + wordsFor(wanted) + " " + name + "...";
    }

    private int show(ServiceRequest wanted, ServiceName name, int asked, RgReply.Ended ended,
            List<CmanReply.Node> nodes) {
        out.println(ended.result().text());
        boolean placed = wanted == ServiceRequest.ENABLE || wanted == ServiceRequest.RELOCATE || force;
        if (ended.result() == ServiceResult.SUCCESS && placed) {
            String owner = nodes.stream().filter(n -> n.id() == ended.owner()).map(CmanReply.Node::name).findFirst()
                    .orElse("unknown");
            out.println((asked != 0 && asked != ended.owner() ? "Warning: " : "") + name + " is now running on "
                    + owner);
        }
        if (ended.result() != ServiceResult.SUCCESS || ServiceCall.isStored(wanted)
                || asked != 0 && asked != ended.owner()) {
            sayWhy(ended);
        }
        if (ended.result() == ServiceResult.NO_QUORUM) {
            sayWhoIsMissing();
        }
        return ended.result().exitStatus();
    }

    private void sayWhoIsMissing() {
        try {
            ClusterWaits.of(ClusterView.status(paths), false)
                    .forEach(wait -> err.println("clusvcadm: the cluster is waiting for " + wait));
        } catch (IOException gone) {
            err.println("clusvcadm: cmand no longer answers on this node");
        }
    }

    private void sayWhoMay(Exception missing) {
        if (missing instanceof IOException denied && Errno.isDenied(denied)) {
            err.println("clusvcadm must be run as the root user.");
        }
    }

    private void sayWhy(RgReply.Ended refused) {
        if (!refused.why().isEmpty()) {
            err.println("clusvcadm: " + refused.why());
        }
    }
}

package org.quorate.tools.service;

import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.cli.CommandLine.LongOption;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;

/** The options of clusvcadm that give a {@link ServiceOrder}. */
public final class OrderOptions {
    private static final char BAN = 'B';
    private static final char UNBAN = 'b';
    private static final char FOR = 'D';
    private static final char RESET = 'C';
    private static final char UNMANAGE = 'N';
    private static final char MANAGE = 'G';
    private static final char RESOURCE = 'O';
    private static final char RESTART = 'R';
    private static final char HANDS_OFF = 'X';
    private static final char HANDS_ON = 'x';
    /** The options, for {@link CommandLine#read}. */
    public static final List<LongOption> ALL = List.of(new LongOption("ban", BAN, true),
            new LongOption("unban", UNBAN, true), new LongOption("for", FOR, true),
            new LongOption("reset-failures", RESET, true), new LongOption("unmanage", UNMANAGE, true),
            new LongOption("manage", MANAGE, true), new LongOption("resource", RESOURCE, true),
            new LongOption("hands-off", HANDS_OFF, false), new LongOption("hands-on", HANDS_ON, false));
    /** The letter of {@code --stopped}. */
    public static final char STOPPED = 'P';
    /** The letter of {@code --wait}, which goes with any order. */
    public static final char WAIT = 'W';
    /** The letter of {@code --timeout}. */
    public static final char TIMEOUT = 'T';
    private static final String NO_VERBS = "mnq" + WAIT + TIMEOUT + FOR + RESOURCE + STOPPED;

    private final char verb;
    private final String name;
    private final String resource;
    private final long seconds;
    private final boolean stopped;

    /**
     * Reads a line for which {@link #isOne(char)} holds of some option.
     *
     * @throws IllegalArgumentException with a line for the user
     */
    public OrderOptions(CommandLine line) {
        var verbs = line.options().stream().filter(option -> !isOne(option.letter(), NO_VERBS)).toList();
        if (verbs.size() > 1) {
            throw new IllegalArgumentException("give one order at a time; see 'clusvcadm --help'");
        }
        verb = verbs.isEmpty() ? 0 : verbs.getFirst().letter();
        boolean ofResource = isOne(verb, "" + RESTART + UNMANAGE + MANAGE);
        boolean member = line.has('m') || line.has('n');
        require(!line.has(FOR) || verb == BAN, "'--for' requires '--ban'");
        require(!line.has(RESOURCE) || ofResource, "'--resource' requires '-R', '--unmanage' or '--manage'");
        require(line.has(RESOURCE) || !ofResource, "name the resource with '--resource'; '-Z' and '-U' are for a whole"
                + " service");
        require(member || verb != BAN, "'--ban' requires '-m'");
        require(!member || verb == BAN || verb == UNBAN || isAboutNodes(), "this order takes no '-m'");
        stopped = line.has(STOPPED);
        require(!stopped || verb == HANDS_ON && member, "'--stopped' requires '-d', or '--hands-on' with '-m'");
        require(line.words().isEmpty(), "unexpected '" + String.join(" ", line.words()) + "'; see 'clusvcadm --help'");
        name = isAboutNodes() ? "" : verbs.getFirst().text();
        resource = line.value(RESOURCE).orElse("");
        seconds = line.value(FOR).map(text -> Seconds.parse("--for", text).toSeconds()).orElse(0L);
        require(seconds > 0 || !line.has(FOR), "'--for' must be at least 1 s; leave it out for a ban without an end");
    }

    /** Whether the order is about nodes. It has its effect only once the cluster has settled. */
    public boolean isAboutNodes() {
        return verb == HANDS_OFF || verb == HANDS_ON;
    }

    /** Whether an option is one of {@link #ALL}. */
    public static boolean isOne(char letter) {
        return ALL.stream().anyMatch(option -> option.letter() == letter);
    }

    private static boolean isOne(char letter, String letters) {
        return letters.indexOf(letter) >= 0;
    }

    private static void require(boolean met, String line) {
        if (!met) {
            throw new IllegalArgumentException(line);
        }
    }

    /** The order, with the node id of {@code -m}, or 0. */
    public ServiceOrder order(int node) {
        if (isAboutNodes()) {
            return verb == HANDS_OFF ? new ServiceOrder.HandsOff(node) : new ServiceOrder.HandsOn(node, stopped);
        }
        var service = ServiceName.parse(name);
        return switch (verb) {
            case BAN -> new ServiceOrder.Ban(service, node, seconds);
            case UNBAN -> new ServiceOrder.LiftBan(service, node);
            case RESET -> new ServiceOrder.ResetFailures(service);
            case RESTART -> new ServiceOrder.RestartResource(service, resource);
            default -> new ServiceOrder.SetManaged(service, resource, verb == MANAGE);
        };
    }

    /** The order as a step of a plan, if it can interrupt a service. */
    public Optional<Plan.Step> step(String node) {
        return verb != BAN && verb != UNBAN ? Optional.empty()
                : Optional.of(new Plan.Step(verb == BAN ? Plan.Action.BAN : Plan.Action.UNBAN,
                        ServiceName.parse(name).text(), node));
    }

    /** What is printed before the result. */
    public String leadingText(Optional<String> node) {
        if (isAboutNodes()) {
            return (verb == HANDS_OFF ? "Hands off " : "Hands on ") + node.orElse("all nodes") + "...";
        }
        var service = ServiceName.parse(name);
        return switch (verb) {
            case BAN -> "Banning " + service + " from " + node.orElseThrow();
            case UNBAN -> "Lifting the ban of " + service + " from " + node.orElse("all nodes");
            case RESET -> "Resetting the failure counts of " + service;
            case RESTART -> "Restarting " + resource + " of " + service;
            default -> (verb == MANAGE ? "Managing " : "Unmanaging ") + resource + " of " + service;
        } + "...";
    }
}

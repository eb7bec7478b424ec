package org.quorate.health;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.protocol.ccs.Obstacle;
import org.quorate.protocol.cman.Exclusion;
import org.quorate.wording.Prose;

/**
 * The kinds of problems, each with its title and remedy. Among problems of one severity, this is their order. A remedy
 * is a pattern of {@link Prose}, so its commands stand in backticks.
 */
public enum ProblemKind {
    STOPPED(Severity.CRITICAL, "The cluster is stopped",
            "Make sure that all nodes can reach each other. Then run `quorate start --all`."),
    STARTING(Severity.BUSY, "The cluster is starting", "The nodes are joining."),
    NO_MEMBER(Severity.UNKNOWN, "No member answers",
            "Nothing is known of {0}, where services may be running. Run `quorate status` there."),
    MINORITY(Severity.UNKNOWN, "{0} sees no quorum",
            "Nothing is known of {1}, where services may be running. Switch nothing off, but switch on what has lost"
                    + " its power, run `quorate status` there, and check the network of {0}."),
    UNCHECKED(Severity.UNKNOWN, "It is not known whether {0} could take over",
            "Look for a hung mount there, and check its ccsd and its network. During an upgrade, finish that;"
                    + " on a busy machine, run `quorate check -t 10`."),
    FENCING_UNTESTED(Severity.UNKNOWN, "{0} has not tested the fence devices",
            "Remove the cause, then run `quorate check --now` again."),
    UNPREDICTED(Severity.UNKNOWN, "It is not known whether the cluster would survive a failure",
            "Try again. If this lasts, `quorate check --if-down` with a node's name shows the error."),
    OVERRIDE_RUNS_TWICE(Severity.CRITICAL, "An override has left out {0}, which would run the services twice",
            ProblemKind.KEEP_OFF),
    OVERRIDE_TAKES_OVER(Severity.CRITICAL,
            "An override has left out {0}, which would switch off {1} and take over",
            ProblemKind.KEEP_OFF),
    NO_QUORUM(Severity.CRITICAL, "The cluster has no quorum",
            "Repair the network, then start more nodes; they must reach any node that an override has let go on alone."
                    + " If nodes are gone for good, see `cman_tool expected`."),
    NODE_LOST(Severity.CRITICAL, "{0} is silent and not fenced yet",
            "Its services start elsewhere once it is known to be off; started by hand, they could run"
                    + " twice. If fencing keeps failing, cut its power and confirm that it is off (`quorate fence"
                    + " confirm {0} --yes`)."),
    NODE_CUT_OFF(Severity.CRITICAL, "{0} runs, but is cut off from {1}",
            "Repair the network between them, or the fence device. Do not confirm that it is off while it runs."),
    FILES_FROZEN(Severity.CRITICAL, "{0} is blocked on {1}",
            "Programs that use it hang, and go on by themselves when the wait ends. If this lasts, read the output of"
                    + " `dlm_tool dump` and `dmesg` there."),
    WRONG_PLUG(Severity.CRITICAL, "Fence device {1} calls {0} off, but it runs",
            "Fencing could report success and leave it running. Correct the plug or machine name."),
    NOT_UNFENCED(Severity.CRITICAL, "{0} runs, but is not unfenced at fence device {1}",
            "Shared storage may refuse its writes, and fencing may cut nothing off. Run `fence_node -U` on {0}; if no"
                    + " node is unfenced yet, first move the services with shared disks to one node, and begin there."),
    STRAY_COPY(Severity.CRITICAL, "{2} of {0} is active on {1}, where the cluster has not started it",
            "The service starts on no other node until you have ended it on {1}."
                    + Remedy.OVERRULING),
    SERVICE_FAILED(Severity.CRITICAL, "{0} has failed",
            "It may still be running on {1}, where its stop failed: remove the cause, run `quorate service stop {0}`,"
                    + " then start it. If the stop keeps failing, stop it by hand there, and confirm that (`quorate"
                    + " service stop {0} --stopped --yes`).", "service stop {0}"),
    SERVICE_UNKNOWN(Severity.CRITICAL, "{0} is out of reach", "It starts elsewhere once {1} is fenced."),
    SERVICE_DOWN(Severity.CRITICAL, "{0} is down",
            "Remove the cause, then run `quorate service start {0}`. If it is to stay down, run `quorate service stop"
                    + " {0}`.", "service start {0}"),
    SERVICE_GIVEN_UP(Severity.CRITICAL, "{0} failed, and the cluster disabled it",
            "Remove the cause, then run `quorate service start {0}`.", "service start {0}"),
    UNHEALTHY(Severity.CRITICAL, "{0} runs on {1}, but {2} fails its health check",
            "It stays there until the check passes, so look for a mistake in the check, or a cause that all nodes"
                    + " share, such as a database elsewhere. `quorate status {0}` shows the last answer."),
    NO_PRIMARY(Severity.CRITICAL, "{0} has no primary",
            "`quorate service why {0}` says why no replica is promoted."),
    COPIES_CONTRADICT(Severity.CRITICAL, "The copies of {0} contradict each other, as {1} has found",
            "A replica has data that the primary lacks, as after a forced start or a rollback of the primary. Do not"
                    + " switch over, but save what you need with a server on a copy of that replica's data directory,"
                    + " and then run `quorate postgres clone {0} NODE` for it."),
    RIVAL_COPIES(Severity.CRITICAL, "{1} has gone on with its own data of {0}, apart from the primary",
            "Save what you need from the side that you give up, and stop the service if its primary is there. Then run"
                    + " `quorate service start {0} NODE --old-data` for a node of the other side."),
    LOCKED(Severity.WARNING, "Starts are locked", "No service fails over until you run `quorate service unlock`.",
            "service unlock"),
    WALK_UNFINISHED(Severity.WARNING, "quorate {0} has not finished",
            "No member drives it at the moment. If that lasts, run `quorate drill --continue`, or end it with `quorate"
                    + " drill --abort`."),
    HANDS_OFF(Severity.WARNING, "{0} is paused",
            "Its services are not checked, and do not fail over. When the work is done, run `quorate resume {0}`.",
            "resume {0}"),
    SERVICE_ABANDONED(Severity.WARNING, "{0} was removed, but may still run on {1}",
            "Nothing takes it over, and it keeps its resources. Stop it with `quorate service stop {0}`.",
            "service stop {0}"),
    SERVICES_UNKNOWN(Severity.WARNING, "The state of the services is unknown",
            "rgmanager is stopped or still starting."),
    NODE_HELD(Severity.WARNING, "{0} is off, and counts as fenced once all absent nodes are",
            "Keep it off until the services have started."),
    NODE_ABSENT(Severity.WARNING, "{0} is not in the cluster",
            "Make sure that it can reach every running node, then run `quorate start {0}`."
                    + " If it is off or suspended, boot it"
                    + " afresh; never resume it."),
    ORDERS_MISSED(Severity.WARNING, "{0} may not know that {1} is stopped or paused",
            "If it starts alone, it follows its older orders. Let it rejoin before you shut the other node down."),
    MAINTENANCE(Severity.WARNING, "{0} is drained",
            "It takes no services until you run `quorate node resume {0}`.", "node resume {0}"),
    NO_RGMANAGER(Severity.WARNING, "{0} cannot run services", "rgmanager is stopped or still starting."),
    UNREACHED(Severity.WARNING, "The console does not reach {0}",
            "What only that node sees is unknown. Start ricci there, or connect it on its page."),
    DISK_WITHOUT_VOTES(Severity.WARNING, "The quorum disk gives no votes",
            "Fewer nodes may fail than planned. Read the log of qdiskd, or start cman again for a new disk, once all"
                    + " nodes can reach each other."),
    DAEMON_MISSING(Severity.WARNING, "{1} does not take part on {0}", "Start it there, or read its log."),
    DAEMON_HANGS(Severity.WARNING, "{1} does not answer on {0}",
            "Look for overload, swapping or a hung disk there, and read its log."),
    NO_KERNEL_LOCKS(Severity.WARNING, "{0} cannot use GFS2 or shared LVM",
            "Remove the cause. If the problem stays, run `quorate stop {0}` and `quorate start {0}`."),
    MOUNT_WAITS(Severity.WARNING, "The mount of {1} waits on {0}",
            "It goes on by itself when the wait ends. If this lasts, read the output of `dlm_tool dump` and `dmesg`"
                    + " there."),
    UNKNOWN_JOURNALS(Severity.WARNING, "{0} knows too few journals of {1}",
            "The files would block for good if the user of a new journal failed. Unmount them there and mount them"
                    + " again: run `quorate stop {0}` and `quorate start {0}`, for one node at a time."),
    CHECK_HANGS(Severity.WARNING, "A check of {0} hangs on {1}",
            "Look at the service and its storage there. It is recovered if the check reaches its timeout."),
    LINK_DOWN(Severity.WARNING, "Link {1} of {0} is down", "Repair it before the other link fails too."),
    STATE_READ_ONLY(Severity.WARNING, "{0} cannot write to /var/lib/cluster",
            "Its cmand exits at the next change of membership, so one failure becomes two. Repair the file system, and"
                    + " make it writable."),
    STATE_FULL(Severity.WARNING, "{0} has no room in /var/lib/cluster",
            "It cannot store its vote, an order or a new primary. Free some space there."),
    WATCHDOG_FAILS(Severity.WARNING, "The watchdog of {0} does not work",
            "The node takes no new services, and is not recovered by a reset. Load the driver, or correct the device"
                    + " in cluster.conf."),
    KEY_UNUSABLE(Severity.WARNING, "The cluster key on {0} is missing or wrong",
            "The node could not rejoin after a restart. Copy /etc/cluster/authkey to it from another member."),
    NO_FENCING(Severity.WARNING, "{0} cannot be fenced",
            "If it fails, its services wait for a person. Add a fence method."),
    STORAGE_FENCING_ONLY(Severity.WARNING, "Fencing would leave {0} running",
            "If it fails, its services wait for a person. Set watchdog in the fence_daemon of cluster.conf, or add a"
                    + " fence method that switches the power."),
    FENCE_DEVICE_FAILS(Severity.WARNING, "Fence device {1} could not fence {0}",
            "Repair the device, its settings or the network to it. Then test it from all nodes with `quorate check"
                    + " --now`."),
    HEAD_START_EXCEEDED(Severity.WARNING, "race_delay is shorter than a fencing of {0}",
            "After a network split, the two nodes would switch each other off. Raise race_delay or remove it."),
    FENCE_SETTINGS(Severity.WARNING, "The fence settings have a mistake",
            "Fencing could fail, or switch off the wrong node. Correct cluster.conf; `ccs_config_validate` shows"
                    + " where."),
    ESSENTIAL_RESOURCE(Severity.WARNING, "A resource of {0} names something that a node lives on",
            "The cluster leaves that resource alone, so it does not fail over. Correct or remove it in cluster.conf."),
    AWAITS_HEALTH(Severity.WARNING, "{0} is starting on {1}, but {2} has not passed its health check yet",
            "A slow start ends by itself. Otherwise the cluster tries another node, or leaves it running under an"
                    + " alarm; a stop or a move ends the wait."),
    INSTANCE_FAILED(Severity.WARNING, "The instance of {0} on {1} has failed",
            "Remove the cause. `quorate service clear {0} {1} --keep-bans` starts it at once.",
            "service clear {0} {1} --keep-bans"),
    NO_FIT_REPLICA(Severity.WARNING, "No replica of {0} could take over",
            "It stays down if {1} fails, and the latest data may be only there. Repair a replica; `quorate service why"
                    + " {0}` says what rules each out."),
    REPLICA_UNFIT(Severity.WARNING, "The replica of {0} on {1} could not take over",
            "If it is copying or catching up, this ends by itself. Otherwise check that it reaches the primary, also"
                    + " through the firewall."),
    INSTANCE_IMPAIRED(Severity.WARNING, "The instance of {0} on {1} needs attention",
            "It runs, but depending on the cause, a failover may not work or may lose data. Remove the cause."),
    RESTART_PENDING(Severity.WARNING, "The instance of {0} on {1} has yet to apply {2}",
            "A failure would apply that unplanned. Restart the instances in turn: `quorate service restart {0}`.",
            "service restart {0}"),
    SETTINGS_DIFFER(Severity.WARNING, "The instance of {0} on {1} has its own value of {2}",
            "A failover changes what clients get. Make the configuration files the same on all nodes."),
    SLOT_ONLY_ON_PRIMARY(Severity.WARNING, "Only the primary of {0} has the replication slot {1}",
            "A failover or switchover loses it, and its consumer must start anew. Create a logical slot with failover"
                    + " on PostgreSQL 17 or later, or run `quorate accept slot-only-on-primary {0} --for TIME"
                    + " --reason TEXT`."),
    UNLOGGED_TABLES(Severity.WARNING, "A new primary of {0} starts with empty unlogged tables: {1}",
            "If their rows must outlast a failover, run ALTER TABLE with SET LOGGED. Otherwise run `quorate accept"
                    + " unlogged-tables {0} --for TIME --reason TEXT`."),
    RULE_BROKEN(Severity.WARNING, "{0} runs on {1} against a rule",
            "It has no other node to go to, and may not start there again. Repair the failed check, make room on"
                    + " another node, or relax the rule."),
    START_FAILED(Severity.WARNING, "The last start of {0} on {1} has failed",
            "That node is tried last. Remove the cause, then move the service there, or run `quorate service clear"
                    + " {0}`.", "service clear {0} --keep-bans"),
    PROBE_FAILED(Severity.WARNING, "It is not known whether {2} of {0} is active on {1}",
            "Make sure that it is not, repair its status check there, and run `quorate check --now`."
                    + Remedy.OVERRULING),
    COPY_OF_STOPPED(Severity.WARNING, "{2} of {0} is active on {1}, while the service is stopped",
            "That is harmless during work by hand, such as a restore. End it on {1} before you run `quorate service"
                    + " start {0}`."),
    POSSIBLE_COPY(Severity.WARNING, "{2} of {0} seems to be active on {1}, which may not run the service",
            "It holds nothing up, but stop it on {1} if it is a copy." + Remedy.OVERRULING),
    FINDING_OVERRULED(Severity.WARNING, "A probe has found {2} of {0} on {1}, and is overruled",
            "If it is a copy, the service can run twice, so stop it on {1}. If it is not, give the resource"
                    + " __no_probe_on=\"{1}\" in cluster.conf."),
    NAMESAKE(Severity.WARNING, "{2} of {0} means another object on {1} than on the other nodes",
            "The service avoids {1}, so name a shared disk by its UUID or its path in /dev/disk/by-id, or leave {1}"
                    + " out of a restricted failover domain. Only if it is the same object after all, overrule the"
                    + " probe: once by `quorate service overrule {0} {1}`, or for good by __no_probe_on=\"{1}\" in"
                    + " cluster.conf; the risk is that the service uses the wrong one on {1}."),
    UNPROBED(Severity.WARNING, "The members were not probed for stray copies",
            "Remove the cause, then run `quorate check --now` again."),
    SERVICE_RECOVERED(Severity.WARNING, "{0} failed a short while ago",
            "It runs again, but find the cause. This warning ends 10 minutes after the failure, or when you run"
                    + " `quorate service clear {0} --keep-bans`.", "service clear {0} --keep-bans"),
    NOT_PASSED(Severity.WARNING, "Not all running services have passed their status checks",
            "Wait for the start or recovery, or remove the cause. Then run `quorate check --now` again."),
    SERVICE_FROZEN(Severity.WARNING, "{0} is paused",
            "It is not checked or recovered until you run `quorate service resume {0}`.", "service resume {0}"),
    RESOURCE_PAUSED(Severity.WARNING, "{1} of {0} is paused",
            "Nobody would notice its failure. When the work is done, run `quorate service resume {0}`.",
            "service resume {0}"),
    RESOURCE_STOPPED(Severity.WARNING, "{1} of {0} is stopped",
            "The service runs without it, and without what is nested in it. When the work is done, run `quorate"
                    + " service start {0} {1}`.", "service start {0} {1}"),
    UPDATE_PENDING(Severity.WARNING, "{0} still runs by version {2} of cluster.conf on {1}",
            "A failure would apply the update unplanned. Apply it with `quorate service resume {0}`.",
            "service resume {0}"),
    SERVICE_PARTIAL(Severity.WARNING, "A part of {0} has failed",
            "Remove the cause, then start that part again with `quorate service clear {0} --keep-bans`.",
            "service clear {0} --keep-bans"),
    VERSION_DIFFERS(Severity.WARNING, "{0} runs version {1} of cluster.conf, not {2}",
            "If this lasts, `ccs_tool status` says why."),
    TOKEN_MARGIN(Severity.WARNING, "{0} has come close to the token timeout",
            "A longer silence gets it fenced. Remove the cause, or raise token of totem in cluster.conf."),
    DISK_MARGIN(Severity.WARNING, "{0} has come close to the timeout of the quorum disk",
            "A longer wait costs it the disk's votes, and may reboot it. Remove the cause, or raise tko of quorumd in"
                    + " cluster.conf."),
    ARBITER_MARGIN(Severity.WARNING, "{0} has come close to the timeout of the arbiter",
            "A longer wait costs it the arbiter's votes. Remove the cause, or raise tko of quorumd in cluster.conf."),
    FENCE_MARGIN(Severity.WARNING, "Fence device {1} has come close to the timeout of {2} for {0}",
            "A slower call could fail. Remove the cause, or raise the agent's timeouts in cluster.conf."),
    AGENT_MARGIN(Severity.WARNING, "{1} of {0} has come close to the timeout of {2}",
            "A slower call counts as a failure. Remove the cause, or raise the action's timeout in cluster.conf."),
    NO_SPARE_VOTE(Severity.WARNING, "Quorum depends on {0}",
            "One more failure there stops all services. Restore the missing votes, but " + ProblemKind.LINK_FIRST),
    NO_SECOND_NODE(Severity.WARNING, "{0} has no second node",
            "It stays down if {1} fails. Make another node of its failover domain {2} available, but "
                    + ProblemKind.LINK_FIRST),
    NO_READY_NODE(Severity.WARNING, "No other node has what {0} needs",
            "It stays down if {1} fails. Install what is missing on {2}."),
    NODE_LACKS(Severity.WARNING, "{1} lacks something that {0} needs",
            "Install it there, or keep the service away with a restricted failover domain."),
    SCRIPT_UNUSABLE(Severity.WARNING, "{1} cannot run a script of {0}",
            "The service cannot start there. Make the script and its interpreter executable, on a file system without"
                    + " noexec."),
    NO_NETWORK(Severity.WARNING, "{1} has no working link for an address of {0}",
            "The service cannot start there. Check the cable and the switch port, and that an interface is up in the"
                    + " address's network."),
    NO_FAILOVER(Severity.WARNING, "{0} would not come back if {1} failed",
            "Repair another node for it, make room there, or relax its rules."
                    + " `quorate check --if-down {1}` shows the whole"
                    + " effect."),
    FILES_DIFFER(Severity.WARNING, "Files of {0} differ on {1}",
            "Run `quorate service sync {0}` on the node that has the right files, or a failover changes them."
                    + " If they differ on purpose, run `quorate accept files-differ {0} --for TIME --reason TEXT`."),
    STARTS_AT_BOOT(Severity.WARNING, "A part of {0} starts at boot on {1}",
            "It would run twice after a reboot. Disable it there, so that only the cluster starts it."),
    PLATFORM(Severity.WARNING, "A setting of the operating system will break {0}",
            "Run the command that the cause names, on {0}."),
    FILE_DIFFERS(Severity.WARNING, "cluster.conf on {0} is not the active one",
            "Activate the change there with `quorate config apply /etc/cluster/cluster.conf`, or undo it. `ccs_tool"
                    + " status` says more."),
    RELEASE_DIFFERS(Severity.WARNING, "The nodes run different releases",
            "Upgrade the older ones, and restart their daemons."),
    SERVICE_BUSY(Severity.BUSY, "{0} is {1}",
            "If this lasts, `quorate service why {0}` says what it waits for."),
    PREDICTING(Severity.BUSY, "The failure of each node is being predicted", "This takes a few seconds."),
    UNPREDICTABLE(Severity.NOTICE, "The outcome of a failure of {0} cannot be predicted",
            "An event script or an election among agents decides it. Test that failure."),
    FENCE_DEVICE_UNTESTABLE(Severity.NOTICE, "Fence device {0} cannot be tested",
            "Only a real fencing shows whether it works. Drain a node and try `quorate node fence` on it, or use an"
                    + " agent that can be asked for the status."),
    HEAD_START_GUESSED(Severity.NOTICE, "The head start in a fence race against {0} is a guess",
            "The guess is safe for devices that switch within 15 s, and slows a failover. Measure the devices"
                    + " with `quorate drill --fence`, or with fence_node if the drill leaves a method out."),
    HEAD_START_SHORT(Severity.NOTICE, "race_delay may be too short to fence {0} in time",
            "After a network split, the two nodes could switch each other off. Raise race_delay or remove it, and"
                    + " measure the devices with `quorate drill --fence`."),
    SMALL_MARGIN(Severity.NOTICE, "A short delay of {0} has come close to a timeout",
            "It becomes a warning if it happens on three days. Remove the cause, or raise the timeout in"
                    + " cluster.conf."),
    SERVICE_UNPROVEN(Severity.NOTICE, "{0} has not run {1} as it is defined now",
            "Only a start shows that the present definition works there. Run `quorate drill`."),
    FENCING_UNPROVEN(Severity.NOTICE, "Not every way to fence {0} has been tried",
            "Only a real fencing shows that the present settings hit the right machine. Run `quorate drill --fence`."),
    PROBE_DOUBTED(Severity.NOTICE, "The status check of {2} of {0} is not believed on {1}",
            "It gives the same answer on all standbys, or after a stop, so the cluster would miss a copy there. Make"
                    + " it report only what runs on its own node."),
    SERVICE_BANNED(Severity.NOTICE, "{0} is banned from {1}",
            "`quorate service clear {0} {1}` lifts the ban.", "service clear {0} {1}"),
    SINGLE_NODE(Severity.NOTICE, "The cluster has only one node", "Add a node, so that services can fail over."),
    SINGLE_FENCE_DEVICE(Severity.NOTICE, "Fencing of {1} depends on device {0}",
            "If both fail together, services wait for a person. Add a second fence method."),
    SINGLE_LINK(Severity.NOTICE, "The nodes have one link between them",
            "Unless it is bonded, give each node an altname on a second network.");

    private static final String KEEP_OFF = "Keep each of those nodes off, also when the power returns, until it can"
            + " reach {1}; then boot it afresh. Remove one from cluster.conf only if it can never start the cluster"
            + " software again.";
    /** It is said always, since not every observer knows of an override: the nodes that it left out never do. */
    private static final String LINK_FIRST = "start an absent node only once it can reach every running node.";
    /** The problems of a service on one node. Their second name is that node. */
    static final Set<ProblemKind> OF_SERVICE_ON_NODE = EnumSet.of(STRAY_COPY, SERVICE_FAILED, SERVICE_UNKNOWN,
            SERVICE_ABANDONED, CHECK_HANGS, INSTANCE_FAILED, NO_FIT_REPLICA, REPLICA_UNFIT, INSTANCE_IMPAIRED,
            RESTART_PENDING, SETTINGS_DIFFER, RULE_BROKEN, START_FAILED, PROBE_FAILED, POSSIBLE_COPY, FINDING_OVERRULED,
            NAMESAKE, UPDATE_PENDING, NO_SECOND_NODE, NO_READY_NODE, NODE_LACKS, SCRIPT_UNUSABLE, NO_NETWORK,
            NO_FAILOVER, STARTS_AT_BOOT, PROBE_DOUBTED, SERVICE_BANNED, COPIES_CONTRADICT, RIVAL_COPIES,
            COPY_OF_STOPPED, UNHEALTHY, FILES_DIFFER, AWAITS_HEALTH);

    private final Severity severity;
    private final String title;
    private final String remedy;
    private final String command;

    ProblemKind(Severity severity, String title, String remedy) {
        this(severity, title, remedy, "");
    }

    ProblemKind(Severity severity, String title, String remedy, String command) {
        this.severity = severity;
        this.title = title;
        this.remedy = remedy;
        this.command = command;
    }

    /** As in the API and the metrics, such as {@code node-lost}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The severity of all problems of this kind. */
    public Severity severity() {
        return severity;
    }

    /** The place of a kind in this list; one of a newer release comes last. */
    static int rank(String text) {
        return Stream.of(values()).takeWhile(kind -> !kind.text().equals(text)).toList().size();
    }

    static ProblemKind of(Obstacle.Kind obstacle) {
        return switch (obstacle) {
            case STATE_READ_ONLY -> STATE_READ_ONLY;
            case STATE_FULL -> STATE_FULL;
            case WATCHDOG -> WATCHDOG_FAILS;
            case KEY -> KEY_UNUSABLE;
            case SCRIPT -> SCRIPT_UNUSABLE;
            case NETWORK -> NO_NETWORK;
        };
    }

    static ProblemKind of(Exclusion.Harm harm) {
        return switch (harm) {
            case RUN_TWICE -> OVERRIDE_RUNS_TWICE;
            case TAKE_OVER -> OVERRIDE_TAKES_OVER;
        };
    }

    /** Whether a problem is about nodes that an override has left out. */
    static boolean isExclusion(HealthProblem problem) {
        return Stream.of(Exclusion.Harm.values()).anyMatch(harm -> of(harm).text().equals(problem.kind()));
    }

    /** A problem of the whole cluster. */
    public HealthProblem ofCluster(String... names) {
        return of("", Stream.of(names));
    }

    /** The node is the first name. */
    public HealthProblem ofNode(String node, String... more) {
        return of(node, Stream.concat(Stream.of(node), Stream.of(more)));
    }

    /** The service is the first name, as people type it. */
    public HealthProblem ofService(String service, String... more) {
        return of(service, Stream.concat(Stream.of(typed(service)), Stream.of(more)));
    }

    /** A service's name as people type it. */
    public static String typed(String service) {
        return service.startsWith("service:") ? service.substring("service:".length()) : service;
    }

    private HealthProblem of(String subject, Stream<String> given) {
        var names = given.toList();
        return new HealthProblem(text(), severity.text(), subject, names, Prose.filled(title, names), "",
                Prose.filled(remedy, names), 0, "", text(), List.of(), 0, "", words(command, names), List.of());
    }

    /** The words of a command. A name stays one word, and a service's name is never taken for an option. */
    static List<String> words(String command, List<String> names) {
        var safe = names.stream().map(Prose::argument).toList();
        return command.isEmpty() ? List.of()
                : Stream.of(command.split(" ", -1)).map(one -> Prose.filled(one, safe)).toList();
    }

    String remedyPattern() {
        return remedy;
    }
}

package org.quorate.tools.pacemaker.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.fencing.AgentMetadata;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Corosync;
import org.quorate.tools.pacemaker.cib.Part;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Seconds;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Names;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/** All of cluster.conf except {@code rm}. */
public final class ClusterSections {
    private static final int LONGEST_NAME = 15;
    /** The cluster options that Pacemaker writes for itself. They ask for nothing. */
    private static final List<String> BOOKKEEPING = List.of("dc-version", "cluster-infrastructure", "last-lrm-refresh",
            "expected-quorum-votes");

    private final Cib cib;
    private final Values options;
    private final Corosync corosync;
    private final Nodes nodes;
    private final Notes notes;
    private final Quorum quorum;
    private final TimeLimits limits;

    /**
     * Prepares the conversion.
     *
     * @param fenceAgents the metadata of a fence agent by its name; empty if it is not installed here
     */
    public ClusterSections(Cib cib, Corosync corosync, Nodes nodes,
            Function<String, Optional<AgentMetadata>> fenceAgents, Notes notes) {
        this.cib = cib;
        this.options = cib.properties();
        this.corosync = corosync;
        this.nodes = nodes;
        this.notes = notes;
        this.quorum = new Quorum(cib, corosync, nodes.all(), notes);
        this.limits = new TimeLimits(options, fenceAgents);
    }

    /** Whether Pacemaker would run services on nodes that have no majority of the nodes' votes. */
    public boolean ranWithoutMajority() {
        return quorum.ranWithoutMajority();
    }

    /**
     * The {@code cluster} element.
     *
     * @param refused the resources that the validator does not accept, with its reasons
     * @param oneLink whether the nodes must not have a second link
     */
    public Tag tag(List<Resource> resources, List<Constraint> constraints, Map<Origin, String> refused,
            boolean oneLink) {
        var devices = new FenceDevices(cib, nodes, resources, refused, notes);
        var fencing = new Fencing(cib, nodes.all(), devices, constraints, notes);
        boolean sbd = List.of(devices.hadSbd(), options.is("have-watchdog", false), hasWatchdogTimeout())
                .contains(true);
        List<String> unfenced = fencing.unfenced();
        List<String> leftRunning = fencing.leftRunning();
        Optional<SbdDisk> disk = devices.sbdDisk().filter(_ -> quorum.lacksThirdVote());
        devices.reportSbd(disk);
        // Without a third vote, two nodes that have devices do better with two_node, which rules out the watchdog.
        boolean quorumd = quorum.hasArbiter() || disk.isPresent();
        boolean majority = nodes.all().size() > 2 || quorumd;
        boolean watchdog = nodes.all().size() > 1
                && (!unfenced.isEmpty() || !leftRunning.isEmpty() || sbd && majority);

        String name = name();
        var cluster = new Tag("cluster").set("name", name).set("config_version", 1);
        boolean twoNode = quorum.addTo(cluster, watchdog && !fencing.isByReservations(), disk.isPresent());
        disk.ifPresent(one -> cluster.add(one.quorumd(name, notes)));
        var headStart = new HeadStart(cib, nodes.all(), devices, fencing, notes);
        var daemon = new Tag("fence_daemon");
        if (twoNode) {
            headStart.addTo(daemon);
        } else {
            headStart.reportUnused();
        }
        if (watchdog) {
            addWatchdog(daemon, sbd ? "sbd was in use" : unfenced.isEmpty()
                    ? "fencing leaves " + String.join(", ", leftRunning) + " running"
                    : "no fence device is left for " + String.join(", ", unfenced));
        } else if (sbd) {
            notes.about(Fencing.SUBJECT).ignored(cib.property("have-watchdog"), "no watchdog is set, because it needs"
                    + " three votes; only the fence devices are used");
        }
        cluster.addUnlessEmpty(daemon);
        if (!options.is("fencing-enabled", true)) {
            notes.about(Fencing.SUBJECT).approximated(cib.property("stonith-enabled"), "fencing cannot be switched"
                    + " off: a node that fails, or cannot stop a service, is fenced before its services move");
        }
        cluster.add(nodes.tag(fencing, quorumd, oneLink, Utilization.places(resources)));
        cluster.addUnlessEmpty(notes.about(Fencing.SUBJECT).explain(devices.tag(limits)));
        otherOptions();
        otherSection("alerts", "nobody is told of failures, because alert agents expect Pacemaker's variables; use"
                + " <notify> with a program or mail");
        otherSection("acls", "there are no ACLs; root manages the cluster, and the web console has its own users");
        return cluster;
    }

    /** A negative one asks Pacemaker to work it out. */
    private boolean hasWatchdogTimeout() {
        return Seconds.parse(options.word("fencing-watchdog-timeout", "0")).orElse(1) != 0;
    }

    private String name() {
        String wanted = options.get("cluster-name").or(() -> corosync.settings().get("totem.cluster_name"))
                .orElse("imported");
        String name = new Names(LONGEST_NAME).claim(wanted);
        if (!name.equals(wanted)) {
            notes.approximated(cib.property("cluster-name"), "changed to " + name + ", because it has special"
                    + " characters or more than " + LONGEST_NAME);
        }
        return name;
    }

    private void addWatchdog(Tag daemon, String cause) {
        Notes own = notes.about("watchdog");
        own.approximated(cib.property("watchdog"), cause + ", so a node that is cut off resets itself. That is unsafe"
                + " for a virtual machine that may be paused; give those a fence device instead");
        if (hasWatchdogTimeout()) {
            own.ignored(cib.property("stonith-watchdog-timeout"), "the wait follows from watchdog_timeout, which is"
                    + " also the time in which a node must stop its services");
        }
        own.explain(daemon.set("watchdog", "/dev/watchdog"));
    }

    private void otherOptions() {
        if (options.is("maintenance-mode", false)) {
            notes.ignored(cib.property("maintenance-mode"), "services are managed from the start, and rgmanager first"
                    + " stops what it finds running");
        }
        if (Set.of("balanced", "minimal").contains(options.word("placement-strategy", ""))) {
            notes.approximated(cib.property("placement-strategy"), "needs must fit into capacity, but do not decide"
                    + " among the nodes with room");
        }
        BOOKKEEPING.forEach(options::get);
    }

    private void otherSection(String name, String why) {
        for (Part element : cib.section(name, _ -> true)) {
            notes.ignored(element.origin(), why);
            element.reported();
        }
    }
}

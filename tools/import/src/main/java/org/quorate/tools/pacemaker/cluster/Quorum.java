package org.quorate.tools.pacemaker.cluster;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Corosync;
import org.quorate.tools.pacemaker.cib.Values;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Tag;

/** The votes and timing of the cluster: {@code cman}, {@code totem} and {@code quorumd}. */
final class Quorum {
    private static final String ARBITER = "quorum.device.net.host";
    private static final String TOKEN = "totem.token";
    private static final int LEAST_TOKEN_MS = 1000;
    private static final int LEAST_TOKEN_WITH_QUORUMD_MS = 10_000;
    private static final int MOST_NODES_WITH_ARBITER = 16;
    private static final Set<String> CONVERTED = Set.of("totem.version", "totem.cluster_name", TOKEN, ARBITER,
            "quorum.provider", "quorum.two_node", "quorum.wait_for_all", "quorum.last_man_standing",
            "quorum.device.model");

    private final Cib cib;
    private final Corosync corosync;
    private final Values settings;
    private final List<Node> nodes;
    private final Notes notes;
    private final Optional<String> arbiter;

    Quorum(Cib cib, Corosync corosync, List<Node> nodes, Notes notes) {
        this.cib = cib;
        this.corosync = corosync;
        this.settings = corosync.settings();
        this.nodes = nodes;
        this.notes = notes.about(Quorum.class);
        this.arbiter = settings.get(ARBITER).map(host -> host.contains(":") ? "[" + host + "]" : host)
                .filter(host -> ArbiterAddress.parse(host).isPresent())
                .filter(host -> nodes.stream().map(Node::name).noneMatch(host::equalsIgnoreCase))
                .filter(_ -> nodes.size() > 1 && nodes.size() <= MOST_NODES_WITH_ARBITER);
    }

    boolean hasArbiter() {
        return arbiter.isPresent();
    }

    /** Whether these are two nodes of one vote each, and no arbiter decides between them. */
    boolean lacksThirdVote() {
        return nodes.size() == 2 && arbiter.isEmpty() && nodes.stream().allMatch(node -> Nodes.votes(node) == 1);
    }

    /** Without corosync.conf, two nodes are taken to have had {@code two_node}. */
    boolean ranWithoutMajority() {
        return Set.of("ignore", "freeze").contains(policy()) || settings.get("quorum.device.model").isPresent()
                || nodes.size() == 2 && settings.is("quorum.two_node", !corosync.isGiven());
    }

    private String policy() {
        return cib.properties().word("no-quorum-policy", "stop");
    }

    /**
     * Adds the sections, and returns whether they have {@code two_node}.
     *
     * @param watchdog whether the caller adds a watchdog that needs a third vote
     * @param disk     whether the caller adds a quorum disk
     */
    boolean addTo(Tag cluster, boolean watchdog, boolean disk) {
        // Unicast works in every network, and is what corosync 3 does.
        var cman = new Tag("cman").set("transport", "udpu");
        String policy = policy();
        if (!policy.equals("stop")) {
            notes.approximated(cib.property("no-quorum-policy"), "a node without quorum always stops its services");
        }
        boolean pair = nodes.size() == 2 && arbiter.isEmpty() && !disk
                && pair(cman, watchdog, policy.equals("ignore"));
        // In corosync, two_node implies wait_for_all. Before corosync 2, a pair ignored quorum instead.
        boolean implied = (pair || disk)
                && (corosync.isGiven() ? settings.is("quorum.two_node", false) : !policy.equals("ignore"));
        if (settings.is("quorum.wait_for_all", implied)) {
            cman.set("wait_for_all", 1);
        }
        if (settings.is("quorum.last_man_standing", false) && !pair && !disk) {
            cman.set("last_node_standing", 1);
        }
        var totem = token(disk || arbiter.isPresent());
        List<String> others = settings.namesBesides(CONVERTED);
        if (!others.isEmpty()) {
            notes.ignored(corosync.origin(others.getFirst()).named(corosync.kind()),
                    "these settings are not converted: " + String.join(", ", others));
        }
        if (arbiter.isEmpty() && settings.get("quorum.device.model").or(() -> settings.get(ARBITER)).isPresent()) {
            notes.ignored(corosync.origin(ARBITER), "an arbiter needs a host outside the cluster, and 2 to "
                    + MOST_NODES_WITH_ARBITER + " nodes");
        }
        cluster.add(notes.explain(cman)).addUnlessEmpty(totem);
        arbiter.ifPresent(host -> {
            notes.approximated(corosync.origin(ARBITER), "an arbiter replaces qnetd; run quorate-arbiter on that host,"
                    + " and enrol this cluster there");
            cluster.add(notes.explain(new Tag("quorumd").set("arbiter", host)));
        });
        return pair;
    }

    /** Whether either of the two nodes may go on alone. */
    private boolean pair(Tag cman, boolean watchdog, boolean ignoredQuorum) {
        if (watchdog) {
            notes.approximated(cib.origin("nodes"), "NO FAILOVER YET: a watchdog cannot decide between two nodes, so"
                    + " when one fails the other stops too; add <quorumd arbiter=\"HOST\"/> or a quorum disk, or use"
                    + " fence devices and two_node instead of the watchdog");
            return false;
        }
        if (nodes.stream().anyMatch(node -> Nodes.votes(node) != 1)
                || corosync.isGiven() && !settings.is("quorum.two_node", false) && !ignoredQuorum) {
            return false;
        }
        if (!corosync.isGiven()) {
            notes.approximated(cib.origin("nodes"), "two_node is assumed; give corosync.conf too if the cluster has a"
                    + " quorum device");
        }
        cman.set("two_node", 1).set("expected_votes", 1);
        return true;
    }

    private Tag token(boolean quorumd) {
        var totem = new Tag("totem");
        int least = quorumd ? LEAST_TOKEN_WITH_QUORUMD_MS : LEAST_TOKEN_MS;
        int token = settings.number(TOKEN).orElse(0);
        if (token >= least) {
            totem.set("token", token);
        } else if (settings.get(TOKEN).isPresent()) {
            notes.ignored(corosync.origin(TOKEN), "it is below " + least + " ms, so the default applies");
        }
        return totem;
    }
}

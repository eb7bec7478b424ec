package org.quorate.tools.pacemaker.service;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.tools.pacemaker.cib.Cib;
import org.quorate.tools.pacemaker.cib.Constraint;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.cib.Role;
import org.quorate.tools.pacemaker.cib.Rule;
import org.quorate.tools.pacemaker.cib.Score;
import org.quorate.tools.pacemaker.cluster.Node;
import org.quorate.tools.pacemaker.cluster.Nodes;

/** Adds up the location constraints to a score for each service and node. */
final class Locations {
    private static final String COORDINATOR = "#is_dc";

    private final Cib cib;
    private final Nodes nodes;
    private final List<Node> all;
    private final Members members;
    private final Partition partition;
    private final Requirements requirements;
    /** The node attributes that are in the configuration, and so do not change by themselves. */
    private final Set<String> fixed = new HashSet<>(Node.BUILT_IN);
    private final Map<Service, int[]> scores = new HashMap<>();
    /** The scores for the promoted role, which add to the agent's, and so may be negative without being a ban. */
    private final Map<Service, int[]> promotionScores = new HashMap<>();
    /** The nodes that a constraint opens to a top-level resource where {@code symmetric-cluster} is off. */
    private final Map<Resource, BitSet> opened = new HashMap<>();
    /** The only nodes of a top-level resource that has a constraint with {@code resource-discovery="exclusive"}. */
    private final Map<Resource, BitSet> exclusive = new HashMap<>();
    /** The first service that runs on the node of Pacemaker's coordinator. */
    private Optional<Service> onCoordinator = Optional.empty();

    Locations(Cib cib, Nodes nodes, Members members, Partition partition, Checks checks) {
        this.cib = cib;
        this.nodes = nodes;
        this.all = nodes.all();
        this.members = members;
        this.partition = partition;
        all.forEach(node -> fixed.addAll(node.attributes().all().keySet()));
        fixed.removeIf(attribute -> checks.setting(attribute).isPresent());
        this.requirements = new Requirements(cib, all, checks);
    }

    /** Finds the members that no node is opened to, before they are merged with those that run. */
    static void markUninvited(Cib cib, Members members, List<Constraint.Location> locations) {
        Set<Resource> named = locations.stream().map(location -> location.resource().top()).collect(Collectors.toSet());
        members.all().forEach(member -> member.uninvited = isOptIn(cib) && !named.contains(member.resource.top()));
    }

    static boolean isOptIn(Cib cib) {
        return !cib.properties().is("symmetric-cluster", true);
    }

    void add(Constraint.Location location) {
        List<Member> heads = members.heads(location.resource(), "collocated");
        cib.budget().steps((long) heads.size() * all.size());
        if (heads.isEmpty()) {
            members.dropConstraint(location.origin(), Score.isAbsolute(location.rule().score()), location.resource());
        }
        heads.forEach(member -> add(location, member));
    }

    private void add(Constraint.Location location, Member member) {
        Rule rule = location.rule();
        String id = location.origin().id();
        List<String> changing = rule.attributes().stream().filter(name -> !fixed.contains(name)).toList();
        if (location.exclusive()) {
            exclusive.computeIfAbsent(member.resource.top(), _ -> new BitSet());
        }
        if (id.matches("cli-(ban|prefer|standby)-.*")) {
            member.notes.ignored(location.origin(), "it is left over from a manual move" + (rule.score() >= 0 ? ""
                    : "; to keep the ban, run 'clusvcadm --ban " + partition.serviceOf(member).fullName() + " -m "
                            + rule.node().orElse("NODE") + "'"));
        } else if (id.startsWith("drbd-fence-by-handler")) {
            member.drop(location.origin(), true, "DRBD has marked a peer's data as stale; let it resynchronize, and"
                    + " import again");
        } else if (rule.node().filter(name -> !nodes.has(name)).isPresent()) {
            member.notes.ignored(location.origin(), rule.node().get() + " is no cluster node");
        } else if (!rule.isEvaluable()) {
            drop(location, member, "only rules on node attributes are converted, not those on dates or parameters");
        } else if (member.resource.isPromotable() && location.role() == Role.UNPROMOTED && rule.score() >= 0) {
            member.notes.ignored(location.origin(), "replicas run on all allowed nodes");
        } else if (rule.attributes().stream().anyMatch(members::isUnset)) {
            drop(location, member, "the resource that sets its attribute names no hosts");
        } else if (changing.isEmpty()) {
            addScores(location, member);
        } else if (changing.equals(List.of(COORDINATOR)) && takesCoordinator(location, member)) {
            member.notes.approximated(location.origin(), "no node is the DC, so it runs on any one node");
        } else if (changing.size() > 1 || location.exclusive()
                || !requirements.add(location, member, partition.serviceOf(member), changing.getFirst())) {
            drop(location, member, "'require' cannot express this rule on " + String.join(" and ", changing));
        }
    }

    /**
     * Whether the rule only ties a service to the elected node, which can be any. A second such service would have to
     * share that node.
     */
    private boolean takesCoordinator(Constraint.Location location, Member member) {
        Service service = partition.serviceOf(member);
        Rule rule = location.rule();
        if (service.hasInstances || location.exclusive() || isOptIn(cib) || rule.attributes().size() > 1
                || rule.score(_ -> Optional.of("true")).orElse(0) < 0) {
            return false;
        }
        onCoordinator = onCoordinator.or(() -> Optional.of(service));
        return onCoordinator.get().equals(service);
    }

    /** Without a preference, even an infinite one, a service still runs only where it may. */
    private static void drop(Constraint.Location location, Member member, String why) {
        int score = location.rule().score();
        member.notes.dropped(location.origin(), Score.isAbsolute(score) || location.exclusive(), why);
        member.held |= score == -Score.INFINITY;
    }

    private void addScores(Constraint.Location location, Member member) {
        Service service = partition.serviceOf(member);
        boolean promotion = member.resource.isPromotable() && location.role() == Role.PROMOTED;
        int[] sums = (promotion ? promotionScores : scores).computeIfAbsent(service, _ -> new int[all.size()]);
        for (int i = 0; i < all.size(); i++) {
            Node node = all.get(i);
            OptionalInt score = location.rule().score(name -> node.attribute(name, cib.properties()));
            if (score.isEmpty()) {
                continue;
            }
            sums[i] = Score.add(sums[i], score.getAsInt());
            if (!promotion) {
                opened.computeIfAbsent(member.resource.top(), _ -> new BitSet()).set(i);
            }
            if (location.exclusive()) {
                exclusive.get(member.resource.top()).set(i);
            }
            if (score.getAsInt() < 0) {
                member.banned.set(i);
            }
            if (promotion ? sums[i] == -Score.INFINITY : sums[i] < 0 && service.hasInstances && !member.replicated) {
                member.notes.approximated(location.origin(), "a node that must not be the primary gets NO REPLICA"
                        + " either, because both share one failover domain");
            }
        }
        member.constraints.add(location.origin().id());
        if (!Node.BUILT_IN.containsAll(location.rule().attributes())) {
            member.notes.approximated(location.origin(), "it is evaluated once, with the node attributes in the CIB");
        }
    }

    /**
     * No rule keeps a service from instances. Where these run on all their allowed nodes, a ban from those does, unless
     * it leaves no node.
     */
    void keepFromInstances(Link link) {
        Service follower = partition.follower(link);
        Service leader = partition.leader(link);
        if (link.kind() != Link.Kind.APART || !link.mandatory() || !link.leader().isInstances()
                || follower.hasInstances && !link.follower().isInstances()) {
            return;
        }
        int[] own = scores(follower);
        int[] others = scores(leader);
        IntPredicate taken = node -> others[node] > -Score.INFINITY;
        int[] shared = IntStream.range(0, all.size()).filter(taken).filter(node -> own[node] > -Score.INFINITY)
                .toArray();
        if (shared.length == 0 || shared.length == IntStream.of(own).filter(score -> score > -Score.INFINITY).count()) {
            return;
        }
        int[] sums = scores.computeIfAbsent(follower, _ -> new int[all.size()]);
        IntStream.of(shared).forEach(node -> sums[node] = -Score.INFINITY);
        if (Domains.mostInstances(leader).orElse(all.size()) >= IntStream.range(0, all.size()).filter(taken).count()) {
            IntStream.of(shared).forEach(link.follower().member().banned::set);
        }
        link.approximate(follower.name + " stays off all nodes that " + leader.name + " may use, even off one without"
                + " an instance");
    }

    /** The score of each node for a service; minus infinity where it must not run. */
    int[] scores(Service service) {
        int[] sums = scores.getOrDefault(service, new int[all.size()]).clone();
        int[] promotion = promotionScores.getOrDefault(service, new int[all.size()]);
        // Pacemaker starts nothing on a node with a negative score.
        Arrays.setAll(sums, i -> sums[i] < 0 ? -Score.INFINITY : Score.add(sums[i], promotion[i]));
        boolean optIn = isOptIn(cib);
        for (Member member : service.members) {
            cib.budget().steps(sums.length);
            BitSet open = opened.getOrDefault(member.resource.top(), new BitSet());
            BitSet only = exclusive.get(member.resource.top());
            for (int i = 0; i < sums.length; i++) {
                if (optIn && !open.get(i) || only != null && !only.get(i)) {
                    sums[i] = -Score.INFINITY;
                    member.banned.set(i);
                } else if (sums[i] > -Score.INFINITY) {
                    // Other scores outweigh its negative one.
                    member.banned.clear(i);
                }
            }
        }
        return sums;
    }
}

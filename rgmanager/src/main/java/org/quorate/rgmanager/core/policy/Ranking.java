package org.quorate.rgmanager.core.policy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.domain.FailoverDomain;
import org.quorate.rgmanager.core.domain.Score;

/**
 * The order of members for one service: by its rules, then its failover domain, then their load. The domain is asked as
 * if only those members were online that the rules like best, so the next in line becomes the first. For a
 * primary, the scores of its agents come before the domain.
 */
public final class Ranking {
    private static final int NO_PRIORITY = 101;
    private static final int OUTSIDE = 102;

    private final ClusterState cluster;
    private final MemberChoice choice;
    private final ServiceName service;
    /** The members that count as online; never changed. */
    private final List<Integer> considered;
    /** False to rank the members as if none lacked anything. */
    private final boolean heedsLacks;
    /** The fit of each considered member that the failover domain allows; fixed after construction. */
    private final SortedMap<Integer, Fit> fits = new TreeMap<>();
    /** The members with the best fit that is not {@link Fit#BARRED}; immutable. */
    private final List<Integer> preferred;

    /** How far maintenance and the rules let a service use a member, the worst first. */
    public enum Fit {
        BARRED,
        /** A test has found that the member lacks something that the service needs. */
        NOT_READY,
        /** The last start of the service there has failed. */
        FAILED_BEFORE,
        /** A service that is {@code with} it could not run there. */
        STRANDS_FOLLOWER,
        /** A soft {@code apart} speaks against it. */
        BESIDE_RIVAL,
        SUITS
    }

    /** Ranks these members; all others count as not online. */
    Ranking(ClusterState cluster, MemberChoice choice, ServiceName service, List<Integer> considered) {
        this(cluster, choice, service, considered, true);
    }

    private Ranking(ClusterState cluster, MemberChoice choice, ServiceName service, List<Integer> considered,
            boolean heedsLacks) {
        this.heedsLacks = heedsLacks;
        this.cluster = cluster;
        this.choice = choice;
        this.service = service;
        this.considered = considered;
        considered.stream().filter(node -> cluster.configuration().allows(service, node))
                .forEach(node -> fits.put(node, judge(node)));
        var best = fits.values().stream().max(Comparator.naturalOrder()).filter(fit -> fit != Fit.BARRED);
        preferred = fits.keySet().stream().filter(node -> best.equals(Optional.of(fits.get(node)))).toList();
    }

    private Fit judge(int node) {
        if (bar(node).isPresent()) {
            return Fit.BARRED;
        }
        if (heedsLacks && cluster.lack(service, node).isPresent()) {
            return Fit.NOT_READY;
        }
        if (choice.rules().failedStart(service, node).isPresent()) {
            return Fit.FAILED_BEFORE;
        }
        if (choice.rules().strandedFollower(service, node).or(() -> lack(node)).isPresent()) {
            return Fit.STRANDS_FOLLOWER;
        }
        return choice.rules().softRival(service, node).isPresent() ? Fit.BESIDE_RIVAL : Fit.SUITS;
    }

    /** What a member lacks for the service or its followers; to be read behind its name. */
    public Optional<String> lack(int node) {
        return heedsLacks ? choice.rules().lack(service, node) : Optional.empty();
    }

    /** The order that the members would have if none lacked anything; empty if none does. */
    public Optional<Ranking> ifReady() {
        return fits.keySet().stream().filter(node -> lack(node).isPresent()).findAny()
                .map(_ -> new Ranking(cluster, choice, service, considered, false));
    }

    private Optional<String> bar(int node) {
        return choice.startRule(service).bar(node).map(StartRule.Obstacle::why);
    }

    private boolean hasRoom(int node) {
        return choice.rules().againstRoom(service, node).isEmpty();
    }

    public Fit fit(int node) {
        return fits.getOrDefault(node, Fit.BARRED);
    }

    /**
     * The members that the failover domain allows, and that are barred or strand a follower. One that only lacks room
     * counts as the latter: room comes and goes with each restart of another service, and is no reason to fail back.
     * The same goes for a failed start, and for a member that is not ready.
     */
    public SortedMap<Integer, Fit> shortcomings() {
        var found = new TreeMap<>(fits);
        found.replaceAll((node, fit) -> fit != Fit.BARRED && !hasRoom(node) ? Fit.STRANDS_FOLLOWER : fit);
        found.values().removeIf(fit -> fit.compareTo(Fit.STRANDS_FOLLOWER) > 0);
        found.replaceAll((node, fit) -> fit == Fit.FAILED_BEFORE || fit == Fit.NOT_READY
                || !cluster.isMaintained(node) && choice.rules().lacksOnlyRoom(service, node)
                ? Fit.STRANDS_FOLLOWER : fit);
        return found;
    }

    /** A member's score, as RHCS counts it. */
    public Score score(int node) {
        if (preferred.contains(node)) {
            return cluster.configuration().score(service, node, preferred, cluster.record(service));
        }
        return fit(node) == Fit.BARRED ? Score.ILLEGAL : Score.GOOD;
    }

    /** Why a member has its score; to be read behind its name. */
    public String why(int node) {
        if (!fits.containsKey(node)) {
            return cluster.isMaintained(node) ? bar(node).orElseThrow() : domainWords(node, considered);
        }
        var rules = choice.rules();
        var against = bar(node).or(() -> node == owner() ? rules.breach(service) : Optional.empty())
                .or(() -> lack(node)).or(() -> rules.failedStart(service, node))
                .or(() -> rules.strandedFollower(service, node))
                .or(() -> rules.softRival(service, node)).or(() -> rules.failedRequirement(service, node));
        return !preferred.contains(node) ? against.orElseThrow()
                : domainWords(node, preferred) + against.map(why -> "; but " + why).orElse("");
    }

    private String domainWords(int node, List<Integer> online) {
        return cluster.configuration().scoreWhy(service, node, online, cluster.record(service));
    }

    /** The members that are not barred, the best first. */
    public List<Integer> nodes() {
        var ties = isPrimary() ? Comparator.<Integer>comparingLong(choice::load).thenComparing(node -> node)
                : byLoad(choice);
        // A drain bars a node only once that node has the update, but a start there would be undone then.
        var drainsLast = Comparator.<Integer, Boolean>comparing(
                node -> node != owner() && cluster.configuration().maintained().contains(node));
        return fits.keySet().stream().filter(node -> fit(node) != Fit.BARRED)
                .sorted(drainsLast.thenComparing(order(ties))).toList();
    }

    /** The members against which the {@link StartRule} has nothing, the best first. */
    public Stream<Integer> free() {
        return nodes().stream().filter(this::hasRoom);
    }

    private boolean isPrimary() {
        return cluster.configuration().replicated().hasPrimary(service);
    }

    private Comparator<Integer> order(Comparator<Integer> ties) {
        boolean stays = cluster.configuration().domainOf(service)
                .filter(domain -> domain.ordered() && !domain.nofailback()).isEmpty();
        return Comparator.<Integer, Fit>comparing(this::fit, Comparator.reverseOrder())
                .thenComparingLong(node -> isPrimary() ? -new Promotion(cluster, service).score(node).orElse(0L) : 0)
                .thenComparing(node -> !(stays && node == owner())).thenComparing(byDomain(ties));
    }

    /** All nodes of the failover domain, online or not, the best first. */
    public List<Integer> domainNodes() {
        return cluster.configuration().domainOf(service).stream().flatMap(domain -> domain.nodes().stream())
                .map(FailoverDomain.Node::id).filter(node -> node > 0).distinct().sorted(byDomain(byLoad(choice)))
                .toList();
    }

    private Comparator<Integer> byDomain(Comparator<Integer> ties) {
        return Comparator.comparingInt(this::priority).thenComparing(node -> node != owner()).thenComparing(ties);
    }

    /** RHCS puts a node without a priority first, but last under central processing. */
    private int priority(int node) {
        return cluster.configuration().domainOf(service).flatMap(domain -> domain.node(cluster.nameOf(node)))
                .map(entry -> entry.priority() == 0 && cluster.central() ? NO_PRIORITY : entry.priority())
                .orElse(OUTSIDE);
    }

    /** The member that runs the fewest services first; of equal ones, the last. */
    public static Comparator<Integer> byLoad(MemberChoice choice) {
        return Comparator.<Integer>comparingLong(choice::load).thenComparing(Comparator.reverseOrder());
    }

    /** Whether a member is worth a move. RHCS moves to any earlier one under central processing, else by score. */
    public boolean isBetterThanOwner(int node) {
        return cluster.central() ? order((_, _) -> 0).compare(node, owner()) < 0
                : score(node).compareTo(score(owner())) > 0;
    }

    private int owner() {
        return cluster.record(service).owner();
    }
}

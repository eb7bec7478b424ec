package org.quorate.rgmanager.core.policy;

import static org.quorate.api.rgmanager.ServiceState.STARTED;
import static org.quorate.api.rgmanager.ServiceState.STARTING;
import static org.quorate.api.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.domain.Score;

/** Which members a service may run on, and which of them is the best. */
public final class MemberChoice {
    private final ClusterState cluster;
    private final Function<ServiceName, ServiceRecord> records;
    private final IntToLongFunction loads;
    private final PlacementRules rules;

    /** Chooses by what these surroundings say, and by what this member has asked to be written. */
    public MemberChoice(ClusterState cluster) {
        this(cluster, cluster::expected, cluster::expectedLoad, PlacementRules.of(cluster, cluster::expected));
    }

    private MemberChoice(ClusterState cluster, Function<ServiceName, ServiceRecord> records, IntToLongFunction loads,
            PlacementRules rules) {
        this.rules = rules;
        this.cluster = cluster;
        this.records = records;
        this.loads = loads;
    }

    /** Chooses by what is written alone: all members choose the same. */
    public static MemberChoice ofAll(ClusterState cluster) {
        return new MemberChoice(cluster, cluster::record, cluster::writtenLoad, PlacementRules.written(cluster));
    }

    /**
     * The same choice, had some services gone elsewhere.
     *
     * @param nodes    the node id of each of them, 0 for none; null for all other services
     * @param moreLoad what that adds to the load of each member
     */
    public MemberChoice supposing(Function<ServiceName, Integer> nodes, IntToLongFunction moreLoad) {
        Function<ServiceName, ServiceRecord> supposed = service -> {
            var record = records.apply(service);
            Integer node = nodes.apply(service);
            return node == null ? record : record.ownedBy(node).in(node == 0 ? STOPPED : STARTING, record.transition());
        };
        return new MemberChoice(cluster, supposed, node -> load(node) + moreLoad.applyAsLong(node),
                PlacementRules.of(cluster, supposed));
    }

    public PlacementRules rules() {
        return rules;
    }

    /** The order of these members for a service. */
    public Ranking ranking(ServiceName service, List<Integer> considered) {
        return new Ranking(cluster, this, service, considered);
    }

    /**
     * The best of some members for a request. An exclusive service that runs is itself in its own way.
     *
     * @param considered node ids; the others count as not online
     * @param excluded   never chosen; also the answer where there is none
     */
    public int best(ServiceName service, List<Integer> considered, int excluded) {
        boolean exclusive = cluster.policy(service).exclusive();
        return ofAll(cluster).ranking(service, considered).nodesByScore().stream()
                .filter(node -> node != excluded && !(exclusive ? load(node) > 0 : runsExclusive(node))).findFirst()
                .orElse(excluded);
    }

    /** Whether what a member runs leaves room for a service: exclusive ones want to be alone. */
    public boolean mayRunBeside(ServiceName service, int node) {
        return againstRoom(service, node).isEmpty();
    }

    /** Why a member has no room for a service; empty if it has. It is asked again when a start is written. */
    public Optional<String> againstRoom(ServiceName service, int node) {
        var replicated = cluster.configuration().replicated();
        var byRule = rules.against(service, node);
        if (byRule.isPresent() || replicated.isInstance(service)) {
            return byRule;
        }
        return againstExclusive(service, node).or(() -> replicated.hasPrimary(service) && !runsOn(service, node)
                ? new Promotion(cluster, service).against(node) : Optional.empty());
    }

    private Optional<String> againstExclusive(ServiceName service, int node) {
        var exclusive = exclusivesOn(node).filter(s -> !s.equals(service)).findFirst();
        if (exclusive.isPresent()) {
            return Optional.of(exclusive.get() + ", which is exclusive, runs on " + cluster.nameOf(node));
        }
        if (!cluster.policy(service).exclusive()) {
            return Optional.empty();
        }
        return cluster.declared().stream().filter(s -> !s.equals(service) && runsOn(s, node)).findFirst()
                .map(s -> service + " is exclusive, and " + s + " runs on " + cluster.nameOf(node));
    }

    /** How a member suits a service, were just these members online, and why so; to be read behind its name. */
    public String words(ServiceName service, int node, List<Integer> online) {
        return against(service, node, online).orElseGet(() -> cluster.scoreWhy(service, node, online));
    }

    private Optional<String> against(ServiceName service, int node, List<Integer> online) {
        boolean legal = cluster.score(service, node, online) != Score.ILLEGAL;
        return legal ? againstRoom(service, node) : Optional.empty();
    }

    private boolean runsExclusive(int node) {
        return exclusivesOn(node).findAny().isPresent();
    }

    private Stream<ServiceName> exclusivesOn(int node) {
        return cluster.configuration().exclusives().stream().filter(service -> runsOn(service, node));
    }

    private boolean runsOn(ServiceName service, int node) {
        return node != 0 && runner(records.apply(service)) == node;
    }

    /** The node id of the member that a service counts for; 0 unless it runs or starts. */
    public static int runner(ServiceRecord record) {
        return record.is(STARTED, STARTING) ? record.owner() : 0;
    }

    /** How many services a member runs. */
    public long load(int node) {
        return loads.applyAsLong(node);
    }

    /** Whether all that a service depends on runs. */
    public boolean dependencyMet(ServiceName service) {
        return missingDependency(service).isEmpty();
    }

    private Optional<ServiceName> missingDependency(ServiceName service) {
        return cluster.policy(service).depend().stream().filter(other -> !cluster.record(other).is(STARTED))
                .findFirst();
    }

    /** The dependency to name in a message: the first that does not run, or else the first. */
    public Optional<ServiceName> decisiveDependency(ServiceName service) {
        return missingDependency(service).or(() -> cluster.policy(service).depend().stream().findFirst());
    }
}

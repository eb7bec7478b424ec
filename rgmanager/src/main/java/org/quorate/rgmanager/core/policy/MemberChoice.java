package org.quorate.rgmanager.core.policy;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;

/** The places and loads by which members are ranked: the written ones, or supposed ones. */
public final class MemberChoice {
    private final ClusterState cluster;
    private final Function<ServiceName, ServiceRecord> records;
    private final IntToLongFunction loads;
    private final PlacementRules rules;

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

    /** The start rule of a service by these places. */
    public StartRule startRule(ServiceName service) {
        return new StartRule(cluster, rules, service);
    }

    /** The node id of the member that a service counts for; 0 unless it runs or starts. */
    public static int runner(ServiceRecord record) {
        return record.is(STARTED, STARTING) ? record.owner() : 0;
    }

    /** How many services a member runs. */
    public long load(int node) {
        return loads.applyAsLong(node);
    }
}

package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.prediction.Remark;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/**
 * A service at the end of a prediction.
 *
 * @param owner    empty unless it runs, and for instances without a primary
 * @param node     the node id of its owner, or else of its first instance; 0 if nothing of it runs
 * @param obstacle empty if it is disabled, or runs under a manager
 */
record Position(boolean runs, String owner, List<String> instances, int node, Optional<Remark> obstacle,
        String detail) {
    static Position down(Remark why) {
        return new Position(false, "", List.of(), 0, Optional.of(why), "");
    }

    /** The positions of all services, by the queries that clustat uses. */
    static SortedMap<ServiceName, Position> allIn(PredictionRun cluster) {
        var all = new TreeMap<ServiceName, Position>();
        if (cluster.membership().managers().isEmpty()) {
            cluster.configuration().declared().forEach(service -> all.put(service, down(Remark.NO_NODE)));
            return all;
        }
        var instances = cluster.ask(new RgRequest.InstancesQuery(), RgReply.Instances.class).instances().stream()
                .filter(one -> one.runs() || isLeftRunning(one, cluster))
                .collect(Collectors.groupingBy(Instance::service));
        cluster.ask(new RgRequest.ServicesQuery(), RgReply.Services.class).services().forEach(record ->
                all.put(record.name(), of(record, instances.getOrDefault(record.name(), List.of()), cluster)));
        return all;
    }

    /** rgmanager cannot see an instance on a hands-off node whose daemons have stopped. */
    private static boolean isLeftRunning(Instance instance, PredictionRun cluster) {
        return instance.state().equals("unknown") && cluster.isHandsOff(instance.node())
                && cluster.membership().isMember(instance.node());
    }

    /** The same with the parts of the service among those that run {@linkplain PredictionRun#unattended unattended}. */
    Position with(ServiceName service, SortedMap<ServiceName, Integer> unattended, ServiceConfiguration configuration) {
        var left = configuration.nodes().keySet().stream()
                .filter(id -> unattended.containsKey(ReplicatedServices.instance(service, id))).toList();
        var all = configuration.nodes().entrySet().stream()
                .filter(one -> left.contains(one.getKey()) || instances.contains(one.getValue()))
                .map(Map.Entry::getValue).toList();
        if (!runs && unattended.containsKey(service)) {
            int id = unattended.get(service);
            return new Position(true, configuration.nameOf(id), all, id, Optional.of(Remark.HANDS_OFF), "");
        } else if (!runs && !left.isEmpty() && configuration.replicated().isOwnerless(service)) {
            return new Position(true, "", all, left.getFirst(), Optional.of(Remark.HANDS_OFF), "");
        }
        return new Position(runs, owner, all, node, obstacle, detail);
    }

    boolean isOn(String name) {
        return runs && (owner.isEmpty() ? instances.contains(name) : owner.equals(name));
    }

    boolean isDisabled() {
        return !runs && obstacle.isEmpty();
    }

    private static Position of(ServiceRecord record, List<Instance> instances, PredictionRun cluster) {
        var configuration = cluster.configuration();
        var nodes = instances.stream().map(one -> configuration.nameOf(one.node())).toList();
        boolean ownerless = configuration.replicated().isOwnerless(record.name());
        boolean runs = ownerless ? !nodes.isEmpty()
                : record.is(STARTED) && cluster.membership().isMember(record.owner());
        int node = runs && !ownerless ? record.owner() : instances.stream().mapToInt(Instance::node).min().orElse(0);
        if (runs || record.is(DISABLED)) {
            return new Position(runs, runs && !ownerless ? configuration.nameOf(node) : "", nodes, node,
                    Optional.empty(), "");
        }
        var why = cluster.ask(new RgRequest.ExplainQuery(record.name()), RgReply.Explained.class).explanation();
        var obstacle = obstacle(why, instances, cluster);
        return new Position(false, "", nodes, node, Optional.of(obstacle), detail(obstacle, why));
    }

    private static Remark obstacle(Explanation why, List<Instance> instances, PredictionRun cluster) {
        var record = why.record();
        var allowed = why.nodes().stream().filter(Explanation.Node::allowed).map(Explanation.Node::id).toList();
        if (record.is(FAILED)) {
            return Remark.NOT_STOPPED;
        } else if (cluster.isHandsOff(record.owner() == 0 ? record.lastOwner() : record.owner())) {
            return Remark.HANDS_OFF;
        } else if (record.frozen()) {
            return Remark.FROZEN;
        } else if (why.locked()) {
            return Remark.LOCKED;
        } else if (record.owner() != 0 && cluster.membership().hasVictims()) {
            return Remark.NOT_FENCED;
        } else if (lacksDependency(why)) {
            return Remark.DEPENDENCY;
        } else if (why.nodes().stream().anyMatch(Explanation.Node::canTake)) {
            return cluster.membership().hasVictims() ? Remark.NOT_FENCED : Remark.NOT_STARTED;
        } else if (instances.isEmpty()) {
            return Remark.NO_NODE;
        }
        // Some agents give a replica its score only when the primary is gone.
        return instances.stream().anyMatch(one -> allowed.contains(one.node()) && one.score().isEmpty())
                ? Remark.ELECTION : Remark.NO_PRIMARY;
    }

    private static boolean lacksDependency(Explanation why) {
        return !why.policy().depend().isEmpty() && !why.policy().dependState().equals(STARTED.text());
    }

    private static String detail(Remark obstacle, Explanation why) {
        if (obstacle == Remark.NO_NODE) {
            return why.nodes().stream().filter(Explanation.Node::online).map(one -> one.name() + ": "
                    + one.reason()).collect(Collectors.joining("; "));
        }
        if (obstacle == Remark.DEPENDENCY) {
            return why.policy().depend() + " is " + why.policy().dependState();
        }
        return List.of(Remark.NOT_STARTED, Remark.NO_PRIMARY, Remark.ELECTION).contains(obstacle)
                && !why.waitsFor().isEmpty() ? "it waits for " + why.waitsFor() : "";
    }
}

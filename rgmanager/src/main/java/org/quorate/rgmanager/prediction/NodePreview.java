package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.quorate.prediction.NodePlan;
import org.quorate.prediction.Preview;
import org.quorate.prediction.Remark;
import org.quorate.protocol.rgmanager.ResourceChange;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.votes.PredictionVotes;

/**
 * The effect on each service when the daemons of nodes stop or start. The cores go through that in a prediction.
 *
 * @param lacking by service, the nodes on which its start fails
 */
public record NodePreview(ServiceConfiguration running, ManagerSnapshot state, OldDefinitions kept,
        Map<String, List<String>> lacking) {
    /**
     * Predicts a plan.
     *
     * @param votes after its stops
     */
    public Preview of(NodePlan plan, Optional<ServiceConfiguration> draft, PredictionVotes votes) {
        var next = draft.orElse(running);
        var joining = ids(plan.starting(), next).stream().filter(node -> !state.managers().contains(node)).toList();
        if (joining.stream().anyMatch(state.victims()::contains)) {
            return Preview.unknown("a node that is to start has failed, and is not fenced yet");
        }
        var remarks = new LinkedHashSet<String>();
        var runs = new ArrayList<PredictedChanges>();
        var causes = ChangeCauses.between(running, next);
        var failures = new KnownFailures(lacking);
        var losses = new SwitchoverLosses(running, state);
        int variations = Timing.variations(running.services().size(), state.managers().size() + joining.size());
        for (int variation = 0; variation < variations; variation++) {
            var cluster = new PredictionRun(running, state.withoutRemoved(running), kept, variation);
            var falseStart = cluster.falseStart();
            if (falseStart.isPresent()) {
                return Preview.unknown(falseStart.get() + "; try again when the cluster has settled");
            }
            var before = Position.allIn(cluster);
            failures.plantIn(cluster);
            var locked = cluster.stopDaemons(ids(plan.stopping(), running));
            if (!locked.isEmpty()) {
                return failure(locked.entrySet().stream().map(one -> obstacle(one.getKey(), one.getValue(), cluster))
                        .distinct().toList());
            } else if (!votes.quorate() || cluster.membership().managers().isEmpty()) {
                return draft.isPresent() ? failure(List.of("the update would fail, since the stop before it ends"
                        + " quorum; start the absent nodes first")) : withoutQuorum(before, cluster, votes);
            }
            remarks.addAll(unattended(cluster));
            plan.between().steps().forEach(order -> cluster.order(ChangePreview.eventOf(order, running)));
            draft.ifPresent(cluster::update);
            if (!joining.isEmpty()) {
                cluster.join(joining);
            }
            if (!cluster.scripts().isEmpty()) {
                return new Preview(List.of(votes), List.of(), List.of(), "event scripts would decide: "
                        + String.join(", ", cluster.scripts()));
            }
            losses.addPromotions(cluster);
            runs.add(new PredictedChanges(running, _ -> causes, failures, before, state.sightings().toList(), cluster));
        }
        var paused = new PausedDependents(runs, next);
        remarks.addAll(paused.remarks());
        remarks.addAll(losses.remarks());
        return new Preview(List.of(votes), running.declared().stream()
                .map(service -> ChangePreview.worst(service, runs)).toList(), List.copyOf(remarks), "",
                List.of(), false, List.of(),
                Stream.concat(RiskySwitchovers.in(runs, running, state).stream(), paused.hazards().stream()).toList(),
                losses.all());
    }

    static List<Integer> ids(List<String> names, ServiceConfiguration by) {
        return by.nodes().keySet().stream().filter(node -> names.contains(by.nameOf(node))).toList();
    }

    private static Preview failure(List<String> reasons) {
        return new Preview(List.of(), List.of(), reasons, "", List.of(), true, List.of(), List.of(), List.of());
    }

    /** Why a unit keeps the daemons of its node from stopping, and what to do. */
    private String obstacle(ServiceName unit, int node, PredictionRun cluster) {
        var service = running.replicated().serviceOf(unit);
        String name = running.nameOf(node);
        String start = "the daemons of " + name + " would not stop, because " + service;
        if (!state.managers().contains(node)) {
            return start + " runs there without rgmanager; first run 'quorate start " + name + "'";
        } else if (state.records().stream().map(VersionedRecord::record)
                .anyMatch(record -> record.name().equals(unit) && record.is(FAILED))) {
            return start + " has failed to stop there; repair it, and run 'quorate service stop " + service + "'";
        } else if (cluster.isHandsOff(node)) {
            return start + " is paused with its node, and an absent node does not know that; start all nodes, or run"
                    + " 'quorate resume " + name + "'";
        }
        return start + " is paused; run 'quorate service resume " + service + "', or 'quorate pause " + name
                + "' to keep it running";
    }

    private List<String> unattended(PredictionRun cluster) {
        return cluster.unattended().entrySet().stream().map(one -> running.replicated().serviceOf(one.getKey())
                + " stays on " + running.nameOf(one.getValue()) + ", which is paused.").distinct().toList();
    }

    /** No manager is left to ask, and only hands-off nodes run anything. */
    private Preview withoutQuorum(SortedMap<ServiceName, Position> before, PredictionRun cluster,
            PredictionVotes votes) {
        var meanwhile = Position.allIn(cluster);
        String why = cluster.membership().managers().isEmpty() ? "no node is left to run it" : "quorum is lost";
        var losses = new SwitchoverLosses(running, state);
        losses.addPromotions(cluster);
        cluster.loseQuorum(List.of());
        var unattended = cluster.unattended();
        // Those of nodes whose daemons have stopped earlier.
        state.records().stream().map(VersionedRecord::record).filter(record -> record.is(STARTED)
                        && state.silent().contains(record.owner()) && cluster.isHandsOff(record.owner()))
                .forEach(record -> unattended.put(record.name(), record.owner()));
        return new Preview(List.of(votes), running.declared().stream().map(service -> {
            var was = before.get(service);
            var end = Position.down(Remark.NO_QUORUM).with(service, unattended, running);
            String owner = meanwhile.get(service).owner();
            if (was.runs() && !end.runs() || was.node() != 0 && !end.runs() && end.instances().isEmpty()) {
                return new ServiceChange(service, ServiceChange.Kind.STOPPED, was.node(), owner.isEmpty()
                        || owner.equals(was.owner()) ? why : "it moves to " + owner + ", and then " + why, List.of());
            }
            var stops = was.instances().stream().filter(node -> !end.instances().contains(node)).map(node ->
                    new ResourceChange(service + "/the instance on " + node, ResourceChange.Deed.STOP, why)).toList();
            return new ServiceChange(service, stops.isEmpty() ? ServiceChange.Kind.UNTOUCHED
                    : ServiceChange.Kind.CHANGED, was.node(), "", stops);
        }).toList(), unattended(cluster), "", List.of(), false, List.of(), List.of(), losses.all());
    }
}

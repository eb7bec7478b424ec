package org.quorate.rgmanager.prediction;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.prediction.Preview;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.change.ChangeScope;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.tree.Resource;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The parts of a predicted update that the cores have not applied.
 *
 * @param old the configuration before the update
 */
record PostponedChanges(ServiceConfiguration old, OldDefinitions kept, PredictionRun updated) {

    List<Preview.Postponed> all() {
        var next = updated.configuration();
        var state = updated.snapshot();
        var outdated = state.outdated();
        return state.records().stream().map(VersionedRecord::record)
                .filter(record -> outdated.containsKey(record.name()) || isUnattended(record, state))
                .filter(record -> next.has(record.name()) && !ChangeScope.isSame(old, next, record.name()))
                .map(record -> new Preview.Postponed(next.replicated().serviceOf(record.name()),
                        updated.isHandsOff(record.owner()) ? next.nameOf(record.owner()) : "",
                        abandoned(record.name()))).toList();
    }

    private static boolean isUnattended(ServiceRecord record, ManagerSnapshot state) {
        return record.frozen() && record.owner() != 0 && !state.managers().contains(record.owner());
    }

    /** A resource is not abandoned if another service gets it, or if one of its type takes its place. */
    private List<String> abandoned(ServiceName unit) {
        var next = updated.configuration();
        var remaining = next.services().stream().flatMap(service -> resources(next, service)).map(Resource::fullName)
                .collect(Collectors.toSet());
        return resources(kept.of(unit, old), unit).filter(one -> !remaining.contains(one.fullName())
                && count(next, unit, one.type()) < count(old, unit, one.type())).map(Resource::fullName).toList();
    }

    private static long count(ServiceConfiguration by, ServiceName unit, String type) {
        return resources(by, unit).filter(one -> one.type().equals(type)).count();
    }

    private static Stream<Resource> resources(ServiceConfiguration by, ServiceName unit) {
        return by.root(unit).stream().flatMap(TreeNode::subtree).map(TreeNode::resource);
    }
}

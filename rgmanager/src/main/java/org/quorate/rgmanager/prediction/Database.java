package org.quorate.rgmanager.prediction;

import java.util.List;
import java.util.Optional;
import org.quorate.config.postgres.BarredNodes;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** A resource {@code <postgres>}. A prediction knows the rules of this agent, and only the scores of any other. */
record Database(ServiceName service, String name, BarredNodes barred) {
    static List<Database> allIn(ServiceConfiguration configuration) {
        return configuration.replicated().all().stream().flatMap(service -> configuration.root(service).stream()
                .flatMap(TreeNode::subtree).filter(use -> use.role() == Role.PROMOTION).map(TreeNode::resource)
                .filter(resource -> resource.type().equals("postgres")).map(resource -> new Database(service,
                        resource.name(), BarredNodes.of(key -> resource.property(key).orElse(""))))).toList();
    }

    static Optional<ServiceRecord> recordOf(ServiceName unit, ManagerSnapshot state) {
        return state.records().stream().map(VersionedRecord::record).filter(record -> record.name().equals(unit))
                .findFirst();
    }

    /** The node id of its primary; 0 for none. */
    int primary(ManagerSnapshot state) {
        return recordOf(service, state).map(ServiceRecord::holder).orElse(0);
    }
}

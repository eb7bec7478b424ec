package org.quorate.rgmanager.core.probe;

import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The resources that an update brings under the cluster's control, and that the members therefore probe. */
public record AddedResources(ServiceConfiguration old, ServiceConfiguration next) {
    /** The services that get such a resource. */
    Stream<ServiceName> services() {
        return next.declared().stream().filter(service -> !old.parts(service).containsAll(next.parts(service)));
    }

    /** Those that the named node probes. */
    public Stream<TreeNode> on(String node) {
        return services().flatMap(service -> ProbeScope.unshared(next, service)
                .filter(use -> use.isProbedOn(node) && !old.parts(service).containsAll(next.partsOf(use.path()))));
    }

    /** Whether a probe's exit code says that the resource does not run. */
    public static boolean isInactive(TreeNode use, int exitCode) {
        return Reading.stateOf(use, exitCode) == Reading.State.INACTIVE;
    }
}

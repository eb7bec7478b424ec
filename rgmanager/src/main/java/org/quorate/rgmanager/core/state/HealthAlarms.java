package org.quorate.rgmanager.core.state;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.DecisionKind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.tree.TreeNode;

/**
 * The resources that are left running although their health checks fail. An alarm is a value of the whole cluster, so
 * it outlives the owner, and the next one does not try all nodes again. Any user can read it, so it quotes no answer.
 */
public final class HealthAlarms {
    private final CoreContext context;
    /** Sends a write to all managers; set once, while the core is built. */
    private Consumer<NodeAttribute> writer = _ -> { };

    HealthAlarms(CoreContext context) {
        this.context = context;
    }

    public void writeBy(Consumer<NodeAttribute> sender) {
        writer = sender;
    }

    /** Raises the alarm about a resource that runs here. */
    public void raise(ServiceName unit, String path, HealthCheck check, String failure) {
        new Decisions(context).tell(unit, DecisionKind.PART_FAILURE, "leave it running under an alarm", failure);
        write(path, Optional.of(markOf(check)));
    }

    void end(String path) {
        write(path, Optional.empty());
    }

    /** Ends the alarms of a service that an administrator stops, perhaps for its repair. */
    public void endAll(ServiceName unit) {
        raised(unit).toList().forEach(use -> end(use.path()));
    }

    /** Has the steward remove the alarms about resources that have left cluster.conf. */
    public void endRemoved() {
        if (context.agreed() && context.members().steward() == context.self()) {
            List.copyOf(context.attributes().all()).stream()
                    .flatMap(one -> AttributeNames.unhealthyResource(one.name()).stream())
                    .filter(path -> !context.configuration().hasResource(path)).forEach(this::end);
        }
    }

    /** The resources of a service or instance that have an alarm. */
    public Stream<TreeNode> raised(ServiceName unit) {
        return context.configuration().healthChecked(unit).stream()
                .filter(use -> isRaised(use.path(), use.health().orElseThrow()));
    }

    /** An alarm says nothing about a check with another target. */
    public boolean isRaised(String path, HealthCheck check) {
        return context.attribute(0, AttributeNames.unhealthy(path)).equals(Optional.of(markOf(check)));
    }

    /** It is too short to give away a credential in the target. */
    private static String markOf(HealthCheck check) {
        return Integer.toString(Math.floorMod(check.target().hashCode(), 251));
    }

    private void write(String path, Optional<String> value) {
        writer.accept(NodeAttribute.of(0, AttributeNames.unhealthy(path), false, value));
    }
}

package org.quorate.dlm.kernel;

import java.util.Collection;
import java.util.Optional;
import org.quorate.protocol.kernel.KernelStatus;
import org.quorate.protocol.kernel.KernelStatus.Role;
import org.quorate.protocol.kernel.KernelStatus.Wait;

/** The status of all lockspaces of this node, which is published whenever it changes. */
final class StatusBoard {
    private final ControllerContext context;
    /** Empty before the first event. */
    private Optional<KernelStatus> published = Optional.empty();

    StatusBoard(ControllerContext context) {
        this.context = context;
    }

    void update(Collection<LocalLockspace> lockspaces) {
        var status = new KernelStatus("", lockspaces.stream().map(this::statusOf).toList(),
                lockspaces.stream().flatMap(local -> local.disk().unknownJournals().stream()).toList());
        if (!published.equals(Optional.of(status))) {
            published = Optional.of(status);
            context.add(new KernelEffect.Publish(status));
        }
    }

    private KernelStatus.Lockspace statusOf(LocalLockspace local) {
        var wait = LockspaceWait.of(local, context);
        var role = switch (local.stage()) {
            case WAITING, HOLDING, CANDIDATE -> Role.JOINING;
            case MEMBER -> local.nodes().isEmpty() ? Role.JOINING : Role.MEMBER;
            case LEAVING, LEFT, ENDED -> Role.LEAVING;
        };
        long since = published.stream().flatMap(status -> status.lockspaces().stream())
                .filter(old -> old.name().equals(local.name())
                        && (old.waits() == Wait.NONE) == (wait.reason() == Wait.NONE))
                .mapToLong(KernelStatus.Lockspace::sinceNanos).findFirst().orElse(context.now().nanos());
        return new KernelStatus.Lockspace(local.name(), role, context.namesOf(local.nodes()), wait.reason(),
                context.namesOf(wait.awaited()), since);
    }
}

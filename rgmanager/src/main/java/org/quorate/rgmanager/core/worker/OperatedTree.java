package org.quorate.rgmanager.core.worker;

import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.TreeNode;

/** The resource tree by which this node operates one service. Its footprints say what of the service may run here. */
final class OperatedTree {
    private final ServiceName service;
    private final CoreContext context;
    /** The configuration that the service is operated by; kept after its removal so that it can be stopped. */
    private Optional<ServiceConfiguration> lastKnown = Optional.empty();
    /** Whether {@link #lastKnown} is pinned, whatever comes into use, until the service has been stopped. */
    private boolean kept;

    OperatedTree(ServiceName service, CoreContext context) {
        this.service = service;
        this.context = context;
        configuration();
    }

    /** The last configuration that knew the service, or the pinned one. */
    Optional<ServiceConfiguration> configuration() {
        if (!kept && context.configuration().has(service)) {
            lastKnown = Optional.of(context.configuration());
        }
        return lastKnown;
    }

    Optional<TreeNode> root() {
        return configuration().flatMap(by -> by.root(service));
    }

    /** Whether any resource may run here. */
    boolean mayRun() {
        return root().stream().flatMap(TreeNode::subtree).anyMatch(use -> use.footprint().mayRun());
    }

    /** Counts all resources as started, though this manager has not started them. */
    void adopt() {
        configuration().ifPresent(by -> by.root(service).ifPresent(by.resources().tree()::adopt));
    }

    /** Pins the present configuration: the one that takes effect next does not change what runs. */
    void keep() {
        root().ifPresent(TreeNode::unmark);
        pin(true);
    }

    /** Pins the configuration by which the manager before this one started what runs. */
    void keep(ServiceConfiguration by) {
        lastKnown = Optional.of(by);
        pin(true);
        adopt();
    }

    /** Hands what runs over to the configuration in use, which defines it as the pinned one does. */
    void unpin() {
        var running = root().orElseThrow();
        pin(false);
        root().orElseThrow().unmark();
        root().orElseThrow().likewise(running);
    }

    /** Operates the service by the configuration in use, whose tree has been told what runs. */
    void handOver() {
        pin(false);
    }

    private void pin(boolean is) {
        if (is || kept) {
            context.changes().touch(service);
        }
        kept = is;
    }

    /** The pinned configuration. */
    Optional<ServiceConfiguration> kept() {
        return kept ? lastKnown : Optional.empty();
    }

    /**
     * Nothing of the service is here. A removed service keeps its definition as long as its lock, or a later manager
     * could not release that.
     */
    void vacated() {
        release();
        if (context.configuration().has(service)) {
            stopped();
        }
    }

    /** Nothing of the service is here, and its next start follows the configuration in use. */
    void stopped() {
        release();
        pin(false);
        release();
    }

    private void release() {
        configuration().ifPresent(by -> by.root(service).ifPresent(by.resources().tree()::release));
    }

    /** Nothing of the service can be here: its last configuration, with all other services, is of no use. */
    void forget() {
        lastKnown = Optional.empty();
    }
}

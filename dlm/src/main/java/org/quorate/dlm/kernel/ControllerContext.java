package org.quorate.dlm.kernel;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.quorate.config.KernelLocking;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.time.Moment;

/** The state that all parts of the controller share: the epoch, its agreements, and the effects of the event. */
final class ControllerContext {
    private final NodeId self;
    private final LockManager locks;
    private Epoch epoch = Epoch.NONE;
    /** Changes together with {@link #epoch}. */
    private EpochAgreements agreements = new EpochAgreements(List.of());
    /** The moment of the present event. */
    private Moment now = Moment.START;
    /** The effects of the present event, in order; empty between events. */
    private final List<KernelEffect> effects = new ArrayList<>();

    ControllerContext(NodeId self, LockManager locks) {
        this.self = self;
        this.locks = locks;
    }

    void begin(Moment moment) {
        now = moment;
    }

    void install(Epoch next) {
        epoch = next;
        agreements = new EpochAgreements(next.groupMembers(KernelLocking.GROUP));
    }

    NodeId self() {
        return self;
    }

    LockManager locks() {
        return locks;
    }

    Epoch epoch() {
        return epoch;
    }

    EpochAgreements agreements() {
        return agreements;
    }

    Moment now() {
        return now;
    }

    /** The incarnation of this node's cmand; 0 before the first epoch. */
    long incarnation() {
        return epoch.member(self).map(Member::incarnation).orElse(0L);
    }

    /** Whether this controller is in the group of the epoch. */
    boolean takesPart() {
        return epoch.member(self).filter(member -> member.isIn(KernelLocking.GROUP)).isPresent();
    }

    /** Whether all reports have arrived, so that this controller may say more. */
    boolean isAgreed() {
        return takesPart() && agreements.isComplete();
    }

    /** Whether the node of a mount has not restarted, and its controller is in the group of the epoch. */
    boolean hasControllerOf(MountId mount) {
        return mount.isIn(epoch) && epoch.groupMembers(KernelLocking.GROUP).contains(mount.node());
    }

    /** Whether no node outside the epoch can still write. Within an epoch, this never becomes false again. */
    boolean mayChange() {
        return epoch.mayGrant() && locks.victims().isEmpty();
    }

    /** The address of a member's kernel. Over TCP, the kernel uses only one link. */
    String addressOf(NodeId node) {
        return epoch.member(node).orElseThrow().addresses().stream().findFirst().orElse("");
    }

    /** The names of members and victims; any other node gets its id. */
    List<String> namesOf(Collection<NodeId> nodes) {
        return nodes.stream().map(node -> epoch.member(node).map(member -> member.name().name())
                .or(() -> epoch.victims().stream().filter(victim -> victim.id().equals(node))
                        .map(victim -> victim.name().name()).findFirst())
                .orElse("node " + node)).toList();
    }

    void add(KernelEffect effect) {
        effects.add(effect);
    }

    void say(KernelMessage message) {
        effects.add(new KernelEffect.Say(epoch.number(), message));
    }

    List<KernelEffect> drain() {
        var drained = List.copyOf(effects);
        effects.clear();
        return drained;
    }
}

package org.quorate.fenced.core.state;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover.Kind;
import org.quorate.protocol.cman.Victim;

/**
 * This node's view of the fence domain.
 *
 * @param self    this node
 * @param policy  the configuration in force
 * @param epoch   the present one
 * @param unheard members of the domain that have said nothing in this epoch and are still waited for
 * @param silent  those that are not waited for any more, until they say something
 */
public record DomainView(NodeId self, FencePolicy policy, Epoch epoch, SortedSet<NodeId> unheard,
        SortedSet<NodeId> silent) {
    /** The group of cman whose members are the fence domain. */
    public static final String GROUP = "fence";

    /** The beginning of an epoch. */
    public DomainView(NodeId self, FencePolicy policy, Epoch epoch) {
        this(self, policy, epoch, new TreeSet<>(), new TreeSet<>());
    }

    /** Whether this node is in the fence domain. */
    public boolean inDomain() {
        return epoch.member(self).filter(member -> member.isIn(GROUP)).isPresent();
    }

    /** The member of the domain that works the victims off: the lowest that speaks. */
    public Optional<NodeId> master() {
        return epoch.members().stream().filter(member -> member.isIn(GROUP) && !silent.contains(member.id()))
                .map(Member::id).findFirst();
    }

    public boolean isMaster() {
        return master().filter(self::equals).isPresent();
    }

    /** Whether a node is in the domain, has spoken in this epoch, and has not fallen silent since. */
    public boolean hasSpoken(NodeId node) {
        return inDomain() && epoch.groupMembers(GROUP).contains(node) && !unheard.contains(node)
                && !silent.contains(node);
    }

    /** Whether claims can be made: all members have said what they are doing. */
    public boolean mayClaim() {
        return inDomain() && unheard.isEmpty();
    }

    /** Whether this node may begin to cut off a victim. A minority may only in a takeover. */
    public boolean mayFence() {
        return mayClaim() && epoch.mayFence() && isMaster();
    }

    /** Whether the others have quorum without the members of the domain that have said nothing yet. */
    public boolean isQuorateWithoutUnheard() {
        int missing = epoch.members().stream().filter(m -> unheard.contains(m.id())).mapToInt(Member::votes).sum();
        return epoch.votes() - missing >= epoch.quorum();
    }

    /** Whether the last two nodes have lost each other, so that both may be alive and about to fence. */
    public boolean isRace() {
        var kind = epoch.takeover().kind();
        return kind == Kind.RACE || kind != Kind.ORDERED && policy.twoNode() && epoch.members().size() == 1;
    }

    /** Whether the next failure may start a race, so that the members must know each other's turn. */
    public boolean mayRace() {
        return policy.twoNode() || policy.lastTwoRace() && epoch.members().size() == 2;
    }

    /** Whether this is a takeover without quorum, which fences only nodes that are off. */
    public boolean waitsForOff() {
        return epoch.takeover().kind() == Kind.WAITING;
    }

    /**
     * Whether cutting a victim's storage can help to settle it. In a takeover the victim may run the cluster, and would
     * go on without its disks. The exception is the race of a pair with watchdogs, whose loser sees that and ends.
     */
    public boolean mayCutStorage() {
        return !epoch.takeover().underWay()
                || epoch.takeover().kind() == Kind.RACE && policy.twoNode() && policy.watchdog();
    }

    /** Whether booted nodes lack just one node, which its watchdog resets once they have cut off its storage. */
    public boolean startsByCut() {
        return epoch.takeover().kind() == Kind.STARTUP && epoch.victims().size() == 1
                && policy.node(epoch.victims().getFirst().name()).flatMap(FencePolicy.Node::guard).isPresent();
    }

    /** Whether a victim is fenced already, and is listed only until the takeover's other victims are. */
    public boolean isOff(NodeId victim) {
        return epoch.takeover().off().contains(victim);
    }

    /** The victims that have yet to be fenced. */
    public List<Victim> unfenced() {
        return epoch.victims().stream().filter(victim -> !isOff(victim.id())).toList();
    }

    /** The name that a node has in this epoch, else by the configuration, else its number. */
    public NodeName nameOf(NodeId id) {
        return nameNow(id).or(() -> policy.nameOf(id)).orElseGet(() -> new NodeName("node " + id));
    }

    private Optional<NodeName> nameNow(NodeId id) {
        return epoch.member(id).map(Member::name)
                .or(() -> epoch.victims().stream().filter(v -> v.id().equals(id)).map(Victim::name).findFirst());
    }

    /**
     * The victim that somebody means: by its name, whatever the case and with its domain or without, or by the number
     * that it is shown by when cluster.conf has forgotten it. A number that is another node's by now names nobody.
     */
    public Optional<Victim> victim(NodeName wanted) {
        var name = wanted.name().strip();
        return only(v -> v.name().name().equals(name))
                .or(() -> only(v -> v.name().name().equalsIgnoreCase(name)))
                .or(() -> only(v -> isInDomain(v.name().name(), name) || isInDomain(name, v.name().name())))
                .or(() -> only(v -> FencePolicy.numberIn(wanted).orElse(-1) == v.id().number()
                        && policy.nameOf(v.id()).filter(now -> !now.equals(v.name())).isEmpty()));
    }

    private Optional<Victim> only(Predicate<Victim> meant) {
        var found = epoch.victims().stream().filter(meant).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /** An address has no domain: two nodes of one network must not be taken for each other. */
    private static boolean isInDomain(String full, String name) {
        boolean address = full.matches("[0-9.]+") || full.contains(":");
        return !address && !name.isEmpty()
                && full.toLowerCase(Locale.ROOT).startsWith(name.toLowerCase(Locale.ROOT) + ".");
    }

    /** The number by which the cluster knows a node; that of cluster.conf only where nobody else has it now. */
    public Optional<NodeId> node(NodeName name) {
        return victim(name).map(Victim::id)
                .or(() -> epoch.members().stream().filter(m -> m.name().name().equalsIgnoreCase(name.name()))
                        .map(Member::id).findFirst())
                .or(() -> policy.node(name).filter(n -> nameNow(n.id()).isEmpty()).map(FencePolicy.Node::id));
    }

    /** The same without a victim whose failures are settled up to this epoch. */
    public DomainView settled(NodeId node, long through) {
        List<Victim> left = epoch.victims().stream()
                .filter(v -> !v.id().equals(node) || v.failedAt() > through).toList();
        return new DomainView(self, policy, epoch.withVictims(left), unheard, silent);
    }

    /** The same with another configuration. */
    public DomainView with(FencePolicy read) {
        return new DomainView(self, read.after(policy), epoch, unheard, silent);
    }
}

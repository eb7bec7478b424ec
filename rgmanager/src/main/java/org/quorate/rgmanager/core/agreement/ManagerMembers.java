package org.quorate.rgmanager.core.agreement;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.Victim;

/** The managers and victims of the current epoch, with the changes reported since. */
public final class ManagerMembers {
    /** The group of all managers. */
    public static final String GROUP = Keepers.OWNER;
    /** The group of all fence daemons. */
    private static final String FENCE_GROUP = "fence";

    private final NodeId self;
    /** Victims of {@link #epoch} that were fenced since it began; cleared with each epoch. */
    private final SortedSet<Integer> settled = new TreeSet<>();
    /** Managers that announced their shutdown; dropped with the first epoch that lacks that joining. */
    private final SortedSet<Integer> exiting = new TreeSet<>();
    /** The members whose manager has gone without saying so, and is not back. */
    private final SortedSet<Integer> lost = new TreeSet<>();
    /** Members that get no services; the same for all members that agree. */
    private final SortedSet<Integer> maintained = new TreeSet<>();
    /** The nodes that cluster.conf drains softly, or did so last and are still in {@link #maintained}. */
    private final SortedSet<Integer> soft = new TreeSet<>();
    /** Whether this node is in {@link #maintained}, or about to be, because it is to be fenced. */
    private boolean evacuating;
    /** Victims of the epoch before. cmand reports a fencing after the first epoch that lacks its victim. */
    private List<Integer> formerVictims = List.of();
    /** The current epoch as cmand installed it; NONE before the first. */
    private Epoch epoch = Epoch.NONE;
    /** The managers of {@link #epoch}, with the number of their joining; immutable. */
    private SortedMap<Integer, Long> managers = Collections.emptySortedMap();
    /** As {@link #steward()}, which is asked for each service; follows {@link #managers} and who is left out. */
    private int steward;

    /** Before any epoch. */
    public ManagerMembers(int self) {
        this.self = new NodeId(self);
    }

    /** A new epoch is in force. */
    public void install(Epoch installed) {
        formerVictims = victims();
        epoch = installed;
        var joined = new TreeMap<Integer, Long>();
        epoch.members().stream().filter(m -> m.isIn(GROUP))
                .forEach(m -> joined.put(m.id().number(), m.groups().get(GROUP)));
        online().stream().filter(node -> !joined.containsKey(node)).forEach(lost::add);
        lost.removeIf(node -> joined.containsKey(node) || !isMember(node));
        exiting.removeIf(node -> !joined.containsKey(node) || !joined.get(node).equals(managers.get(node)));
        managers = Collections.unmodifiableSortedMap(joined);
        settled.clear();
        chooseSteward();
    }

    /** A victim is none any more. */
    public void settled(int node, long through) {
        if (epoch.victims().stream().anyMatch(v -> v.id().number() == node && v.failedAt() <= through)) {
            settled.add(node);
        }
    }

    /** A member's manager ends. */
    public void exits(int node) {
        exiting.add(node);
        chooseSteward();
    }

    /** These members are in maintenance, and no others. */
    public void maintain(Collection<Integer> nodes) {
        maintained.clear();
        maintained.addAll(nodes);
    }

    /** A member is in maintenance from now on, or no more. */
    public void maintain(int node, boolean on, boolean softly) {
        if (softly) {
            soft.add(node);
        }
        if (on) {
            maintained.add(node);
        } else {
            maintained.remove(node);
        }
    }

    /** Whether a member gets no services. */
    public boolean isMaintained(int node) {
        return maintained.contains(node);
    }

    /** cluster.conf drains these nodes now, and those of them softly. */
    public void drains(Collection<Integer> all, Collection<Integer> softly) {
        soft.removeIf(node -> all.contains(node) || !maintained.contains(node));
        soft.addAll(softly);
    }

    /** Whether the drain of a member was soft when cluster.conf last had it. */
    public boolean wasSoftlyDrained(int node) {
        return soft.contains(node);
    }

    public void evacuating(boolean is) {
        evacuating = is;
    }

    public boolean isEvacuating() {
        return evacuating;
    }

    /** Which start of a node is a member; 0 for none. */
    public long startOf(int node) {
        return node > 0 ? epoch.member(new NodeId(node)).map(Member::incarnation).orElse(0L) : 0;
    }

    /** Number of the present epoch. */
    public long epoch() {
        return epoch.number();
    }

    /** The epoch as cmand has told it. */
    public Epoch installed() {
        return epoch;
    }

    /** Whether any epoch has been told of yet. */
    public boolean isKnown() {
        return epoch.number() > 0;
    }

    /** Whether the cluster may act. */
    public boolean quorate() {
        return epoch.quorate();
    }

    /** Whether the members have yet to switch off all other nodes. */
    public boolean isTakingOver() {
        return epoch.takeover().underWay();
    }

    /** Whether the other members have enough votes to act without this one. */
    public boolean isQuorateWithoutSelf() {
        return epoch.votes() - epoch.member(self).map(Member::votes).orElse(0) >= epoch.quorum();
    }

    /** Whether this node's fence daemon has joined the others. */
    public boolean inFenceDomain() {
        return epoch.member(self).map(m -> m.isIn(FENCE_GROUP)).orElse(false);
    }

    /** Whether this manager takes part. */
    public boolean takesPart() {
        return takesPart(self.number());
    }

    private boolean takesPart(int node) {
        return epoch.member(new NodeId(node)).map(m -> m.isIn(GROUP)).orElse(false);
    }

    /** The number of this manager's joining, 0 if it does not take part. */
    public long joining() {
        return managers().getOrDefault(self.number(), 0L);
    }

    /** Node ids of all members whose managers take part, with the number of their joining. */
    public SortedMap<Integer, Long> managers() {
        return managers;
    }

    /** The members that may get services: those whose managers take part and are not ending. */
    public List<Integer> online() {
        return managers().keySet().stream().filter(m -> !exiting.contains(m)).toList();
    }

    /** The manager that runs plans; 0 for none. It is the one that joined first, so that a join ends no plan. */
    public int coordinator() {
        return online().stream().min(Comparator.comparing(managers::get)).orElse(0);
    }

    /** The manager that does what falls to no other: the first that joined and is not ending; 0 for none. */
    public int steward() {
        return steward;
    }

    private void chooseSteward() {
        steward = managers.keySet().stream().filter(node -> !exiting.contains(node))
                .min(Comparator.comparing(managers::get)).orElse(0);
    }

    /** The members whose manager has crashed or was killed, and is about to be restarted. */
    public List<Integer> lost() {
        return List.copyOf(lost);
    }

    /** Whether a node is a member, its manager or not. */
    public boolean isMember(int node) {
        return node > 0 && epoch.has(new NodeId(node));
    }

    /** Whether a node may still run something, though it is no member. */
    public boolean isVictim(int node) {
        return epoch.victims().stream().map(Victim::id).anyMatch(v -> v.number() == node) && !settled.contains(node);
    }

    /** Whether news of this node's settlement means that it was fenced, and not that it has returned. */
    public boolean awaitsFencing(int node) {
        return isVictim(node) || formerVictims.contains(node) && !isMember(node);
    }

    /** Whether a node is no member and ran nothing already when the epoch began; the same for all members. */
    public boolean wasOff(int node) {
        return !isMember(node) && epoch.victims().stream().noneMatch(v -> v.id().number() == node);
    }

    /** Victims of this epoch that are none any more. */
    public SortedSet<Integer> settled() {
        return new TreeSet<>(settled);
    }

    /** Nodes that may still run something, though they are no members. */
    public List<Integer> victims() {
        return epoch.victims().stream().map(v -> v.id().number()).filter(v -> !settled.contains(v)).toList();
    }

    /** Whether any node is a victim. */
    public boolean anyVictim() {
        return epoch.victims().stream().anyMatch(v -> !settled.contains(v.id().number()));
    }
}

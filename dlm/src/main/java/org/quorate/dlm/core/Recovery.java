package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.api.dlm.LockResource;
import org.quorate.dlm.core.message.BaseEpoch;
import org.quorate.dlm.core.message.HeldLock;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.Region;
import org.quorate.dlm.core.message.Rendezvous;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.LockEffect;
import org.quorate.dlm.core.state.Lockspaces;
import org.quorate.dlm.core.state.Outbox;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;

/**
 * The exchange between dlmds that precedes the first grant of an epoch: first of which epoch their knowledge
 * is, then what they know and hold, then that they have heard it all.
 *
 * <p>Nobody acts on what it was told before everybody has said that it was told everything. So if any dlmd acts in an
 * epoch, all of them can: one that had no time to do so before the next epoch catches up first.
 */
final class Recovery {
    /** How far the present epoch has come; others know these by their places. */
    enum Phase { OUT, HERE, REPORTS, READY, OPEN }

    private final Outbox outbox;
    private final UnfencedNodes victims;
    private final Directory directory;
    private final Masters masters;
    private final LocalLocks localLocks;
    private final Lockspaces lockspaces;
    /** Most items in one message of a report. */
    private final int part;

    /** Only advances within an epoch; OUT exactly while this dlmd is not in {@link #roster}. */
    private Phase phase = Phase.OUT;
    /** The current epoch as cmand installed it. */
    private Epoch epoch = Epoch.NONE;
    /** The dlmds of {@link #epoch}. */
    private EpochMembers roster = EpochMembers.NONE;
    /** Whether another partition may have acted since the last recovery: what is frozen then awaits all victims. */
    private boolean more;
    /** Whether an epoch forbade granting since the last recovery that allowed it; implies {@link #more}. */
    private boolean wasBarred;
    /** The Here messages of this epoch; only from members of {@link #roster}. */
    private final SortedMap<NodeId, PeerMessage.Here> here = new TreeMap<>();
    /** Each member's report so far; empty in OUT and OPEN. Never cleared in place: {@link #prepared} shares it. */
    private SortedMap<NodeId, Told> told = new TreeMap<>();
    /** Members that have all reports; only members of {@link #roster}. */
    private final SortedSet<NodeId> ready = new TreeSet<>();

    /** The roster of the last recovery applied here; NONE before the first and after a reset. */
    private EpochMembers opened = EpochMembers.NONE;
    /** Rosters between {@link #opened} and the current one, oldest first; another dlmd may have acted on any. */
    private final List<EpochMembers> since = new ArrayList<>();
    /** Victims that the last recovery allowed for, with the epoch of their failure; all are still unfenced. */
    private SortedMap<NodeId, Long> accounted = new TreeMap<>();
    /** Complete reports not applied yet; kept into the next epoch, in case another dlmd applied them. */
    private Optional<Prepared> prepared = Optional.empty();
    /** The lockspaces in use on this node. */
    private List<String> spaces = List.of();
    /** The lockspaces that each node last reported; may include former members. */
    private final SortedMap<NodeId, List<String>> spacesOf = new TreeMap<>();

    /** All that one member has told. */
    private static final class Told {
        /** The parts of its report, in the order sent. */
        final List<PeerMessage.Report> parts = new ArrayList<>();
        /** Whether the last part has arrived; never reset. */
        boolean complete;
    }

    /** What can be acted on as soon as it is known that everybody can. */
    private record Prepared(EpochMembers roster, boolean more, SortedMap<NodeId, Long> failures,
            SortedMap<NodeId, Told> told) {}

    Recovery(Outbox outbox, UnfencedNodes victims, Directory directory, Masters masters, LocalLocks localLocks,
            Lockspaces lockspaces, int part) {
        this.outbox = outbox;
        this.victims = victims;
        this.directory = directory;
        this.masters = masters;
        this.localLocks = localLocks;
        this.lockspaces = lockspaces;
        this.part = part;
    }

    boolean isOpen() {
        return phase == Phase.OPEN;
    }

    /** Whether nothing waits for recovery, quorum or fencing. */
    boolean isSettled() {
        return isOpen() && isQuorate() && victims.isEmpty();
    }

    /** Whether a node has sent its first message of this epoch. */
    boolean hasHeard(NodeId node) {
        return here.containsKey(node);
    }

    boolean isQuorate() {
        return epoch.quorate();
    }

    EpochMembers roster() {
        return roster;
    }

    long epoch() {
        return epoch.number();
    }

    /** The epoch as cmand tells it. */
    Epoch installed() {
        return epoch;
    }

    Phase phase() {
        return phase;
    }

    /** Without whom the epoch does not get past its present phase, and how much has come from each. */
    SortedMap<NodeId, Integer> awaited() {
        var awaited = new TreeMap<NodeId, Integer>();
        told.forEach((node, all) -> {
            boolean missing = switch (phase) {
                case OUT, OPEN -> false;
                case HERE -> !here.containsKey(node);
                case REPORTS -> !all.complete;
                case READY -> !ready.contains(node);
            };
            if (missing) {
                awaited.put(node, all.parts.size());
            }
        });
        return awaited;
    }

    /** Victims that something here waits for. */
    List<NodeId> waitsFor() {
        return victims.isEmpty() || masters.frozen() + directory.frozen() == 0 ? List.of() : List.copyOf(victims.all());
    }

    /** Nodes that have a lockspace open. */
    List<NodeId> membersOf(String lockspace) {
        return spacesOf.entrySet().stream()
                .filter(node -> roster.has(node.getKey()) && node.getValue().contains(lockspace))
                .map(Map.Entry::getKey).toList();
    }

    List<String> spacesHere() {
        return spaces;
    }

    /** The lockspaces open here changed. */
    void spacesChanged(List<String> now) {
        spaces = now;
        // Also during recovery, once our report is out; receivers keep the message until they are open.
        if (phase.compareTo(Phase.REPORTS) >= 0) {
            roster.members().keySet().forEach(node -> outbox.send(node, new PeerMessage.Spaces(now)));
        }
    }

    void spaces(NodeId from, List<String> open) {
        spacesOf.put(from, open);
    }

    /** Everything stops; what was not acted on is not lost, in case somebody did act on it. */
    void install(Epoch installed) {
        epoch = installed;
        if (!roster.members().isEmpty() && !roster.equals(opened)) {
            since.add(roster);
        }
        roster = EpochMembers.of(installed);
        victims.install(installed);
        accounted.entrySet().removeIf(known -> !known.getValue().equals(victims.failures().get(known.getKey())));
        // Without quorum, or with a newcomer who may have helped another partition to its quorum, others may have
        // gone on where we did not.
        more |= !installed.mayGrant() || !installed.joined().isEmpty();
        wasBarred |= !installed.mayGrant();
        here.clear();
        told = new TreeMap<>();
        ready.clear();
        outbox.enter(installed.number());
        localLocks.interrupt();
        masters.pause();
        directory.forgetAskers();
        directory.choose(installed.mayGrant());
        if (!roster.has(outbox.self())) {
            phase = Phase.OUT;
            return;
        }
        phase = Phase.HERE;
        roster.members().keySet().forEach(node -> {
            told.put(node, new Told());
            outbox.send(node, new PeerMessage.Here(opened.basis(),
                    prepared.map(one -> one.roster().basis()).orElse(BaseEpoch.NONE), localLocks.holdsAny()));
        });
    }

    void heard(NodeId from, PeerMessage.Here said) {
        assert roster.has(from) : "node " + from + " is counted but is no member";
        here.put(from, said);
        advance();
    }

    void heard(NodeId from, PeerMessage.Report said) {
        var all = told.get(from);
        all.parts.add(said);
        if (said.last()) {
            all.complete = true;
            advance();
        }
    }

    void heardReady(NodeId from) {
        assert roster.has(from) : "node " + from + " is counted but is no member";
        ready.add(from);
        advance();
    }

    /** Goes as far as it can. No dlmd grants before this one is ready, so that waits until cmand expects locks. */
    void advance() {
        if (phase == Phase.HERE && here.size() == roster.members().size()) {
            phase = Phase.REPORTS;
            agreeAndReport();
        }
        if (phase == Phase.REPORTS && told.values().stream().allMatch(all -> all.complete)
                && !(epoch.mayGrant() && lockspaces.awaitsCmand())) {
            phase = Phase.READY;
            prepared = Optional.of(new Prepared(roster, more, victims.failures(), told));
            roster.members().keySet().forEach(node -> outbox.send(node, new PeerMessage.Ready()));
        }
        if (phase == Phase.READY && ready.size() == roster.members().size()) {
            act(prepared.orElseThrow());
            phase = Phase.OPEN;
            // While we cannot act, others perhaps can.
            more = !epoch.mayGrant();
            wasBarred = more;
            told = new TreeMap<>();
            masters.resume(epoch.mayGrant());
            localLocks.open();
            outbox.add(new LockEffect.Opened(epoch.number(), List.copyOf(roster.members().keySet()),
                    epoch.mayGrant(), localLocks.all().size(), masters.names().size(),
                    masters.frozen() + directory.frozen(), List.copyOf(victims.all())));
        }
    }

    private void agreeAndReport() {
        var common = Lineage.of(here.values());
        var anew = new TreeSet<NodeId>();
        here.forEach((node, said) -> {
            if (common.beginsAnew(said)) {
                anew.add(node);
            }
        });
        roster = roster.anew(anew);
        if (common.excludes(here.get(outbox.self()))) {
            reset();
        } else if (!opened.basis().equals(common.basis())
                && prepared.filter(one -> one.roster().basis().equals(common.basis())).isPresent()) {
            act(prepared.get());
        }
        prepared = Optional.empty();
        var regions = regions(common);
        var locks = localLocks.report(opened, roster);
        var lost = byDirectory(directory.lostSince(opened, roster, more), PeerMessage.Lost::resource);
        var mastered = byDirectory(masters.names(), name -> name);
        for (var node : roster.members().keySet()) {
            report(node, mastered.getOrDefault(node, List.of()), lost.getOrDefault(node, List.of()),
                    locks.getOrDefault(node, List.of()), regions);
        }
    }

    private void reset() {
        masters.reset();
        localLocks.forgetMasters();
        directory.rebuild(new LinkedHashMap<>(), List.of(), List.of());
        opened = EpochMembers.NONE;
        since.clear();
        accounted.clear();
    }

    private <T> Map<NodeId, List<T>> byDirectory(Collection<T> items, Function<T, LockResource> name) {
        var sorted = new TreeMap<NodeId, List<T>>();
        var nodes = List.copyOf(roster.members().keySet());
        for (var item : items) {
            sorted.computeIfAbsent(Rendezvous.directoryOf(name.apply(item), nodes), _ -> new ArrayList<>()).add(item);
        }
        return sorted;
    }

    private List<Region> regions(Lineage common) {
        if (victims.isEmpty()) {
            return List.of();
        }
        // Without quorum, some victims are not known yet, and what waited for the others may have been forgotten.
        boolean outdated = wasBarred && !opened.equals(EpochMembers.NONE);
        if (common.isMixed() || common.basis().equals(BaseEpoch.NONE) || outdated) {
            return List.of(Region.everything(victims.all()));
        }
        var regions = new ArrayList<Region>();
        if (!opened.equals(EpochMembers.NONE)) {
            regions.addAll(directory.regionsCarried(more));
            var listed = new TreeSet<>(accounted.keySet());
            var rosters = new ArrayList<EpochMembers>();
            rosters.add(opened);
            rosters.addAll(since);
            for (var one : rosters) {
                listed.addAll(one.members().keySet());
                var gone = roster.goneSince(one);
                if (!gone.isEmpty()) {
                    regions.add(new Region(one.nodes(), gone, victims.all()));
                }
            }
            if (!listed.containsAll(victims.all())) {
                // Nobody here knows what it may have mastered.
                regions.add(Region.everything(victims.all()));
            }
        }
        return regions.stream().distinct().toList();
    }

    private void report(NodeId to, List<LockResource> mastered, List<PeerMessage.Lost> lost, List<HeldLock> locks,
            List<Region> regions) {
        int longest = Math.max(mastered.size(), Math.max(lost.size(), locks.size()));
        for (int from = 0; from < longest; from += part) {
            outbox.send(to, new PeerMessage.Report(part(mastered, from), part(lost, from), part(locks, from),
                    List.of(), List.of(), false));
        }
        outbox.send(to, new PeerMessage.Report(List.of(), List.of(), List.of(), regions, spaces, true));
    }

    private <T> List<T> part(List<T> items, int from) {
        return items.subList(Math.min(from, items.size()), Math.min(from + part, items.size()));
    }

    /** Makes what everybody told this node's knowledge. */
    private void act(Prepared on) {
        var held = new TreeMap<NodeId, List<HeldLock>>();
        var mastered = LinkedHashMap.<LockResource, NodeId>newLinkedHashMap(on.told().values().stream()
                .flatMap(all -> all.parts.stream()).mapToInt(report -> report.masters().size()).sum());
        var lost = new ArrayList<PeerMessage.Lost>();
        var regions = new ArrayList<Region>();
        on.told().forEach((node, all) -> {
            for (var part : all.parts) {
                held.computeIfAbsent(node, _ -> new ArrayList<>()).addAll(part.locks());
                part.masters().forEach(name -> {
                    var other = mastered.put(name, node);
                    assert other == null : name + " is mastered by nodes " + other + " and " + node;
                });
                lost.addAll(part.lost());
                regions.addAll(part.regions());
                if (part.last()) {
                    spacesOf.put(node, part.spaces());
                }
            }
        });
        var unsettled = new TreeSet<NodeId>(on.failures().keySet());
        masters.rebuild(opened, on.roster(), held, mastered::containsKey, on.more(), unsettled);
        held.values().forEach(locks -> locks.stream().map(HeldLock::resource).filter(name ->
                outbox.self().equals(Rendezvous.directoryOf(name, on.roster().members().keySet()))
                        && masters.has(name)).forEach(name -> mastered.put(name, outbox.self())));
        directory.rebuild(mastered, lost, regions.stream().distinct().toList());
        localLocks.repoint(opened, on.roster());
        opened = on.roster();
        since.removeIf(one -> one.epoch() <= opened.epoch());
        accounted = new TreeMap<>(on.failures());
        accounted.keySet().removeIf(node -> !victims.has(node));
        prepared = Optional.empty();
    }

    /** A victim is none any more. */
    void settle(NodeId node, long through) {
        if (!victims.settle(node, through)) {
            return;
        }
        accounted.remove(node);
        outbox.add(masters.free(node));
        directory.retry(outbox::send);
    }
}

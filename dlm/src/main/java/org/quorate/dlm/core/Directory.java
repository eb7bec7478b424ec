package org.quorate.dlm.core;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiConsumer;
import org.quorate.api.dlm.LockResource;
import org.quorate.dlm.core.message.PeerMessage;
import org.quorate.dlm.core.message.Region;
import org.quorate.dlm.core.state.EpochMembers;
import org.quorate.dlm.core.state.UnfencedNodes;
import org.quorate.protocol.cman.NodeId;

/** This node's part of the directory: who masters the resources whose names fall to it. */
final class Directory {
    private final UnfencedNodes victims;
    /** The master of each resource whose directory entry is here. */
    private Map<LockResource, NodeId> masters = new LinkedHashMap<>();
    /** Resources whose master was lost, with the victims to fence first; none is in {@link #masters}. */
    private final Map<LockResource, SortedSet<NodeId>> lost = new LinkedHashMap<>();
    /** Nodes whose look-up waits for quorum or fencing; cleared with each epoch. */
    private final Map<LockResource, List<NodeId>> deferred = new LinkedHashMap<>();
    /** Names whose directory node was lost; they get no new master until its victims are fenced. */
    private List<Region> regions = List.of();
    /** Whether new masters may be assigned; true exactly in an epoch that allows granting. */
    private boolean choosing;

    Directory(UnfencedNodes victims) {
        this.victims = victims;
    }

    /**
     * The resource's master, which is the asker if there was none; nothing while a victim may be it. The asker is
     * remembered then and answered by {@link #retry}.
     */
    Optional<NodeId> lookUp(LockResource resource, NodeId asker) {
        var master = assign(resource, asker) ? asker : masters.get(resource);
        if (master == null) {
            deferred.computeIfAbsent(resource, _ -> new ArrayList<>()).add(asker);
        }
        return Optional.ofNullable(master);
    }

    /** Makes a node the master; false if the resource has one, or may have one elsewhere. */
    boolean assign(LockResource resource, NodeId master) {
        if (masters.containsKey(resource) || !choosing || isFrozen(resource)) {
            return false;
        }
        masters.put(resource, master);
        lost.remove(resource);
        return true;
    }

    /**
     * Whether resources get new masters. Without quorum they do not: another partition may have given the resource a
     * master meanwhile, and later nobody could tell which of the two it was.
     */
    void choose(boolean mayGrant) {
        choosing = mayGrant;
    }

    private boolean isFrozen(LockResource resource) {
        var until = lost.get(resource);
        if (until != null && !victims.among(until).isEmpty()) {
            return true;
        }
        for (var region : regions) {
            if (!victims.among(region.until()).isEmpty() && region.covers(resource)) {
                return true;
            }
        }
        return false;
    }

    /** A master does not want to be it any more. */
    void remove(LockResource resource, NodeId master) {
        masters.remove(resource, master);
    }

    /** Answers those whose question waited for a victim that is none any more. */
    void retry(BiConsumer<NodeId, PeerMessage.Master> answer) {
        var waiting = new LinkedHashMap<>(deferred);
        deferred.clear();
        waiting.forEach((resource, askers) -> askers.forEach(asker ->
                lookUp(resource, asker).ifPresent(master ->
                        answer.accept(asker, new PeerMessage.Master(resource, master)))));
    }

    /** The askers ask again in the new epoch. */
    void forgetAskers() {
        deferred.clear();
    }

    /** What must be told to the directory of a new epoch about resources whose master is not in it any more. */
    List<PeerMessage.Lost> lostSince(EpochMembers before, EpochMembers now, boolean more) {
        var told = new ArrayList<PeerMessage.Lost>();
        lost.forEach((resource, until) -> {
            var still = victims.carried(until, more);
            if (!still.isEmpty()) {
                told.add(new PeerMessage.Lost(resource, still));
            }
        });
        if (!victims.isEmpty()) {
            var stayed = now.stayedSince(before);
            var all = victims.all();
            masters.forEach((resource, master) -> {
                if (!stayed.contains(master)) {
                    // Any victim may have a lock that the lost master alone knew of.
                    told.add(new PeerMessage.Lost(resource, all));
                }
            });
        }
        return told;
    }

    /** The regions of the present epoch as the next one has to take them over. */
    List<Region> regionsCarried(boolean more) {
        var carried = new ArrayList<Region>();
        for (var region : regions) {
            var until = victims.carried(region.until(), more);
            if (!until.isEmpty()) {
                carried.add(region.until(until));
            }
        }
        return carried;
    }

    /** Begins anew with what everybody has told. Takes over the map, which may be large. */
    void rebuild(Map<LockResource, NodeId> knownMasters, List<PeerMessage.Lost> knownLost, List<Region> known) {
        masters = knownMasters;
        lost.clear();
        for (var one : knownLost) {
            // A living master is proof that nobody else was it.
            if (!masters.containsKey(one.resource())) {
                lost.merge(one.resource(), one.until(), Directory::union);
            }
        }
        regions = List.copyOf(known);
        deferred.clear();
    }

    private static SortedSet<NodeId> union(SortedSet<NodeId> one, SortedSet<NodeId> other) {
        var both = new java.util.TreeSet<>(one);
        both.addAll(other);
        return both;
    }

    /** Resources and regions that wait for victims. */
    int frozen() {
        if (victims.isEmpty()) {
            return 0;
        }
        return (int) lost.values().stream().filter(until -> !victims.among(until).isEmpty()).count()
                + (int) regions.stream().filter(region -> !victims.among(region.until()).isEmpty()).count();
    }
}

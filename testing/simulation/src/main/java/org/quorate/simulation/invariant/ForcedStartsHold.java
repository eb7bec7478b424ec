package org.quorate.simulation.invariant;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.simulation.world.WorldEvent;

/**
 * A confirmed commit is lost only if an administrator has given it up. After a forced start the commits form a tree,
 * and nodes that cannot know of each other may go on with different branches. But no disk that has such a commit is
 * overwritten by another branch, and nodes that start together promote no branch that lacks one of theirs.
 *
 * <p>A force gives up the commits until then, but not those that follow a force of which no present node knows.
 */
public final class ForcedStartsHold implements Invariant {
    /** Each commit that a primary has begun, by its count. */
    private final Map<Long, Commit> commits = new HashMap<>(Map.of(0L, new Commit(0, Set.of())));
    private final Set<Long> confirmed = new TreeSet<>();
    private final List<Force> forces = new ArrayList<>();
    /** The commit that each node's next one follows. */
    private final Map<NodeId, Long> heads = new HashMap<>();
    private final Map<NodeId, Long> disks = new HashMap<>();
    /** The forces that the next commit of each node follows, if it was forced and has had power since. */
    private final Map<NodeId, Set<Integer>> pending = new HashMap<>();
    /** The members that each node has had in all its quorate epochs; none once a commit was confirmed since. */
    private final Map<NodeId, List<NodeId>> startedWith = new HashMap<>();

    private record Commit(long parent, Set<Integer> forces) {}

    /** The branches that follow the chosen commit may lack the abandoned ones. */
    private record Force(long chosen, List<Long> abandoned) {}

    @Override
    public Optional<String> judge(WorldEvent happening) {
        switch (happening) {
            case WorldEvent.CountBegun(var node, long count) -> begin(node, count);
            case WorldEvent.CountConfirmed(_, long count) -> {
                confirmed.add(count);
                startedWith.replaceAll((_, _) -> List.of());
            }
            case WorldEvent.Forced(var node, var present) -> force(node, present);
            case WorldEvent.EpochInstalled(var node, var epoch) when epoch.quorate() -> install(node, epoch);
            case WorldEvent.CmandEnded(var node) -> {
                startedWith.remove(node);
                pending.remove(node);
            }
            case WorldEvent.CountStored(var node, long count) -> {
                var lost = lostBy(node, count);
                disks.put(node, count);
                return lost.map(commit -> "lost commit: the disk of node " + node + " has commit " + commit
                        + ", and is overwritten by the branch of commit " + count);
            }
            case WorldEvent.CountRead(var node, long count) -> {
                heads.put(node, count);
                return startedWith.getOrDefault(node, List.of()).stream().flatMap(member -> lostBy(member, count)
                        .map(commit -> "lost commit: node " + node + " is promoted with the branch of commit " + count
                                + ", but node " + member + " has commit " + commit).stream()).findFirst();
            }
            case WorldEvent _ -> { }
        }
        return Optional.empty();
    }

    private void begin(NodeId node, long count) {
        long parent = heads.getOrDefault(node, 0L);
        commits.put(count, new Commit(parent, union(Stream.of(commits.get(parent).forces(),
                pending.getOrDefault(node, Set.of())))));
        heads.put(node, count);
        pending.remove(node);
    }

    private void install(NodeId node, Epoch epoch) {
        var members = epoch.members().stream().map(Member::id).toList();
        startedWith.merge(node, members, (before, _) -> before.stream().filter(members::contains).toList());
    }

    private void force(NodeId node, List<NodeId> present) {
        var known = union(present.stream().map(one -> commits.get(onDisk(one)).forces()));
        long chosen = lastConfirmedOn(node);
        var kept = ancestry(chosen).boxed().collect(Collectors.toSet());
        forces.add(new Force(chosen, confirmed.stream()
                .filter(count -> !kept.contains(count) && known.containsAll(commits.get(count).forces())).toList()));
        pending.put(node, union(Stream.of(known, Set.of(forces.size()))));
    }

    /** The last confirmed commit on a node's disk, if the branch of another commit lacks it and it is still wanted. */
    private Optional<Long> lostBy(NodeId node, long count) {
        return Optional.of(lastConfirmedOn(node)).filter(last -> !follows(count, last) && forces.stream()
                .noneMatch(force -> force.abandoned().contains(last) && follows(count, force.chosen())));
    }

    private long lastConfirmedOn(NodeId node) {
        return ancestry(onDisk(node)).filter(confirmed::contains).findFirst().orElse(0);
    }

    private boolean follows(long count, long earlier) {
        return earlier == 0 || ancestry(count).anyMatch(one -> one == earlier);
    }

    private long onDisk(NodeId node) {
        return disks.getOrDefault(node, 0L);
    }

    private LongStream ancestry(long count) {
        return LongStream.iterate(count, one -> one != 0, one -> commits.get(one).parent());
    }

    private static Set<Integer> union(Stream<Set<Integer>> sets) {
        return sets.flatMap(Collection::stream).collect(Collectors.toCollection(TreeSet::new));
    }
}

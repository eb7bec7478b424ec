package org.quorate.simulation;

import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.simulation.invariant.CutOffByMore;
import org.quorate.simulation.invariant.MemberOrVictim;
import org.quorate.simulation.invariant.OneQuorum;
import org.quorate.simulation.world.WorldEvent;

/**
 * The violations that today's quorum rules are known to cause: with a quorum disk, or after an override, two successive
 * quorums need not share a node, so the second may know nothing of the first. They are defects and no exceptions
 * (docs/architecture.md, "Known limits"; {@link OverlookedNodeTest} shows both). Random runs count them and go on, so
 * that two owners, two lock holders and every other violation still fail. Delete this class with those rules.
 */
final class KnownQuorumDefects {
    private static final Set<Class<?>> RULES = Set.of(MemberOrVictim.class, OneQuorum.class, CutOffByMore.class);

    /** The first known violation of each run, by the arguments that replay it. */
    private final SortedMap<String, String> found = Collections.synchronizedSortedMap(new TreeMap<>());

    /** Lets this run record its known violations here instead of failing by them. */
    Simulation recordedIn(Simulation simulation) {
        boolean disk = simulation.config().hasQuorumDisk();
        var overridden = new AtomicBoolean();
        return simulation.with(site -> site.world().watch(event -> {
            if (event instanceof WorldEvent.QuorumOverruled) {
                overridden.set(true);
            }
        })).goingOnAfter(violation -> {
            boolean known = (disk || overridden.get()) && RULES.contains(violation.rule().getClass());
            if (known) {
                found.putIfAbsent(simulation.replay(), violation.what());
            }
            return known;
        });
    }

    /** The count and a line for each run; empty if there were none. */
    String report(long runs) {
        if (found.isEmpty()) {
            return "";
        }
        var text = new StringBuilder("Known quorum defects in " + found.size() + " of " + runs + " runs:\n");
        found.forEach((replay, what) -> text.append("  ./quorate replay " + replay + ": " + what + "\n"));
        return text.toString();
    }
}

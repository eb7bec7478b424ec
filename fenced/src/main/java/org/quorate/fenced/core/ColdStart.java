package org.quorate.fenced.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.NodeName;
import org.quorate.api.cman.Takeover.Kind;
import org.quorate.api.cman.Victim;
import org.quorate.config.fence.FenceConfig;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.ReportCutOff;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.ReportUnheard;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.time.Moment;

/**
 * The start of a cluster by a majority that has just booted. An absent node that has power may boot slowly, hang, or
 * run the services after an override, and the members cannot tell which. So they wait for it. If they fence it in the
 * end, cmand is told that it may have newer data.
 */
final class ColdStart {
    /** The wait for a watchdog follows the removal of a key, which therefore comes so much before the deadline. */
    private static final Duration KEY_EARLIER = Duration.ofSeconds(30);

    /** The victims of this start whose devices were to be asked, with the last answer. "On" is never replaced. */
    private final SortedMap<NodeName, Power> answers = new TreeMap<>();
    /** Those of {@link #answers} of which an administrator has said that they are off. */
    private final SortedSet<NodeName> vouchedFor = new TreeSet<>();
    /** When the wait for all victims began; empty outside such a start. */
    private Optional<Moment> began = Optional.empty();
    /** Whether this node has been in a running cluster since it started. An override would have switched it off. */
    private boolean hasRun;

    void install(Epoch epoch, Moment now) {
        hasRun |= epoch.quorate() && !epoch.takeover().underWay();
        if (hasRun || epoch.takeover().kind() != Kind.STARTUP) {
            began = Optional.empty();
        } else if (began.isEmpty()) {
            began = Optional.of(now);
        }
        answers.keySet().retainAll(epoch.victims().stream().filter(_ -> began.isPresent()).map(Victim::name)
                .toList());
        vouchedFor.retainAll(answers.keySet());
    }

    /**
     * Begins the wait for a victim; empty outside such a start, and if no device could settle it anyway.
     *
     * @param known whether its first method has said "on" in an earlier cluster with this node
     */
    Optional<StrangerWait> waitFor(DomainView view, NodeName victim, boolean known, Moment now) {
        boolean byKey = known && view.policy().node(victim).filter(FencePolicy.Node::followsKey).isPresent();
        if (began.isEmpty() || !view.policy().sparesPowered() || !byKey && !canSwitchOff(view.policy(), victim)) {
            return Optional.empty();
        }
        answers.putIfAbsent(victim, Power.UNKNOWN);
        var wait = FenceConfig.COLD_START_WAIT.minus(byKey ? KEY_EARLIER : Duration.ZERO);
        return Optional.of(StrangerWait.ofMajority(began.get().plus(wait), now));
    }

    private static boolean canSwitchOff(FencePolicy policy, NodeName victim) {
        return IntStream.rangeClosed(1, policy.lastLevelOf(victim))
                .anyMatch(level -> !policy.leavesRunning(victim, level));
    }

    void told(NodeName victim, Power power) {
        answers.computeIfPresent(victim, (_, before) -> before == Power.ON ? before : power);
    }

    void vouched(NodeName victim) {
        if (answers.containsKey(victim)) {
            vouchedFor.add(victim);
        }
    }

    /** These effects, in which each report of fencing a node that may have been running follows a report of that. */
    List<FenceEffect> withUnheard(List<FenceEffect> effects) {
        var all = new ArrayList<FenceEffect>();
        for (var effect : effects) {
            if (effect instanceof ReportFenced report && mayHaveRun(report.victim())) {
                all.add(new ReportUnheard(report.node(), report.victim()));
            } else if (effect instanceof ReportCutOff cut && mayHaveRun(cut.victim())) {
                all.add(new ReportUnheard(cut.node(), cut.victim()));
            }
            all.add(effect);
        }
        return List.copyOf(all);
    }

    private boolean mayHaveRun(NodeName victim) {
        return switch (answers.getOrDefault(victim, Power.OFF)) {
            case ON -> true;
            case UNKNOWN -> !vouchedFor.contains(victim);
            case OFF -> false;
        };
    }
}

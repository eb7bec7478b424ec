package org.quorate.fenced.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.config.AccessGuard;
import org.quorate.config.fence.FenceConfig;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.ReportCutOff;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.ReportUnheard;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fenced.core.state.Power;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover.Kind;
import org.quorate.protocol.cman.Victim;
import org.quorate.time.Moment;

/**
 * The start of a cluster by a majority that has just booted. An absent node that has power may boot slowly, hang, or
 * run the services after an override, and the members cannot tell which. So they wait for it. If they fence it in the
 * end, cmand is told that it may have newer data.
 */
final class ColdStart {
    /** The victims of this start whose devices were to be asked, with the last answer. "On" is never replaced. */
    private final SortedMap<NodeName, Power> answers = new TreeMap<>();
    /** Those of {@link #answers} of which an administrator has said that they are off. */
    private final SortedSet<NodeName> vouchedFor = new TreeSet<>();
    /** The latest member to claim each victim of this start. Its agent may have switched that one off. */
    private final SortedMap<NodeName, NodeId> claimants = new TreeMap<>();
    /** The nodes that may have been running when their fencing began, whatever their devices say now. */
    private final SortedSet<NodeName> hit = new TreeSet<>();
    /** {@link #hit} as it was stored last. It lasts until a cluster runs, or that node is met. */
    private List<NodeName> stored = List.of();
    /** Those of {@link #hit} of which cmand has been reminded in the present epoch. */
    private final SortedSet<NodeName> reminded = new TreeSet<>();
    /** When the wait for all victims began; empty outside such a start. */
    private Optional<Moment> began = Optional.empty();
    /** Whether this node has been in a running cluster since it started. An override would have switched it off. */
    private boolean hasRun;

    void recalled(List<NodeName> nodes) {
        stored = nodes;
        hit.addAll(nodes);
    }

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
        Stream.of(claimants.keySet(), hit)
                .forEach(nodes -> nodes.removeIf(victim -> hasRun || epoch.names().contains(victim)));
        reminded.clear();
        epoch.left().forEach(gone -> lost(gone.id()));
    }

    /** A member may fence this node now. */
    void claimed(DomainView view, NodeId node, NodeId by) {
        var victim = view.nameOf(node);
        if (answers.containsKey(victim)) {
            claimants.put(victim, by);
            if (by.equals(view.self()) && mayHaveRun(victim)) {
                hit.add(victim);
                // In this epoch, a confirmation may still follow a failed method.
                reminded.add(victim);
            }
        }
    }

    /** A member is gone or hangs, and with it what the devices of its victims have said before it fenced them. */
    void lost(NodeId member) {
        claimants.keySet().stream().filter(victim -> claimants.get(victim).equals(member))
                .filter(victim -> !vouchedFor.contains(victim)).forEach(hit::add);
    }

    /**
     * Begins the wait for a victim; empty outside such a start, and if no device could settle it anyway.
     *
     * @param known whether its first method has said "on" in an earlier cluster with this node
     */
    Optional<StrangerWait> waitFor(DomainView view, NodeName victim, boolean known, Moment now) {
        var guard = view.policy().node(victim).flatMap(FencePolicy.Node::guard).filter(_ -> known);
        if (began.isEmpty() || !view.policy().sparesPowered()
                || guard.isEmpty() && !canSwitchOff(view.policy(), victim)) {
            return Optional.empty();
        }
        answers.putIfAbsent(victim, Power.UNKNOWN);
        var wait = guard.map(AccessGuard::cutAfter).orElse(FenceConfig.COLD_START_WAIT);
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
            hit.remove(victim);
        }
    }

    /**
     * These effects, in which each report of fencing a node that may have been running follows a report of that. After
     * an interrupted fencing this node reports it at once, since the next one to fence may know nothing of it.
     */
    List<FenceEffect> withUnheard(DomainView view, List<FenceEffect> effects) {
        var all = new ArrayList<FenceEffect>();
        if (!stored.equals(List.copyOf(hit))) {
            stored = List.copyOf(hit);
            all.add(new FenceEffect.RememberUnheard(stored));
        }
        view.epoch().victims().stream().filter(victim -> hit.contains(victim.name()) && reminded.add(victim.name()))
                .forEach(victim -> all.add(new ReportUnheard(victim.id(), victim.name())));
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

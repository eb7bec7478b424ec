package org.quorate.rgmanager.core.plan;

import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * A change of a replicated service, which its agents hear of as a whole before it begins. All lists are node ids. A
 * node may be in a set without being called: it is fenced, or has done that step already.
 *
 * @param active the nodes with an instance, before the plan
 * @param master the primary before the plan, if there was one
 */
public record Plan(ServiceName service, List<Integer> active, List<Integer> master, List<Integer> demote,
        List<Integer> stop, List<Integer> start, List<Integer> promote) {
    /** The steps of a plan, in their order. */
    public enum Step {
        DEMOTE, STOP, START, PROMOTE;

        /** As agents are told. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public Plan {
        active = copy(active);
        master = copy(master);
        demote = copy(demote);
        stop = copy(stop);
        start = copy(start);
        promote = copy(promote);
    }

    private static List<Integer> copy(List<Integer> nodes) {
        return nodes == null ? List.of() : nodes.stream().distinct().sorted().toList();
    }

    /** Whether it only hands the primary's role from one running instance to another. */
    public boolean switchesOver() {
        return !demote.isEmpty() && !promote.isEmpty() && !demote.equals(promote) && stop.isEmpty() && start.isEmpty();
    }

    public List<Integer> nodes(Step step) {
        return switch (step) {
            case DEMOTE -> demote;
            case STOP -> stop;
            case START -> start;
            case PROMOTE -> promote;
        };
    }

    /** The steps that have a node. */
    public List<Step> steps() {
        return Stream.of(Step.values()).filter(step -> !nodes(step).isEmpty()).toList();
    }

    /** Such as {@code demote node1, promote node2}. */
    public String words(IntFunction<String> names) {
        return steps().stream().map(step -> step.word() + " "
                + nodes(step).stream().map(names::apply).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "));
    }
}

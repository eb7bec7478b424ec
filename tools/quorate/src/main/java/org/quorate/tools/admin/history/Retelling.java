package org.quorate.tools.admin.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.incident.HistoryEvent;

/** The events of one incident for a person, who needs each fact once. The record and the JSON keep all of them. */
final class Retelling {
    /** Nodes that notice the same sign within this time have noticed one thing. */
    private static final long TOGETHER_MILLIS = Duration.ofSeconds(5).toMillis();

    private final List<HistoryEvent> told = new ArrayList<>();
    /** The reason that was told last for each service, until that service runs again. */
    private final Map<String, String> reasons = new HashMap<>();
    /** The index of each sign that was told last. */
    private final Map<Object, Integer> signs = new HashMap<>();
    /** The nodes that are members after the last fencing. */
    private final Set<String> back;

    private Retelling(List<HistoryEvent> events) {
        back = events.reversed().stream().takeWhile(one -> !(one.event() instanceof ClusterEvent.FenceTried))
                .flatMap(one -> one.members().stream()).collect(Collectors.toSet());
    }

    static List<HistoryEvent> of(List<HistoryEvent> events) {
        var retelling = new Retelling(events);
        events.forEach(retelling::add);
        return retelling.told;
    }

    private void add(HistoryEvent one) {
        if (one.event() instanceof ServiceChanged change) {
            told.add(new HistoryEvent(one.atMillis(), one.nodes(), withoutKnownReason(change)));
        } else if (one.event() instanceof ClusterEvent.FenceTried run && back.contains(run.node())) {
            told.add(new HistoryEvent(one.atMillis(), one.nodes(), run.inRetrospect()));
        } else if (!joinsEarlierSign(one)) {
            signOf(one).ifPresent(sign -> signs.put(sign, told.size()));
            told.add(one);
        }
    }

    /** The steps of one stop or recovery all carry its reason. A failure always has its own. */
    private ServiceChanged withoutKnownReason(ServiceChanged change) {
        if (change.step() == ServiceChanged.Step.STARTED) {
            reasons.remove(change.service());
        }
        boolean known = !change.why().isEmpty() && change.why().equals(reasons.put(change.service(), change.why()));
        return !known || change.step().isFailure() ? change : new ServiceChanged(change.service(), change.step(),
                change.node(), change.instance(), change.version(), "");
    }

    /** Each node records a sign by itself, with its own count of the silence. */
    private boolean joinsEarlierSign(HistoryEvent one) {
        var same = signOf(one).map(signs::get).filter(at -> !told.get(at).nodes().containsAll(one.nodes())
                && Math.abs(one.atMillis() - told.get(at).atMillis()) <= TOGETHER_MILLIS);
        same.ifPresent(at -> told.set(at, new HistoryEvent(told.get(at).atMillis(), Stream.concat(
                told.get(at).nodes().stream(), one.nodes().stream()).distinct().sorted().toList(),
                told.get(at).event())));
        return same.isPresent();
    }

    private static Optional<Object> signOf(HistoryEvent one) {
        return switch (one.event()) {
            case ClusterEvent.NodeSuspected sign -> Optional.of(List.of(sign.node(), sign.sign(), sign.detail()));
            case ClusterEvent.HostProbed probed -> Optional.of(List.of(probed.node(), probed.answer()));
            case ClusterEvent.PowerAsked asked -> Optional.of(asked);
            default -> Optional.empty();
        };
    }
}

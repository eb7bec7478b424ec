package org.quorate.tools.admin.history;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private Retelling() {}

    static List<HistoryEvent> of(List<HistoryEvent> events) {
        var retelling = new Retelling();
        events.forEach(retelling::add);
        return retelling.told;
    }

    private void add(HistoryEvent one) {
        if (one.event() instanceof ServiceChanged change) {
            told.add(new HistoryEvent(one.atMillis(), one.nodes(), withoutKnownReason(change)));
        } else if (!joinsEarlierSign(one)) {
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
        var sign = signOf(one);
        for (int at = told.size() - 1; sign.isPresent() && at >= 0
                && one.atMillis() - told.get(at).atMillis() <= TOGETHER_MILLIS; at--) {
            var earlier = told.get(at);
            if (signOf(earlier).equals(sign) && !earlier.nodes().containsAll(one.nodes())) {
                told.set(at, new HistoryEvent(earlier.atMillis(), Stream.concat(earlier.nodes().stream(),
                        one.nodes().stream()).distinct().sorted().toList(), earlier.event()));
                return true;
            }
        }
        return false;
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

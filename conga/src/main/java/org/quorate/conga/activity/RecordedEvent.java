package org.quorate.conga.activity;

import java.util.List;
import org.quorate.event.EventKinds;
import org.quorate.event.EventText;
import org.quorate.event.incident.HistoryEvent;
import org.quorate.redaction.Withheld;

/**
 * An event of the cluster's record.
 *
 * @param values by their names, which depend on the kind
 * @param text   in English, for a reader that does not know the kind
 */
public record RecordedEvent(long atMs, String kind, List<String> seenBy, Object values, String text) {
    static RecordedEvent of(HistoryEvent one, Disclosure disclosure) {
        var open = Withheld.from(one.event());
        var openValues = EventKinds.valuesOf(open);
        var values = EventKinds.valuesOf(one.event());
        values.replaceAll((name, value) -> value.equals(openValues.get(name)) ? value
                : value instanceof String text ? disclosure.of(text) : disclosure.details() ? value
                : openValues.get(name));
        return new RecordedEvent(one.atMillis(), EventKinds.nameOf(open), one.nodes(), values,
                disclosure.details() ? disclosure.of(EventText.of(one.event())) : EventText.of(open));
    }
}

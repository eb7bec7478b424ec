package org.quorate.tools.service;

import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.system.Paths;
import org.quorate.wording.Phrase;
import org.quorate.wording.Wording;

/** The reason why a request about a service has not been answered yet. */
public final class ServiceWait {
    private ServiceWait() {}

    /** Asks rgmanager for it. Advice to give an order is of no use to somebody who is giving one. */
    public static String reason(Paths paths, ServiceName service, Wording wording) {
        return switch (ExplanationQuery.ask(paths, service, Wording.MARKS)) {
            case ExplanationQuery.Unknown(var line) -> line;
            case ExplanationQuery.Why(var why) when !why.ready() ->
                    "the resource managers are still exchanging service states";
            case ExplanationQuery.Why(var why) when why.waitsFor().isEmpty()
                    || Phrase.beginsWithOrder(why.waitsFor()) ->
                    wording.text(state(why));
            case ExplanationQuery.Why(var why) -> wording.text(why.waitsFor());
        };
    }

    private static String state(Explanation why) {
        var record = why.record();
        return record.name() + " is " + ServicePhrases.state(record.state()) + why.nodes().stream()
                .filter(n -> n.id() == record.owner()).map(n -> " on " + n.name()).findFirst().orElse("");
    }
}

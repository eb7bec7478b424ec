package org.quorate.tools.service;

import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.system.Paths;

/** The reason why a request about a service has not been answered yet. */
public final class ServiceWait {
    /** Advice to run clusvcadm is of no use to somebody who is running it. */
    private static final String TO_BE_ASKED = "clusvcadm ";

    private ServiceWait() {}

    /** Asks rgmanager for it. */
    public static String reason(Paths paths, ServiceName service) {
        return switch (ExplanationQuery.ask(paths, service)) {
            case ExplanationQuery.Unknown(var line) -> line;
            case ExplanationQuery.Why(var why) when !why.ready() ->
                    "the resource managers are still exchanging service states";
            case ExplanationQuery.Why(var why) when why.waitsFor().isEmpty()
                    || why.waitsFor().startsWith(TO_BE_ASKED) ->
                    state(why);
            case ExplanationQuery.Why(var why) -> why.waitsFor();
        };
    }

    private static String state(Explanation why) {
        var record = why.record();
        return record.name() + " is " + record.state().text() + why.nodes().stream()
                .filter(n -> n.id() == record.owner()).map(n -> " on " + n.name()).findFirst().orElse("");
    }
}

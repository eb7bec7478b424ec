package org.quorate.conga.ricci;

import java.io.IOException;
import java.time.Duration;
import org.quorate.conga.activity.Disclosure;
import org.quorate.conga.activity.Incidents;
import org.quorate.conga.activity.MarginCharts;
import org.quorate.conga.activity.Timeline;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.ManagedNode;
import org.quorate.event.incident.History;
import org.quorate.event.read.HistoryReader;
import org.quorate.health.read.MarginsReader;

/** ricci's routes to what the cluster remembers. Those that can give details need full access. */
record ActivityRoutes(ManagedNode node) {
    /** luci asks after each change, so it must not wait long for a node that has just failed. */
    private static final Duration BRIEF = Duration.ofMillis(1500);
    private static final int MOST_MARGINS_OF_KIND = 128;

    void addTo(Router<AgentApi.Access> router, String prefix) {
        router.add("GET", prefix + "timeline", AgentApi.Access.READ, call -> Timeline.of(history(call, BRIEF)));
        router.add("GET", prefix + "incidents", AgentApi.Access.FULL, call -> Incidents.of(
                history(call, HistoryReader.LIMIT), call.parameter("faults").equals("true"), disclosure(node, call)));
        router.add("GET", prefix + "margins", AgentApi.Access.READ,
                _ -> MarginCharts.of(new MarginsReader(node.paths(), "ricci").read(MOST_MARGINS_OF_KIND)));
    }

    /** The period is a length, because the caller's clock may differ. */
    private History history(Exchange call, Duration limit) throws IOException {
        String seconds = ApiException.require(call.parameter("seconds"), "[0-9]{0,9}", "seconds must be a number");
        return new HistoryReader(node.paths(), "ricci")
                .since(seconds.isEmpty() ? 0 : System.currentTimeMillis() - 1000 * Long.parseLong(seconds), limit);
    }

    static Disclosure disclosure(ManagedNode node, Exchange call) throws IOException {
        return new Disclosure(call.parameter("details").equals("true"), node.agents().scrubber());
    }
}

package org.quorate.conga.luci;

import java.io.IOException;
import java.util.List;
import org.quorate.conga.access.Guard;
import org.quorate.conga.activity.Incidents;
import org.quorate.conga.activity.MarginCharts;
import org.quorate.conga.activity.Timeline;
import org.quorate.conga.editor.DraftApi;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.security.Permission;
import tools.jackson.databind.JsonNode;

/** The routes to what a cluster remembers. */
record ActivityApi(Clusters clusters, Guard guard) {
    private static final String CLUSTER = DraftApi.CLUSTER;

    void addTo(Router<Permission> router) {
        router.add("GET", CLUSTER + "/events", Permission.VIEW, call -> clusters.of(call).events())
                .summary("The states that nodes and services have entered").returns(Timeline.Event[].class);
        router.add("GET", CLUSTER + "/incidents", Permission.VIEW, this::incidents)
                .summary("The latest incidents, with their events and outages").query("seconds", "faults")
                .returns(Incidents.class);
        router.add("GET", CLUSTER + "/margins", Permission.VIEW, call -> ask(call, "margins"))
                .summary("The longest silences and calls of each day, beside their limits").returns(MarginCharts.class);
    }

    private JsonNode incidents(Exchange call) throws IOException {
        String seconds = ApiException.require(call.parameter("seconds"), "[0-9]{0,9}", "seconds must be a number");
        if (!List.of("", "true", "false").contains(call.parameter("faults"))) {
            throw ApiException.invalid("faults must be true or false");
        }
        return ask(call, "incidents?seconds=" + seconds + "&faults=" + call.parameter("faults") + "&" + details(call));
    }

    private String details(Exchange call) {
        return "details=" + guard.may(call, Permission.LOGS, call.parameter("cluster"));
    }

    /** A node's answer as it is, with any fields of a later release. */
    private JsonNode ask(Exchange call, String path) throws IOException {
        return clusters.of(call).recall(path, JsonNode.class);
    }
}

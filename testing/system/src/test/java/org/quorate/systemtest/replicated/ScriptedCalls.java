package org.quorate.systemtest.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.api.JsonBreaks;

/** The exit status and JSON that a script gets from {@code quorate}, for calls that change nothing. */
record ScriptedCalls(Map<String, Output> outputs) {
    private static final List<String> CALLS = List.of("status", "check", "check --if-down node2,node3",
            "check --no-such-option", "history", "service why db", "service move db --dry-run",
            "service start no-such-service", "stop node2 node3 --dry-run", "config show", "config history", "agents",
            "agents ip", "status --full", "check --verbose", "config diff", "fence list", "postgres show db",
            "drill --dry-run");

    /** Makes the calls on node1. */
    static ScriptedCalls on(Nodes nodes) {
        var outputs = new LinkedHashMap<String, Output>();
        for (String call : CALLS) {
            // On a busy machine, the usual time limit would decide the verdict.
            String limit = call.startsWith("check") ? " --timeout 30" : "";
            var output = nodes.run(1, "quorate " + call + limit + " --json");
            System.out.println("quorate " + call + " exits with " + output.status());
            outputs.put(call, output);
        }
        assertThat(outputs.get("status").out()).contains("service:db");
        return new ScriptedCalls(outputs);
    }

    /** One line for each difference that would break such a script. */
    List<String> brokenBy(ScriptedCalls later) throws IOException {
        var breaks = new ArrayList<String>();
        for (String call : CALLS) {
            var before = outputs.get(call);
            var after = later.outputs.get(call);
            // A later release may know more warnings.
            boolean wellOrWarning = call.matches("check( --verbose)?") && before.status() <= 1 && after.status() <= 1;
            if (before.status() != after.status() && !wellOrWarning) {
                breaks.add(call + ": exited with " + before.status() + ", and now " + after);
            }
            JsonBreaks.between(before.out(), after.out()).forEach(line -> breaks.add(call + ": " + line));
        }
        return breaks;
    }
}

package org.quorate.conga.legacy;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.conga.host.InitScript;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.node.Operation;
import org.quorate.system.Paths;

/** The module {@code service}: the cluster's own init scripts, by name or as the sets of RHEL 6. */
record ServiceModule(Paths paths, Call call) {
    static final Map<String, List<String>> SETS = Map.of("Cluster Base", List.of("ccsd", "cman", "fenced"),
            "Cluster Service Manager", List.of("rgmanager"));
    /** ricci also does the work of modclusterd. */
    private static final List<String> AGENT = List.of("ricci", "modclusterd");

    /** The operations for enable, disable, start, stop or restart. At boot, the cluster starts as a whole. */
    List<Operation> operations() {
        var scripts = scripts("services");
        if (call.function().matches("enable|disable")) {
            String action = call.function().equals("enable") ? "boot-on" : "boot-off";
            return scripts.stream().map(script -> {
                if (!known().contains(script)) {
                    throw ApiException.invalid("choose one of " + known());
                }
                return Operation.of(AGENT.contains(script) ? "agent-" + action : action);
            }).distinct().toList();
        }
        var ordered = scripts.stream().filter(script -> !(AGENT.contains(script) && call.function().equals("start")))
                .sorted(Comparator.comparingInt(Operation.SCRIPTS::indexOf))
                .map(script -> new Operation("daemon-" + call.function(), script, "")).toList();
        return call.function().equals("stop") ? ordered.reversed() : ordered;
    }

    String list() throws IOException {
        return describe("services", known());
    }

    String query() throws IOException {
        return describe("result", scripts("search").stream().filter(known()::contains).toList());
    }

    private static List<String> known() {
        return Stream.concat(Operation.SCRIPTS.stream(), AGENT.stream()).toList();
    }

    private List<String> scripts(String variable) {
        return call.list(variable).stream().flatMap(name -> SETS.getOrDefault(name, List.of(name)).stream()).toList();
    }

    private String describe(String variable, List<String> scripts) throws IOException {
        var entries = new StringBuilder();
        for (String script : scripts) {
            var state = InitScript.of(paths, AGENT.contains(script) ? "ricci" : script);
            entries.append(Xml.element("service", "", "name", script, "enabled", state.atBoot(),
                    "running", state.running()));
        }
        return Xml.nested(variable, "list_xml", entries.toString());
    }
}

package org.quorate.rgmanager.crm;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The commands that only read: {@code crm_node}, {@code crm_mon}, {@code cibadmin} and {@code pacemakerd}. */
final class StatusCommands {
    /** The release of Pacemaker whose commands these follow. Agents compare it to choose their options. */
    private static final String VERSION = "2.1.5";

    private StatusCommands() {}

    static Answer crmNode(Call call, Snapshot now) throws Refusal {
        var line = call.options("npqil", "name=n partition=p quorum=q cluster-id=i list=l");
        if (line.options().size() != 1) {
            throw Refusal.usage("exactly one of -n, -i, -p, -l and -q is needed");
        }
        return switch (line.options().getFirst().letter()) {
            case 'n' -> Answer.printing(now.self());
            case 'i' -> Answer.printing(String.valueOf(now.node(now.self()).id()));
            case 'q' -> Answer.printing(now.quorate() ? "1" : "0");
            case 'p' -> Answer.printing(now.nodes().stream().filter(Snapshot.Node::online).map(Snapshot.Node::name)
                    .collect(Collectors.joining(" ")));
            default -> Answer.printing(now.nodes().stream()
                    .map(node -> node.id() + " " + node.name() + (node.online() ? " member" : " lost")).toList());
        };
    }

    /** Agents search the output with grep, so each element has one line and its attributes keep this order. */
    static Answer crmMon(Call call, Snapshot now) throws Refusal {
        var line = call.options("1Xnr", "one-shot=1 as-xml=X output-as=o: group-by-node=n inactive=r");
        if (!line.has('X') && !line.value('o').orElse("").equals("xml")) {
            throw Refusal.usage("--output-as=xml is needed");
        }
        var xml = new ArrayList<String>();
        xml.add("<pacemaker-result>");
        xml.add("  <nodes>");
        for (var node : now.nodes()) {
            xml.add("    <node name=\"" + escaped(node.name()) + "\" id=\"" + node.id() + "\" online=\"" + node.online()
                    + "\"/>");
        }
        xml.add("  </nodes>");
        xml.add("  <resources>");
        for (var one : now.instances()) {
            xml.add("    <resource id=\"" + escaped(one.resource()) + "\" resource_agent=\"" + escaped(one.agent())
                    + "\" role=\"" + (one.promoted() ? "Promoted" : "Unpromoted")
                    + "\" active=\"true\" orphaned=\"false\" failed=\"" + one.failed() + "\">");
            xml.add("      <node name=\"" + escaped(one.node()) + "\"/>");
            xml.add("    </resource>");
        }
        xml.add("  </resources>");
        xml.add("</pacemaker-result>");
        return Answer.printing(xml);
    }

    /**
     * Not Pacemaker's: the nodes and the values of these attributes at one moment, for the price of one call.
     * {@code stored:NAME} asks for the nodes' stored values.
     */
    static Answer snapshot(List<String> names, Snapshot now) {
        var lines = new ArrayList<>(List.of("self " + now.self(), "quorate " + (now.quorate() ? 1 : 0)));
        now.nodes().forEach(node -> lines.add("node " + node.name()));
        now.nodes().stream().filter(Snapshot.Node::online).forEach(node -> lines.add("member " + node.name()));
        for (var one : now.attributes()) {
            String value = one.name() + " " + one.value().replaceAll("\\p{Cntrl}", " ");
            if (names.contains(one.name()) && one.forever() == one.node().isEmpty()) {
                lines.add((one.forever() ? "cluster" : "status " + one.node()) + " " + value);
            } else if (one.forever() && !one.node().isEmpty() && names.contains("stored:" + one.name())) {
                lines.add("stored " + one.node() + " " + value);
            }
        }
        return Answer.printing(lines);
    }

    /** There is no CIB. Agents only pass this to crm_mon, which does not read it. */
    static Answer cibadmin(Call call) throws Refusal {
        if (!call.options("Q", "query=Q").has('Q')) {
            throw Refusal.usage("--query is needed");
        }
        return Answer.printing("<cib validate-with=\"none\"/>");
    }

    static Answer pacemakerd(Call call) throws Refusal {
        if (!call.options("$", "version=$").has('$')) {
            throw Refusal.usage("--version is needed");
        }
        return Answer.printing("Pacemaker " + VERSION);
    }

    /** Also escapes % and \, because pgsql uses the output as a format for printf. */
    private static String escaped(String text) {
        return text.codePoints()
                .mapToObj(c -> c < ' ' || "<>&\"%\\".indexOf(c) >= 0 ? "&#" + c + ";" : Character.toString(c))
                .collect(Collectors.joining());
    }
}

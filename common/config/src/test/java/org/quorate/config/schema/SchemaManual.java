package org.quorate.config.schema;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The schema as the manual page cluster.conf(5), in the macros of man(7). */
public final class SchemaManual {
    private static final String HEAD = """
            .\\" Generated from the schema of cluster.conf; do not edit.
            .TH CLUSTER.CONF 5 2026-11-22 Quorate "Configuration files"
            .SH NAME
            cluster.conf \\- the configuration of the cluster
            .SH SYNOPSIS
            .I /etc/cluster/cluster.conf
            .SH DESCRIPTION
            One XML 1.0 file, the same on every node,
            in the format of RHCS on RHEL 4 to 6.
            Its root element is
            .BR cluster ;
            all data is in attributes, except for the text of
            .BR event .
            .PP
            Raise
            .B config_version
            with every change and check the file with
            .BR ccs_config_validate (8).
            Then
            .B ccs_tool update /etc/cluster/cluster.conf
            activates it on all members or none.
            .PP
            For each attribute this page says which values it takes,
            its default, and when a change takes effect:
            at once when a newer version is activated,
            after a restart of the daemon that reads it,
            after a cluster restart (all nodes stopped and started),
            or by a restart of the resource.
            Attributes marked old are accepted for compatibility. Most of them have no effect.
            """;
    private static final String TAIL = """
            .SH LIMITS
            Sizes and encodings are listed in
            .IR /usr/share/doc/quorate/sizes.md .
            .SH EXAMPLES
            .nf
            <cluster name="web" config_version="1">
              <cman two_node="1" expected_votes="1"/>
              <clusternodes>
                <clusternode name="node1" nodeid="1">
                  <fence><method name="power"><device name="pdu" port="1"/></method></fence>
                </clusternode>
                <clusternode name="node2" nodeid="2">
                  <fence><method name="power"><device name="pdu" port="2"/></method></fence>
                </clusternode>
              </clusternodes>
              <fencedevices>
                <fencedevice name="pdu" agent="fence_apc" ipaddr="10.0.0.9" login="apc" passwd="apc"/>
              </fencedevices>
              <rm>
                <service name="shop" recovery="relocate">
                  <ip address="10.0.0.80/24"/>
                  <script name="httpd" file="/etc/init.d/httpd"/>
                </service>
              </rm>
            </cluster>
            .fi
            .SH FILES
            .TP
            .I /etc/cluster/cluster.conf
            the file
            .TP
            .I /usr/share/doc/quorate/cluster.rng
            a RELAX NG schema for editors
            .TP
            .I /usr/share/doc/quorate/examples
            complete files with comments
            .SH SEE ALSO
            .BR ccs_tool (8),
            .BR ccs_config_validate (8),
            .BR ccsd (8),
            .BR cman_tool (8),
            .BR fenced (8),
            .BR rgmanager (8)
            """;

    private static final int WIDTH = 72;

    private final StringBuilder page = new StringBuilder(HEAD);

    private SchemaManual() {}

    /** The whole page. */
    public static String roff() {
        SchemaManual made = new SchemaManual();
        made.line(".SH ELEMENTS");
        made.element(Schema.cluster(), "");
        made.resources();
        return made.page.append(TAIL).toString();
    }

    private void element(ElementRule rule, String path) {
        String full = path.isEmpty() ? rule.name() : path + "/" + rule.name();
        String occurs = switch (rule.occurs()) {
            case ONCE -> "exactly once";
            case AT_MOST_ONCE -> "at most once";
            case ANY -> "any number of times";
        };
        line(".SS " + escaped(full));
        text(sentence(rule.meaning()));
        text("Occurs " + occurs + (ReferenceText.isIgnored(rule) ? "; ignored."
                : "; read by " + (rule.reader().equals("all") ? "all daemons" : rule.reader()) + "."));
        ReferenceText.attributes(rule).forEach(this::attribute);
        if (rule.open()) {
            line(".PP");
            line("Other attributes are passed to the fence agent unchanged.");
        }
        for (String note : ReferenceText.notes(rule)) {
            line(".PP");
            text(note);
        }
        String below = full.equals("cluster") ? "" : full;
        ReferenceText.children(rule).forEach(child -> element(child, below));
    }

    private void resources() {
        line(".SH RESOURCES");
        line("Shared resources are defined in the");
        line(".B resources");
        line("element. Inside");
        line(".B service");
        line("and");
        line(".B vm");
        line("elements, define a resource inline or refer to a shared one with");
        line(".B <TYPE ref=\\(dqKEY\\(dq/>.");
        line("A nested resource starts after its parent and stops before it.");
        line("Every resource accepts these attributes:");
        Schema.ofAnyResource().forEach(this::attribute);
        line(".PP");
        line("It also accepts child elements named");
        line(".BR action ,");
        line("which override an action's interval or timeout:");
        Schema.action().attributes().forEach(this::attribute);
        Schema.types().stream().filter(type -> !type.lacksAgent()).forEach(this::type);
        line(".SH RESOURCES WITHOUT AN AGENT");
        text(ReferenceText.WITHOUT_AGENT);
        Schema.types().stream().filter(ResourceType::lacksAgent).forEach(this::type);
    }

    private void type(ResourceType type) {
        line(".SS " + escaped(type.name()));
        if (type.lacksAgent()) {
            line(ReferenceText.NO_AGENT);
        }
        if (type.once()) {
            line("Each resource of this type can be used only once.");
        }
        if (!type.forbidden().isEmpty()) {
            text("Forbidden children: " + String.join(", ", type.forbidden()) + ".");
        }
        if (!type.children().isEmpty()) {
            text("Children (start/stop level): " + type.children().stream()
                    .map(child -> child.type() + " " + child.start() + "/" + child.stop())
                    .collect(Collectors.joining(", ")) + ".");
        }
        type.parameters().forEach(this::attribute);
    }

    private void attribute(AttributeRule rule) {
        line(".TP");
        line(".BR " + escaped(rule.name()) + " \" (" + escaped(rule.type().toString()) + ")\"");
        text(sentence(rule.meaning()));
        String preset = rule.inherited().map(from -> "from " + from).or(rule::preset)
                .map(value -> "Default: " + value + ".").orElse("");
        List<String> marks = Stream.of("key".repeat(rule.primary() ? 1 : 0),
                "required".repeat(rule.required() ? 1 : 0), "unique".repeat(rule.unique() ? 1 : 0),
                rule.traits().contains("newer") ? "newer than RHCS 3.0.12" : "",
                rule.traits().contains("old") ? "old" : "").filter(mark -> !mark.isEmpty()).toList();
        text(preset);
        text(marks.isEmpty() ? "" : sentence(String.join(", ", marks)));
        text(rule.live() == Live.NEVER ? sentence(Live.NEVER.toString())
                : "A change takes effect: " + rule.live() + ".");
    }

    /** A sentence, in lines that are not too long. */
    private void text(String sentence) {
        StringBuilder line = new StringBuilder();
        for (String word : sentence.split(" ")) {
            if (!line.isEmpty() && line.length() + word.length() > WIDTH) {
                line(escaped(line.toString()));
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        if (!line.isEmpty()) {
            line(escaped(line.toString()));
        }
    }

    private void line(String text) {
        page.append(text).append('\n');
    }

    private static String sentence(String words) {
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1) + ".";
    }

    /** As text of roff: its own characters, and hyphens that are meant as such. */
    private static String escaped(String text) {
        String plain = text.replace("\\", "\\e").replace("-", "\\-").replace("\"", "\\(dq");
        return plain.startsWith(".") || plain.startsWith("'") ? "\\&" + plain : plain;
    }
}

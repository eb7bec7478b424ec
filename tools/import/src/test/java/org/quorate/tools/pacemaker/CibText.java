package org.quorate.tools.pacemaker;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes CIBs for tests. Pairs are written {@code name=value}, with {@code |} between them. */
final class CibText {
    private final StringBuilder resources = new StringBuilder();
    private final StringBuilder constraints = new StringBuilder();
    private final StringBuilder sections = new StringBuilder();
    private String nodes;
    private String options = "";

    /** With the nodes n1, n2, ... */
    CibText(int count) {
        nodes = IntStream.rangeClosed(1, count).mapToObj(i -> "<node id='" + i + "' uname='n" + i + "'/>")
                .collect(Collectors.joining());
    }

    static CibText of(String... resources) {
        return new CibText(3).resources(resources);
    }

    CibText resources(String... more) {
        Stream.of(more).forEach(resource -> resources.append(resource).append('\n'));
        return this;
    }

    CibText constraints(String... more) {
        Stream.of(more).forEach(constraint -> constraints.append(constraint).append('\n'));
        return this;
    }

    CibText section(String xml) {
        sections.append(xml);
        return this;
    }

    CibText options(String pairs) {
        options = pairs;
        return this;
    }

    /** Puts elements into a node. */
    CibText node(String name, String content) {
        nodes = nodes.replace("uname='" + name + "'/>", "uname='" + name + "'>" + content + "</node>");
        return this;
    }

    Imported imported(String... corosync) {
        return Imported.of(toString(), corosync);
    }

    @Override
    public String toString() {
        return "<cib><configuration><crm_config>" + pairs("cluster_property_set", options) + "</crm_config>\n<nodes>"
                + nodes + "</nodes>\n<resources>\n" + resources + "</resources><constraints>\n" + constraints
                + "</constraints>" + sections + "</configuration><status/></cib>\n";
    }

    static String pairs(String set, String pairs) {
        return "<" + set + ">" + Stream.of(pairs.split("\\|")).filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .map(pair -> "<nvpair name='" + pair[0] + "' value='" + pair[1] + "'/>").collect(Collectors.joining())
                + "</" + set + ">";
    }

    static String meta(String pairs) {
        return pairs("meta_attributes", pairs);
    }

    static String parameters(String pairs) {
        return pairs("instance_attributes", pairs);
    }

    /** The agent is {@code class:type} or {@code ocf:provider:type}. */
    static String primitive(String id, String agent, String... content) {
        String[] parts = agent.split(":");
        return "<primitive id='" + id + "' class='" + parts[0] + "' type='" + parts[parts.length - 1] + "'"
                + (parts.length == 3 ? " provider='" + parts[1] + "'" : "") + ">" + String.join("", content)
                + "</primitive>";
    }

    static String app(String id, String... content) {
        return primitive(id, "ocf:test:app", content);
    }

    /** A primitive with a recurring check. */
    static String monitored(String id, String agent, String... content) {
        return primitive(id, agent, "<operations><op name='monitor' interval='10'/></operations>",
                String.join("", content));
    }

    static String group(String id, String... content) {
        return "<group id='" + id + "'>" + String.join("", content) + "</group>";
    }

    static String cloned(String id, String... content) {
        return "<clone id='" + id + "'>" + String.join("", content) + "</clone>";
    }

    static String promotable(String id, String... content) {
        return cloned(id, meta("promotable=true"), String.join("", content));
    }

    /** Its id is {@code FIRST-then-THEN}. A side may be {@code resource:action}. */
    static String order(String first, String then, String... attributes) {
        return "<rsc_order id='" + id(first) + "-then-" + id(then) + "'" + side("first", "action", first)
                + side("then", "action", then) + " " + String.join(" ", attributes) + "/>";
    }

    /** Its id is {@code FOLLOWER-with-LEADER}. A side may be {@code resource:role}. */
    static String colocation(String follower, String leader, String score) {
        return "<rsc_colocation id='" + id(follower) + "-with-" + id(leader) + "' score='" + score + "'"
                + side("rsc", "role", follower) + side("with-rsc", "role", leader) + "/>";
    }

    static String with(String follower, String leader) {
        return colocation(follower, leader, "INFINITY");
    }

    /** Its id is {@code RESOURCE-on-NODE}. */
    static String location(String resource, String node, String score) {
        return "<rsc_location id='" + resource + "-on-" + node + "' rsc='" + resource + "' node='" + node + "' score='"
                + score + "'/>";
    }

    /** Its id is {@code RESOURCE-rule}. An expression is {@code attribute operation [value]}; any one must hold. */
    static String rule(String resource, String score, String... expressions) {
        return "<rsc_location id='" + resource + "-rule' rsc='" + resource + "'><rule boolean-op='or' " + score + ">"
                + Stream.of(expressions).map(text -> text.split(" ")).map(words -> "<expression attribute='" + words[0]
                        + "' operation='" + words[1] + "'"
                        + (words.length > 2 ? " value='" + words[2] + "'" : "") + "/>")
                        .collect(Collectors.joining()) + "</rule></rsc_location>";
    }

    static String set(String attributes, String... ids) {
        return "<resource_set " + attributes + ">" + Stream.of(ids).map(id -> "<resource_ref id='" + id + "'/>")
                .collect(Collectors.joining()) + "</resource_set>";
    }

    private static String id(String side) {
        return side.split(":")[0];
    }

    private static String side(String name, String detail, String side) {
        String[] parts = side.split(":");
        return " " + name + "='" + parts[0] + "'"
                + (parts.length > 1 ? " " + name + "-" + detail + "='" + parts[1] + "'" : "");
    }
}

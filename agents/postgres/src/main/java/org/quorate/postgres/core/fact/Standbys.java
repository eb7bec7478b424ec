package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.regex.Pattern;

/** A value of {@code synchronous_standby_names}: a commit waits for any one of these nodes. */
public record Standbys(Kind kind, List<String> nodes) {
    /** Commits do not wait. */
    public static final Standbys NONE = new Standbys(Kind.NONE, List.of());
    /** Commits wait for a name that no node has. A standby has this, so that it is promoted with commits waiting. */
    public static final Standbys BLOCKED = new Standbys(Kind.BLOCKED, List.of());
    /** A value that the cluster has not written. */
    public static final Standbys FOREIGN = new Standbys(Kind.FOREIGN, List.of());

    private static final String NOBODY = "-";
    private static final Pattern FORM = Pattern.compile("ANY 1 \\(\"(.+)\"\\)");
    private static final String BETWEEN = "\", \"";

    public Standbys {
        nodes = nodes.stream().sorted().toList();
    }

    /** The forms of the value. */
    public enum Kind { NONE, BLOCKED, NODES, FOREIGN }

    /** For at least one node. */
    public static Standbys of(List<String> nodes) {
        assert !nodes.isEmpty();
        return new Standbys(Kind.NODES, nodes);
    }

    /** Reads the setting. */
    public static Standbys parse(String text) {
        var form = FORM.matcher(text);
        if (!form.matches()) {
            return text.isEmpty() ? NONE : FOREIGN;
        }
        return form.group(1).equals(NOBODY) ? BLOCKED : of(List.of(form.group(1).split(BETWEEN)));
    }

    /** The inverse of {@link #parse}, except that {@link #FOREIGN} blocks. */
    public String text() {
        return kind == Kind.NONE ? "" : "ANY 1 (\"" + (nodes.isEmpty() ? NOBODY : String.join(BETWEEN, nodes)) + "\")";
    }

    /** Whether each commit waits, and only one of these nodes can confirm it. */
    public boolean isWithin(List<String> others) {
        return kind != Kind.NONE && kind != Kind.FOREIGN && others.containsAll(nodes);
    }
}

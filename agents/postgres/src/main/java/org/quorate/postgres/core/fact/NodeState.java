package org.quorate.postgres.core.fact;

import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The state that a running instance publishes. */
public record NodeState(Kind kind, int generation, long position) {
    /** No instance runs. */
    public static final NodeState ABSENT = new NodeState(Kind.ABSENT, 0, 0);
    /** Before the first promotion: the data directory is empty. */
    public static final NodeState EMPTY = new NodeState(Kind.EMPTY, 0, 0);
    /** Before the first promotion: the data directory has content. */
    public static final NodeState DATA = new NodeState(Kind.DATA, 0, 0);
    /** The instance has no copy that others may count on. */
    public static final NodeState NONE = new NodeState(Kind.NONE, 0, 0);
    /** The instance receives or replays WAL. */
    public static final NodeState REPLICA = new NodeState(Kind.REPLICA, 0, 0);

    private static final Pattern NUMBERED = Pattern.compile("([0-9]{1,9}) (primary|manual|(followed )?([0-9]{1,18}))");

    /** The forms of a state. */
    public enum Kind { ABSENT, EMPTY, DATA, NONE, REPLICA, POSITION, PRIMARY, MANUAL, FOLLOWED }

    /** The instance receives nothing, and its WAL ends at this position. */
    public static NodeState at(int generation, long position) {
        return new NodeState(Kind.POSITION, generation, position);
    }

    /** The instance accepts commits. */
    public static NodeState primary(int generation) {
        return new NodeState(Kind.PRIMARY, generation, 0);
    }

    /** The copy was made writable by hand, and may have commits that no other node has. */
    public static NodeState manual(int generation) {
        return new NodeState(Kind.MANUAL, generation, 0);
    }

    /** The copy has followed such a server, and left the record's timeline at this position. */
    public static NodeState followed(int generation, long position) {
        return new NodeState(Kind.FOLLOWED, generation, position);
    }

    /** An unknown text counts as {@link #NONE}. */
    public static NodeState parse(String text) {
        var numbered = NUMBERED.matcher(text);
        if (!numbered.matches()) {
            return Stream.of(ABSENT, EMPTY, DATA, REPLICA).filter(state -> state.text().equals(text)).findFirst()
                    .orElse(NONE);
        }
        int generation = Integer.parseInt(numbered.group(1));
        return switch (numbered.group(2)) {
            case "primary" -> primary(generation);
            case "manual" -> manual(generation);
            default -> new NodeState(numbered.group(3) == null ? Kind.POSITION : Kind.FOLLOWED, generation,
                    Long.parseLong(numbered.group(4)));
        };
    }

    /** The inverse of {@link #parse}. */
    public String text() {
        return switch (kind) {
            case ABSENT -> "";
            case EMPTY, DATA, NONE, REPLICA -> kind.name().toLowerCase(Locale.ROOT);
            case POSITION -> generation + " " + position;
            case PRIMARY -> generation + " primary";
            case MANUAL -> generation + " manual";
            case FOLLOWED -> generation + " followed " + position;
        };
    }

    /** Whether the instance has said that others must not count on its copy. */
    public boolean disclaimsCopy() {
        return kind == Kind.NONE || kind == Kind.MANUAL || kind == Kind.FOLLOWED;
    }

    /** Whether the instance runs, and has a copy that others may count on. */
    public boolean hasCopy() {
        return kind == Kind.REPLICA || kind == Kind.POSITION || kind == Kind.PRIMARY;
    }
}

package org.quorate.margin;

/**
 * A time limit, as the code that enforces it has it.
 *
 * @param millis     0 if there is no limit
 * @param setting    the attribute of cluster.conf that raises it; empty if none does
 * @param paceMillis the regular wait within it: the interval of a quorum disk, or the delay of a fence agent
 */
public record Limit(long millis, String setting, long paceMillis) {
    /** The answer about something that cluster.conf does not have. */
    public static final Limit GONE = new Limit(-1, "");

    /** A limit without such a wait. */
    public Limit(long millis, String setting) {
        this(millis, setting, 0);
    }

    /** Whether cluster.conf has the thing that it is about. */
    public boolean applies() {
        return millis >= 0;
    }

    /** Whether it ends a wait that the other limit allows. */
    public boolean isBelow(Limit other) {
        return millis > 0 && (other.millis == 0 || millis < other.millis);
    }
}

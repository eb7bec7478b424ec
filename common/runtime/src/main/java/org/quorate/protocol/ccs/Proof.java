package org.quorate.protocol.ccs;

/**
 * Something that has really worked with its present definition.
 *
 * @param kind    {@link #SERVICE}, {@link #METHOD} or {@link #WATCHDOG}
 * @param subject the name of the service, or the number of the method, from 1; empty for a watchdog
 * @param node    where the service has passed a check, or the node that was fenced
 * @param atMs    the latest such time
 */
public record Proof(String kind, String subject, String node, long atMs) {
    public static final String SERVICE = "service";
    public static final String METHOD = "method";
    public static final String WATCHDOG = "watchdog";

    /** The same at another time. At 0, it stands for what is to be proven. */
    public Proof at(long ms) {
        return new Proof(kind, subject, node, ms);
    }
}

package org.quorate.wire.internal;

import java.util.List;

/**
 * One member's probe of a resource that only a draft has. A resource that was found inactive has none.
 *
 * @param path     the resource's place in its service's tree
 * @param exitCode that of the agent, or {@link #TIMED_OUT}
 */
public record DraftProbe(String node, String path, int exitCode) {
    public static final int TIMED_OUT = -1;

    /** The request to probe, on this node, what the second file adds to the first. */
    public record Request(String node, byte[] active, byte[] draft) {}

    /** The answer to it. */
    public record Results(List<DraftProbe> probes) {}
}

package org.quorate.protocol.ccs;

import java.util.List;

/**
 * One member's probe of a resource that only a draft has. A resource that was found inactive has none, unless
 * its agent has told an identity.
 *
 * @param path     the resource's place in its service's tree
 * @param exitCode that of the agent, or {@link #TIMED_OUT}
 * @param identity of the object behind the resource's name on that node; may be empty
 */
public record DraftProbe(String node, String path, int exitCode, String identity) {
    public static final int TIMED_OUT = -1;

    public DraftProbe {
        identity = identity == null ? "" : identity;
    }

    /** A probe that has told no identity. */
    public DraftProbe(String node, String path, int exitCode) {
        this(node, path, exitCode, "");
    }

    /** The request to probe, on this node, what the second file adds to the first. */
    public record Request(String node, byte[] active, byte[] draft) {}

    /** The answer to it. */
    public record Results(List<DraftProbe> probes) {}
}

package org.quorate.wire.internal;

import java.util.List;
import org.quorate.api.rgmanager.ServiceName;

/**
 * Something that was seen of a service's resource on a node, and that the service's record does not show.
 *
 * @param service  an instance only for a failed start
 * @param node     node id
 * @param resource the path in the service's tree; of several resources, the first
 * @param since    when it was first seen, in seconds since 1970
 * @param version  of the cluster.conf that defined the resource
 * @param output   the agent's words, which only root may read
 */
public record Sighting(ServiceName service, int node, Kind kind, String resource, long since, int version,
        String output) {
    /** What was seen. The names are stored. */
    public enum Kind {
        /** All resources of the service are active as configured, and the cluster has not started them. */
        WHOLE,
        /** The same of only some resources. */
        PART,
        /** The resource is in use in another way than configured, like a disk on another mount point. */
        MISPLACED,
        /** A disk or VM has been active beside the cluster's own, so this copy cannot be trusted. */
        DUPLICATE,
        /** The instance is promoted, and the node is not the primary. */
        PROMOTED,
        /** The owner of a paused service no longer runs it, or is no longer promoted. */
        VACATED,
        /** The probe of something that must never run twice has timed out. The cluster does not take charge. */
        HUNG,
        /** The same, but an administrator has said to go on. */
        WAIVED,
        /** Any other probe without an answer. */
        UNKNOWN,
        START_FAILED;

        /** Whether something is active that the cluster has not started. */
        public boolean isStray() {
            return this == WHOLE || this == PART || this == MISPLACED || this == DUPLICATE || this == PROMOTED;
        }
    }

    public boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    public Sighting as(Kind other) {
        return new Sighting(service, node, other, resource, since, version, output);
    }

    public Sighting of(ServiceName other) {
        return new Sighting(other, node, kind, resource, since, version, output);
    }

    /** The resource's path below its service. */
    public String name() {
        return resource.substring(resource.indexOf('/') + 1);
    }

    /** The form that any user may read. */
    public Sighting withoutOutput() {
        return new Sighting(service, node, kind, resource, since, version, "");
    }

    /** The finding as a sentence, without the agent's words. */
    public String words(String nodeName) {
        String name = name();
        return switch (kind) {
            case WHOLE -> service + " runs on " + nodeName + ", where the cluster has not started it";
            case PART, DUPLICATE -> name + " is active on " + nodeName + ", where the cluster has not started it";
            case MISPLACED -> name + " is in use on " + nodeName + " in another way than cluster.conf says";
            case PROMOTED -> name + " is promoted on " + nodeName + ", which is not the primary";
            case VACATED -> service + " no longer runs on " + nodeName;
            case HUNG, WAIVED -> "the probe of " + name + " has timed out on " + nodeName;
            case UNKNOWN -> "the probe of " + name + " has given no answer on " + nodeName;
            case START_FAILED -> "its last start on " + nodeName + " has failed";
        };
    }
}

package org.quorate.protocol.rgmanager;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Something that was seen of a service's resource on a node, and that the service's record does not show.
 *
 * @param service  an instance only for a failed start
 * @param node     node id
 * @param resource the path in the service's tree; of several resources, the first
 * @param since    when it was first seen, in seconds since 1970; 0 in a prediction
 * @param version  of the cluster.conf that defined the resource
 * @param output   the agent's words, which only root may read
 * @param found    the path of each resource that it is about, with the identity that its agent has told. Release 0.5.0
 *                 names none
 */
public record Sighting(ServiceName service, int node, Kind kind, String resource, long since, int version,
        String output, Credence credence, SortedMap<String, String> found) {
    /** Stands for the identity of a resource whose probe has given no answer. */
    public static final String UNANSWERED = "?";

    /** How far a sighting counts. The names are stored. */
    public enum Credence {
        /** It is about the service's own disk, volume group, VM, address or instance, or about no copy at all. */
        FULL,
        /** Only a name matches, as when a script's status succeeds. Something else may have caused that. */
        NAME_ONLY,
        /** The same on a node that the failover domain rules out. It follows from cluster.conf, and is not stored. */
        OUT_OF_DOMAIN,
        /** All standbys give that answer, or it has outlasted the cluster's own stop. */
        DOUBTED,
        /** The name means another object on that node than on the owner. */
        NAMESAKE,
        /** An administrator has said that it is not to count. */
        OVERRULED
    }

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
        /** The probe of something that must never run twice has timed out or failed. No order starts it. */
        HUNG,
        /** The same, but an administrator has said to go on. */
        WAIVED,
        /** Any other probe without a clear answer. */
        UNKNOWN,
        START_FAILED;

        /** Whether something is active that the cluster has not started. */
        public boolean isStray() {
            return this == WHOLE || this == PART || this == MISPLACED || this == DUPLICATE || this == PROMOTED;
        }
    }

    /** One that release 0.5.0 has stored has neither of the last two. */
    public Sighting {
        credence = credence == null ? Credence.FULL : credence;
        found = Collections.unmodifiableSortedMap(found == null ? new TreeMap<>() : new TreeMap<>(found));
    }

    /** A sighting that is fully believed, and has no identities. */
    public Sighting(ServiceName service, int node, Kind kind, String resource, long since, int version, String output) {
        this(service, node, kind, resource, since, version, output, Credence.FULL, null);
    }

    public boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    public boolean has(Credence... credences) {
        return List.of(credences).contains(credence);
    }

    /** Whether the service's own object is active where the cluster has not started it. */
    public boolean isIdentifiedCopy() {
        return kind.isStray() && credence == Credence.FULL;
    }

    /** The paths of all resources that it is about. */
    public List<String> resources() {
        return found.isEmpty() ? List.of(resource) : List.copyOf(found.keySet());
    }

    public Sighting as(Kind other) {
        return new Sighting(service, node, other, resource, since, version, output, credence, found);
    }

    public Sighting as(Credence other) {
        return new Sighting(service, node, kind, resource, since, version, output, other, found);
    }

    public Sighting of(ServiceName other) {
        return new Sighting(other, node, kind, resource, since, version, output, credence, found);
    }

    public Sighting undated() {
        return new Sighting(service, node, kind, resource, 0, version, output, credence, found);
    }

    /** The resource's path below its service. */
    public String name() {
        return resource.substring(resource.indexOf('/') + 1);
    }

    /** The form that any user may read. */
    public Sighting withoutOutput() {
        return new Sighting(service, node, kind, resource, since, version, "", credence, found);
    }

    /** The agent's words and the identity that it has told, if there are any. */
    public Optional<String> details() {
        String identity = found.getOrDefault(resource, UNANSWERED);
        // The last mark is the one that people know, such as a UUID.
        String told = identity.isEmpty() || identity.equals(UNANSWERED) ? ""
                : " (" + identity.substring(identity.lastIndexOf(' ') + 1) + ")";
        return Optional.of(output).filter(text -> !text.isEmpty()).map(text -> text + told);
    }

    /** What a person does on its node to end a stray copy. A disk that is in use may be only open. */
    public String remedy() {
        if (kind != Kind.MISPLACED || !List.of("fs", "clusterfs", "lvm", "ocf").contains(type())) {
            return remover() + " it there by hand";
        }
        return (type().equals("ocf") ? "unmount or deactivate" : remover())
                + " it there by hand, or end the program that has its disk open";
    }

    /** The type of the last resource in the path. A name may have a slash too, as an address does. */
    private String type() {
        return resource.replaceFirst("^.*/(?=[a-z][\\w-]*:)", "").split(":", 2)[0];
    }

    private String remover() {
        if (kind == Kind.WHOLE || kind == Kind.PROMOTED) {
            return kind == Kind.WHOLE ? "stop" : "demote";
        }
        return switch (type()) {
            case "ip" -> "remove";
            case "fs", "netfs", "clusterfs" -> "unmount";
            case "lvm" -> "deactivate";
            default -> "stop";
        };
    }

    /** The finding as a sentence, without the agent's words. */
    public String words(String nodeName) {
        String name = name();
        if (credence == Credence.NAMESAKE) {
            return name + " means another object on " + nodeName + " than on the other nodes";
        }
        if (credence == Credence.DOUBTED) {
            return "the status check of " + name + " is not believed on " + nodeName;
        }
        return switch (kind) {
            case WHOLE -> service + " runs on " + nodeName + ", where the cluster has not started it";
            case PART, DUPLICATE -> name + " is active on " + nodeName + ", where the cluster has not started it";
            case MISPLACED -> name + " is in use on " + nodeName + " in another way than cluster.conf says";
            case PROMOTED -> name + " is promoted on " + nodeName + ", which is not the primary";
            case VACATED -> service + " no longer runs on " + nodeName;
            case HUNG, WAIVED -> "the probe of " + name + " has timed out or failed on " + nodeName;
            case UNKNOWN -> "the probe of " + name + (credence == Credence.FULL ? " has given no answer on "
                    : " says neither running nor stopped on ") + nodeName;
            case START_FAILED -> "its last start on " + nodeName + " has failed";
        };
    }
}

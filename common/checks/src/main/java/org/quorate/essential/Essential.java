package org.quorate.essential;

import org.quorate.config.xml.Problem;

/**
 * Something that a node lives on.
 *
 * @param whose completes "it is", as in "the address of node node2"
 * @param node  the node that has it; empty if that is every node, or another machine
 */
public record Essential(Claim claim, String whose, String node) {
    /** Says whose it is, after the name of a resource that claims it. */
    public String predicate() {
        String value = Problem.quoted(claim.value());
        return switch (claim.kind()) {
            case ADDRESS -> "has " + whose;
            case MOUNT_POINT -> "mounts on " + value + ", " + whose;
            case DEVICE, VOLUME_GROUP, UNIT, SCRIPT -> "names " + value + ", " + whose;
        };
    }

    /** What to do about a resource that claims it. */
    public String remedy() {
        return switch (claim.kind()) {
            case ADDRESS -> "a service needs an address that nothing else has, so correct one of the two";
            case DEVICE -> "name a shared disk by its UUID, or keep the service off that node with a restricted domain";
            case VOLUME_GROUP -> "use a volume group of its own on shared storage";
            case MOUNT_POINT -> "choose a directory that only the service uses";
            case UNIT, SCRIPT -> "remove the resource, since the cluster would stop it on every other node";
        };
    }
}

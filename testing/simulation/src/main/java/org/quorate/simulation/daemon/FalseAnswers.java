package org.quorate.simulation.daemon;

import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.protocol.cman.NodeId;
import org.quorate.rgmanager.core.part.Identity;

/** The answers that are not about the cluster's resource: those for a namesake, and those of a lying script. */
public final class FalseAnswers {
    /** By resource, the nodes on which its name means an object of their own. */
    private final SortedMap<String, SortedMap<NodeId, Namesake>> namesakes = new TreeMap<>();
    /** By script, the exit code of its status on a node where its program does not run; empty for the truth. */
    private final SortedMap<String, Function<NodeId, OptionalInt>> lies = new TreeMap<>();
    private boolean alike;

    /** The ways in which a node uses its own disk or VM. No agent ends that use. */
    public enum Namesake {
        /** On another mount point than cluster.conf gives the shared disk. */
        ELSEWHERE,
        /** Just as cluster.conf says, so that the agent's start has nothing to do. */
        IN_PLACE
    }

    /** From now on, the resource's name means another object on this node. */
    public void add(NodeId node, String resource, Namesake namesake) {
        namesakes.computeIfAbsent(resource, _ -> new TreeMap<>()).put(node, namesake);
    }

    public boolean hasNamesake(NodeId node, String resource) {
        return namesakes.containsKey(resource) && namesakes.get(resource).containsKey(node);
    }

    /** From now on, a script's status may give another exit code on the nodes where its program does not run. */
    public void lie(String script, Function<NodeId, OptionalInt> answer) {
        lies.put(script, answer);
    }

    public boolean lies(String resource) {
        return lies.containsKey(resource);
    }

    /** From now on, probes give a namesake the identity of the shared object. */
    public void confuseIdentities() {
        alike = true;
    }

    /** The exit code of a call for a resource that does not run on that node; empty if the agent tells the truth. */
    OptionalInt exitCode(NodeId node, String resource, String operation) {
        if (!hasNamesake(node, resource)) {
            return lies(resource) && operation.equals("status") ? lies.get(resource).apply(node) : OptionalInt.empty();
        }
        return OptionalInt.of(namesakes.get(resource).get(node) == Namesake.IN_PLACE ? 0 : switch (operation) {
            case "probe" -> ServiceAgents.MISPLACED;
            case "start" -> ServiceAgents.FAILED;
            case "stop" -> 0;
            default -> ServiceAgents.NOT_RUNNING;
        });
    }

    /** What a probe says of the object behind a resource's name, whether that is active or not. */
    Identity identity(NodeId node, String resource) {
        if (!resource.startsWith("fs:") && !resource.startsWith("vm:")) {
            return Identity.UNKNOWN;
        }
        return new Identity("uuid=" + resource + (hasNamesake(node, resource) && !alike ? "@" + node.number() : ""));
    }
}

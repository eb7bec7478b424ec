package org.quorate.config.fence;

import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.xml.Element;

/**
 * The agent {@code fence_pcmk}, by which a cluster.conf of RHEL 6 leaves fencing to Pacemaker. Such a file gives only
 * the membership. The agent is never used here, because it has no Pacemaker to ask.
 */
public final class PacemakerRedirect {
    /** Why the agent fences nothing, after its name. */
    public static final String REFUSAL = "only passes fencing on to Pacemaker";
    /** What a file with this agent is. */
    public static final String FINDING = "this is the cluster.conf of a Pacemaker cluster: fence_pcmk fences nothing"
            + " here, and the real fence devices and services are in the CIB";
    /** What to do with such a file. */
    public static final String REMEDY = "save the CIB with 'cibadmin -Q > cib.xml', and run 'ccs_tool import cib.xml"
            + " cluster.conf'";

    private PacemakerRedirect() {}

    /** Whether it is this agent, by its name or path. */
    public static boolean isAgent(String agent) {
        return agent.equals("fence_pcmk") || agent.endsWith("/fence_pcmk");
    }

    /** The first {@code fencedevice} with this agent that a node's method uses. */
    public static Optional<Element> in(Element cluster) {
        var used = cluster.children("clusternodes").flatMap(all -> all.children("clusternode"))
                .flatMap(node -> node.children("fence")).flatMap(fence -> fence.children("method"))
                .flatMap(method -> method.children("device")).map(device -> device.attribute("name", ""))
                .collect(Collectors.toSet());
        return cluster.children("fencedevices").flatMap(all -> all.children("fencedevice"))
                .filter(device -> isAgent(device.attribute("agent", "")) && used.contains(device.attribute("name", "")))
                .findFirst();
    }
}

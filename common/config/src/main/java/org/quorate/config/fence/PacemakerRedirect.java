package org.quorate.config.fence;

import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/**
 * The agent {@code fence_pcmk}, by which a cluster.conf of RHEL 6 leaves fencing to Pacemaker. Such a file gives only
 * the membership. The agent is never used here, because it has no Pacemaker to ask.
 */
public final class PacemakerRedirect {
    /** Why the agent fences nothing, after its name. */
    public static final String REFUSAL = "only passes fencing on to Pacemaker";
    private static final String FINDING = "this is the cluster.conf of a Pacemaker cluster: fence_pcmk fences nothing"
            + " here, and the real fence devices and services are in the CIB";
    private static final String REMEDY = "save the CIB with 'cibadmin -Q > cib.xml', and run 'ccs_tool import cib.xml"
            + " cluster.conf'";

    private PacemakerRedirect() {}

    /** Whether it is this agent, by its name or path. */
    public static boolean isAgent(String agent) {
        return agent.equals("fence_pcmk") || agent.endsWith("/fence_pcmk");
    }

    /** The one warning about a file in which a node's method uses this agent, at the first such {@code fencedevice}. */
    public static Optional<Problem> warning(Element cluster) {
        var problems = new Problems();
        firstInUse(cluster).ifPresent(device -> problems.warning(device, "fence-pacemaker", FINDING, REMEDY));
        return problems.inOrder().stream().findFirst();
    }

    private static Optional<Element> firstInUse(Element cluster) {
        var used = cluster.children("clusternodes").flatMap(all -> all.children("clusternode"))
                .flatMap(node -> node.children("fence")).flatMap(fence -> fence.children("method"))
                .flatMap(method -> method.children("device")).map(device -> device.attribute("name", ""))
                .collect(Collectors.toSet());
        return cluster.children("fencedevices").flatMap(all -> all.children("fencedevice"))
                .filter(device -> isAgent(device.attribute("agent", "")) && used.contains(device.attribute("name", "")))
                .findFirst();
    }
}

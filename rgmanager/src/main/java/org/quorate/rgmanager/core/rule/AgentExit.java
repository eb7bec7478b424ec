package org.quorate.rgmanager.core.rule;

import java.util.List;
import org.quorate.agents.OcfName;

/** The exit codes of agents; anything but 0 is a failure. */
public final class AgentExit {
    /** The program that the agent drives is not on this node. */
    public static final int NOT_INSTALLED = 5;
    /** What is configured cannot be done, here or elsewhere. */
    public static final int NOT_CONFIGURED = 6;
    /** It does not run, and nothing of it: said by those of the Open Cluster Framework and by those that migrate. */
    public static final int NOT_RUNNING = 7;

    /** The check of a promoted resource: it works. */
    public static final int PROMOTED = 8;
    /** The check of a promoted resource: it has failed. */
    public static final int PROMOTED_FAILED = 9;
    /** The action {@code probe}: the resource is in use, but not as configured. */
    public static final int MISPLACED = 160;
    /** Any action of the suite's agents: the resource is something that the node lives on, and was left alone. */
    public static final int ESSENTIAL = 161;
    /** In place of the probe before a start: the disk that it has found is not the resource's. No agent gives it. */
    public static final int OTHER_DISK = -2;
    /** It works, but not as it should; OCF 1.1. */
    public static final int DEGRADED = 190;
    /** A promoted resource works, but not as it should; OCF 1.1. */
    public static final int PROMOTED_DEGRADED = 191;

    private static final int INVALID_ARGUMENTS = 2;
    private static final List<String> TEXTS = List.of("success", "generic error", "invalid argument(s)",
            "function not implemented", "insufficient privileges", "program not installed",
            "program not configured");

    private AgentExit() {}

    /** What a code of an agent for this type of resources means; of the suite's own as rgmanager always logged it. */
    public static String text(String type, int code) {
        if (List.of(OcfName.ELEMENT, "systemd").contains(type) && code == NOT_RUNNING) {
            return "not running";
        }
        if (type.equals(OcfName.ELEMENT) && isPromoted(code)) {
            return code == PROMOTED_FAILED ? "promoted and failed" : "promoted";
        }
        return code >= 0 && code < TEXTS.size() ? TEXTS.get(code) : "unspecified";
    }

    /** Whether the agent, or the shell that runs it, says that it cannot operate the resource on this node. */
    public static boolean isUnusable(int code) {
        return code >= 2 && code <= NOT_CONFIGURED || code == 126 || code == 127;
    }

    /** Whether the probe of an OCF agent says that the resource's program or files are not on this node. */
    public static boolean isAbsent(int code) {
        return code == INVALID_ARGUMENTS || code == NOT_INSTALLED;
    }

    /** Whether a check with this result says that the resource is promoted. */
    public static boolean isPromoted(int code) {
        return code == PROMOTED || code == PROMOTED_FAILED || code == PROMOTED_DEGRADED;
    }
}

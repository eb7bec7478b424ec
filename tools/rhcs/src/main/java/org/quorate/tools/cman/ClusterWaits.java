package org.quorate.tools.cman;

import java.util.ArrayList;
import java.util.List;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Member;

/** The reasons why a node cannot start services yet, each with its remedy. All status commands print these. */
public final class ClusterWaits {
    private static final String FENCE_DOMAIN = TakeoverWait.FENCE_DOMAIN;
    private static final String MANAGERS = "rgmanager";

    private ClusterWaits() {}

    /**
     * The reasons, each worded to follow "Waiting for:".
     *
     * @param managerRuns whether rgmanager runs on this node; only then does the node need the fence domain
     */
    public static List<String> of(CmanReply.Status status, boolean managerRuns) {
        var waits = new ArrayList<String>();
        if (!status.waitsFor().isEmpty()) {
            waits.add(status.waitsFor());
        }
        var epoch = status.present();
        if (!epoch.mayFence()) {
            // Advice about fencing would mislead.
            return waits;
        }
        boolean outside = epoch.members().stream().anyMatch(member -> member.id().number() == status.nodeId()
                && !isIn(FENCE_DOMAIN, member) && !isIn(MANAGERS, member));
        boolean nobodyFences = epoch.members().stream().noneMatch(member -> isIn(FENCE_DOMAIN, member));
        if (managerRuns && outside || nobodyFences && !epoch.victims().isEmpty()) {
            waits.add("the fence domain, which this node has not joined; start fenced and run fence_tool join");
        }
        boolean waiting = TakeoverWait.isOn(epoch);
        for (String name : TakeoverWait.unfenced(epoch)) {
            waits.add("fencing of " + name + (waiting ? ", unless it joins" : "")
                    + "; see fence_tool ls; only if it cannot be fenced, make sure that it is off and run"
                    + " fence_ack_manual " + name
                    + (waiting ? "; or " + TakeoverWait.override(epoch) : ""));
        }
        return waits;
    }

    private static boolean isIn(String group, Member member) {
        return member.groups().containsKey(group);
    }
}

package org.quorate.tools.cman;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.api.dlm.DlmReply;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.tools.cli.Printf;

/** The output of {@code cman_tool services} and {@code group_tool ls}: the groups that this node's daemons are in. */
public final class ServicesText {
    private static final int NARROWEST_NAME = 5;
    private static final String WAITS_FOR_OTHERS = "FAIL_ALL_STOPPED";

    private ServicesText() {}

    /**
     * The groups.
     *
     * @param lockspaces those that dlmd has open here, if it says so
     */
    public static List<DaemonGroup> groups(CmanReply.Status status, Optional<List<DlmReply.Lockspace>> lockspaces) {
        var epoch = status.present();
        var here = epoch.member(new NodeId(status.nodeId()));
        var groups = new ArrayList<DaemonGroup>();
        if (here.filter(member -> member.isIn("fence")).isPresent()) {
            var members = members(epoch, "fence");
            groups.add(new DaemonGroup("fence", 0, "default", id(groups, members), members, !epoch.quorate()
                    ? WAITS_FOR_OTHERS : epoch.victims().isEmpty() ? DaemonGroup.STABLE : "FAIL_START_WAIT"));
        }
        if (lockspaces.isPresent()) {
            for (var space : lockspaces.get()) {
                groups.add(new DaemonGroup("dlm", 1, space.name(), id(groups, space.members()), space.members(),
                        state(epoch, space)));
            }
        } else if (here.filter(member -> member.isIn("dlm")).isPresent()) {
            // cmand knows the group of the lock daemons, not their lockspaces; rgmanager's is the one that is there.
            var members = members(epoch, "dlm");
            groups.add(new DaemonGroup("dlm", 1, here.get().isIn("rgmanager")
                    ? "rgmanager" : "dlm", id(groups, members),
                    members, epoch.quorate() ? DaemonGroup.STABLE : WAITS_FOR_OTHERS));
        }
        return groups;
    }

    private static String state(Epoch epoch, DlmReply.Lockspace space) {
        boolean fencing = !space.waitsFor().isEmpty() || !epoch.quorate();
        return fencing ? WAITS_FOR_OTHERS : space.granting() ? DaemonGroup.STABLE : "JOIN_START_WAIT";
    }

    /** As the original counts: groups in the upper half, the node that made them in the lower. */
    private static int id(List<DaemonGroup> before, List<Integer> members) {
        return before.size() + 1 << 16 | (members.isEmpty() ? 0 : members.getFirst());
    }

    private static List<Integer> members(Epoch epoch, String group) {
        return epoch.groupMembers(group).stream().map(NodeId::number).toList();
    }

    /**
     * The table.
     *
     * @param event what {@code -v} shows of a group that is not stable: node, number of the event, progress
     */
    public static String of(List<DaemonGroup> groups, Optional<String> event) {
        int width = Math.max(NARROWEST_NAME, groups.stream().mapToInt(row -> row.name().length() + 1).max().orElse(0));
        var text = new StringBuilder(Printf.format("%-16s %-5s %-" + width + "s %-8s %-12s\n",
                "type", "level", "name", "id", event.isPresent() ? "state node id local_done" : "state"));
        for (var group : groups) {
            boolean stable = group.state().equals(DaemonGroup.STABLE);
            text.append(Printf.format("%-16s %-5d %-" + width + "s %08x %-12s\n", group.type(),
                    group.level(), group.name(), group.id(), group.state() + (stable ? "" : event.orElse(""))));
            text.append(group.members().stream().map(String::valueOf).collect(Collectors.joining(" ", "[", "]\n")));
        }
        return text.toString();
    }
}

package org.quorate.tools.lock;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.quorate.api.dlm.DlmReply;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.tools.cli.Printf;

/**
 * The output of {@code dlm_tool ls}.
 *
 * @param epoch    as cmand tells it
 * @param allNodes whether each node is shown, too
 */
public record LockspacesText(Epoch epoch, boolean allNodes) {
    static final int STOPPED = 4;

    /** The part that a node has in a lockspace, and whether that lockspace is started. */
    record Part(boolean member, boolean victim, boolean started) {}

    /** What a lockspace waits for; the number and the word are dlm_controld's. */
    private enum Wait {
        NOTHING(0, ""), FENCING(1, "fencing"), QUORUM(2, "quorum");

        private final int condition;
        private final String word;

        Wait(int condition, String word) {
            this.condition = condition;
            this.word = word;
        }
    }

    /** All of them, then the entries of the kernel's; nothing where there is none. */
    public String of(List<DlmReply.Lockspace> lockspaces, String ofKernel) {
        return lockspaces.isEmpty() && ofKernel.isEmpty() ? "" : lockspaces.stream().map(this::one)
                .collect(Collectors.joining("", "dlm lockspaces\n", ofKernel));
    }

    private String one(DlmReply.Lockspace space) {
        String members = space.members().stream().map(id -> id + " ").collect(Collectors.joining());
        var text = new StringBuilder();
        line(text, "name          %s", space.name());
        line(text, "id            0x%08x", id(space.name()));
        line(text, "flags         0x%08x %s", space.granting() ? 0 : STOPPED, space.granting() ? "" : "kern_stop");
        line(text, "change        %s", change(space));
        line(text, "members       %s", members);
        var wait = !space.waitsFor().isEmpty() ? Wait.FENCING : epoch.quorate() ? Wait.NOTHING : Wait.QUORUM;
        if (!space.granting() || wait != Wait.NOTHING) {
            line(text, "new change    %s", change(space));
            line(text, "new status    wait_messages %d wait_condition %d %s", wait == Wait.NOTHING ? 1 : 0,
                    wait.condition, wait.word);
            line(text, "new members   %s", members);
        }
        if (allNodes) {
            line(text, "all nodes");
            nodes(space).forEach(node -> node(text, epoch, node, new Part(space.members().contains(node),
                    space.waitsFor().contains(node), space.granting()), space.epoch()));
        }
        return text.append('\n').toString();
    }

    private String change(DlmReply.Lockspace space) {
        return change(epoch, space.members(), space.epoch());
    }

    static String change(Epoch epoch, List<Integer> members, long sequence) {
        long joined = epoch.joined().stream().filter(node -> members.contains(node.number())).count();
        long failed = epoch.left().stream().filter(node -> !node.clean()).count();
        return Printf.format("member %d joined %d remove %d failed %d seq %d,%d", members.size(),
                joined, epoch.left().size(), failed, sequence, sequence);
    }

    private static TreeSet<Integer> nodes(DlmReply.Lockspace space) {
        var nodes = new TreeSet<>(space.members());
        nodes.addAll(space.waitsFor());
        return nodes;
    }

    static void node(StringBuilder text, Epoch epoch, int node, Part part, long sequence) {
        boolean member = part.member();
        boolean victim = part.victim();
        long since = epoch.victims().stream().filter(one -> one.id().equals(new NodeId(node)))
                .mapToLong(one -> one.failedAt()).findFirst().orElse(0);
        line(text, "nodeid %d member %d failed %d start %d seq_add %d seq_rem %d check %s", node, member ? 1 : 0,
                victim ? 1 : 0, member && part.started() ? 1 : 0, member ? sequence : 0, since,
                victim ? "fence" : epoch.quorate() ? "none" : "quorum");
    }

    /** As dlm_controld numbers lockspaces: the checksum of its group's name and the zero byte behind that. */
    static int id(String name) {
        var sum = new CRC32();
        sum.update(("dlm:ls:" + name + "\0").getBytes(StandardCharsets.UTF_8));
        return (int) sum.getValue();
    }

    static void line(StringBuilder text, String format, Object... values) {
        text.append(Printf.format(format, values)).append('\n');
    }
}

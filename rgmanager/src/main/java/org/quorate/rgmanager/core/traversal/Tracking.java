package org.quorate.rgmanager.core.traversal;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.quorate.rgmanager.core.part.PartNames;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.rule.AgentApi;
import org.quorate.rgmanager.core.rule.OcfRule;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.Role;
import org.quorate.rgmanager.core.tree.TreeNode;

/** What becomes of the processes of an agent call. */
public sealed interface Tracking {
    /** They belong to no resource: the call is a probe, or its object is the kernel's, libvirt's or systemd's. */
    record None() implements Tracking {}

    /**
     * They are the resource's.
     *
     * @param checkLies whether its status check is known to succeed while it is stopped
     */
    record Joined(boolean checkLies) implements Tracking {}

    /**
     * The call is a stop, which has ended only when all processes of the resource have.
     *
     * @param limit   from the agent's success until they are killed
     * @param mayRun  false if the stop is a precaution, and nothing of the resource is known to run here
     * @param api     gives the agent's exit code its meaning
     * @param check   tells whether the program runs where the cluster does not see it
     * @param mayHang whether it has a health check, which finds programs that obey no stop; so a stop that fails is
     *                repeated after a kill
     */
    record Ending(Duration limit, boolean mayRun, AgentApi api, Optional<RunAgent> check, boolean mayHang)
            implements Tracking {
        /** As long as systemd waits for a unit. */
        private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(90);
        private static final Duration NO_LIMIT = Duration.ofDays(365);

        /** Whether the agent says by this code that it has stopped the resource. */
        public boolean isSuccess(int exitCode) {
            return api.meaning("stop", exitCode) == 0;
        }

        /** The same with a limit of at most this length. */
        public Ending within(Duration most) {
            return new Ending(Collections.min(List.of(limit, most)), mayRun, api, check, mayHang);
        }

        /** The same for a resource whose status check proves nothing. */
        public Ending unchecked() {
            return new Ending(limit, mayRun, api, Optional.empty(), mayHang);
        }

        Ending withCheck(UnaryOperator<RunAgent> change) {
            return new Ending(limit, mayRun, api, check.map(change), mayHang);
        }

        private static Ending of(TreeNode node, ActionRule stop) {
            boolean meant = stop.meant() || node.enforceTimeouts() && !stop.timeout().isZero();
            boolean mayRun = node.footprint().mayRun();
            // An instance's check has effects, and the agent of an address or a disk has asked the kernel itself.
            var check = Optional.of(node).filter(_ -> mayRun && node.role() == Role.PLAIN
                    && PartNames.exclusive(node).isEmpty()).flatMap(RunAgent::search);
            return new Ending(!meant ? DEFAULT_LIMIT : stop.timeout().isZero() ? NO_LIMIT : stop.timeout(), mayRun,
                    node.resource().rule().api(), check.map(call -> call.asProbe().identifying()),
                    mayRun && node.health().isPresent());
        }
    }

    /** The rule for one action of a resource. */
    static Tracking of(TreeNode node, ActionRule action) {
        var rule = node.resource().rule();
        if (rule.probes() || rule.noOp() || isMountOrExport(node)) {
            return new None();
        }
        boolean ends = action.name().equals("stop") && node.otherUses() == 0
                && !node.keepsProcesses().orElseGet(() -> startsSharedDaemons(node));
        return ends ? Ending.of(node, action) : new Joined(false);
    }

    private static boolean isMountOrExport(TreeNode node) {
        return List.of("clusterfs", "netfs", "nfsclient", "nfsexport", "nfsserver").contains(node.resource().type());
    }

    /** The tools of these agents start daemons of the whole node on demand, such as rpc.statd, dmeventd or iscsid. */
    private static boolean startsSharedDaemons(TreeNode node) {
        return node.resource().rule().api() == AgentApi.OCF && node.value(OcfRule.VARIANT).filter(List.of("Filesystem",
                "LVM", "LVM-activate", "Raid1", "mdraid", "iscsi", "nfsserver", "exportfs", "podman")::contains)
                .isPresent();
    }
}

package org.quorate.tools.pacemaker.resource;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.tools.pacemaker.cib.Agent;
import org.quorate.tools.pacemaker.cib.Resource;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;
import org.quorate.tools.pacemaker.output.Tag;

/**
 * The use that a CIB makes of the kernel's lock manager.
 *
 * @param users the primitives that are converted and need it: GFS2, lvmlockd and its volumes
 */
public record KernelLocks(List<Resource> users) {
    private static final Set<String> CONTROLLERS = Set.of("controld", "dlm", "dlm_controld");
    private static final Set<String> LVM_DAEMONS = Set.of("lvmlockd", "lvm2-lvmlockd", "lvmlocks");

    /** The use by these resources, without those that the validator has refused. */
    public static KernelLocks of(List<Resource> resources, Map<Origin, String> refused) {
        return new KernelLocks(resources.stream().filter(one -> ClusterFileSystem.isOne(one) || isOfLvm(one))
                .filter(one -> !refused.containsKey(one.origin())
                        && one.lineage().allMatch(part -> Obstacles.of(part).isEmpty())).toList());
    }

    /** Whether a resource is dlm_controld or lvmlockd, which run outside the services here. */
    public static boolean isDaemon(Resource resource) {
        return CONTROLLERS.contains(program(resource.agent())) || LVM_DAEMONS.contains(program(resource.agent()));
    }

    /** The note on a daemon: what does its work now. */
    public static String successor(Resource daemon) {
        // As a resource, lvmlockd could not stop while it has a lockspace, and its node would be fenced.
        return CONTROLLERS.contains(program(daemon.agent())) ? "dlmd does the work of dlm_controld on every node"
                : "lvmlockd runs outside the cluster, so enable and start lvmlockd.service on each node";
    }

    private static String program(Agent agent) {
        return agent.type().replaceFirst("\\.service$", "");
    }

    private static boolean isOfLvm(Resource resource) {
        return LVM_DAEMONS.contains(program(resource.agent())) || resource.agent().isOcf("LVM-activate")
                && resource.parameters().word("vg_access_mode", "").equals("lvmlockd");
    }

    public boolean isUsed() {
        return !users.isEmpty();
    }

    /** The {@code dlm} element, which shared LVM needs. A {@code clusterfs} turns the locks on by itself. */
    public Optional<Tag> tag() {
        return Optional.of(new Tag("dlm").set("kernel", 1)).filter(_ -> users.stream().anyMatch(KernelLocks::isOfLvm));
    }

    /** Says once what the administrator must know before the switch. */
    public void warn(Notes notes) {
        users.stream().findFirst().ifPresent(first -> notes.approximated(first.origin(), "GFS2 and shared LVM are"
                + " experimental in Quorate. Unmount the file systems and deactivate the volumes on all nodes before"
                + " Quorate starts on any, because two cluster stacks on one disk destroy its data"));
    }
}

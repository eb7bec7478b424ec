package org.quorate.config;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.schema.SchemaSection;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/**
 * Whether a cluster uses the kernel's lock manager, which GFS2 and shared LVM need, and whether it may. dlmd and the
 * validator both go by this. A refusal stops no daemon, since release 0.5.0 accepted such files.
 */
public final class KernelLocking {
    /** The TCP port between the kernels. Their usual port, 21064, is dlmd's. */
    public static final int PORT = 21065;
    /** The group of cman that a dlmd joins once it controls its kernel. It stays in it until it ends. */
    public static final String GROUP = "kernel";

    /** The kernel splits a lock table at the first colon, and rewrites its slashes. */
    private static final Pattern NAME_IN_LOCK_TABLE = Pattern.compile("[\\p{Graph}&&[^:/]]+");

    private final ClusterConfig config;
    private final List<Element> fileSystems;

    private KernelLocking(ClusterConfig config) {
        this.config = config;
        fileSystems = config.root().children("rm").flatMap(KernelLocking::subtree).filter(KernelLocking::mayBeGfs)
                .toList();
    }

    public static KernelLocking of(ClusterConfig config) {
        return new KernelLocking(config);
    }

    /** Whether the file has a {@code clusterfs} that is not OCFS2, or {@code <dlm kernel="1"/>}. */
    public boolean wanted() {
        return !fileSystems.isEmpty()
                || SchemaSection.of(Section.of(config.root(), new Problems()).child("dlm")).flag("kernel");
    }

    /** Why it is wanted and must stay off: one line with the remedy. */
    public Optional<String> refusal() {
        return wanted() ? obstacles().stream().findFirst().map(one -> one.what() + "; " + one.remedy())
                : Optional.empty();
    }

    /** Whether it is wanted and not refused, so that dlmd runs its controller. */
    public boolean isOn() {
        return wanted() && obstacles().isEmpty();
    }

    /** The definitions of the {@code clusterfs} resources that need it. */
    public List<Element> fileSystems() {
        return fileSystems;
    }

    /** The errors that the file has if it is wanted. */
    public List<Problem> obstacles() {
        var problems = new Problems();
        // OCFS2 has its own lock manager, and only the attribute tells it from GFS2.
        String unlessOcfs = fileSystems.stream().anyMatch(one -> one.attribute("fstype", "").isEmpty())
                ? ". If a <clusterfs> is OCFS2, give it fstype=\"ocfs2\" instead" : "";
        if (!fileSystems.isEmpty() && !NAME_IN_LOCK_TABLE.matcher(config.name()).matches()) {
            problems.error(config.root(), "kernel-cluster-name", "the lock table of GFS2 cannot hold the cluster name "
                    + Problem.quoted(config.name()), "use only letters, digits, - and _" + unlessOcfs);
        }
        boolean selfFencing = WatchdogConfig.of(config).isPresent();
        for (var node : config.root().children("clusternodes").flatMap(all -> all.children("clusternode")).toList()) {
            String name = node.attribute("name", "");
            if (!selfFencing && config.node(name).filter(KernelLocking::lacksFencing).isPresent()) {
                problems.error(node, "kernel-unfenced", "GFS2 and shared LVM need fencing, but clusternode "
                        + Problem.quoted(name) + " has no automatic fence method",
                        "add one, or set watchdog in <fence_daemon>" + unlessOcfs);
            }
            node.child("altname").ifPresent(altname -> problems.error(altname, "kernel-altname",
                    "GFS2 and shared LVM cannot use a second link, but clusternode " + Problem.quoted(name)
                            + " has an altname", "remove it, and bond the interfaces" + unlessOcfs));
        }
        return problems.inOrder();
    }

    private static boolean lacksFencing(NodeConfig node) {
        return node.methods().stream().noneMatch(FenceMethod::isAutomatic);
    }

    /** Like rgmanager, it accepts the name of the element in any letter case. */
    private static boolean mayBeGfs(Element resource) {
        return resource.name().equalsIgnoreCase("clusterfs") && resource.attribute("ref").isEmpty()
                && !resource.attribute("fstype", "").equals("ocfs2");
    }

    private static Stream<Element> subtree(Element top) {
        return Stream.concat(Stream.of(top), top.children().stream().flatMap(KernelLocking::subtree));
    }
}

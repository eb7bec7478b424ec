package org.quorate.config.validation;

import java.util.List;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.config.exclusive.Mounts;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/** The rules for GFS2 and shared LVM, which need the kernel's lock manager. */
public final class KernelRules {
    private KernelRules() {}

    static void check(ClusterConfig config, Problems problems) {
        var locking = KernelLocking.of(config);
        if (locking.wanted()) {
            locking.obstacles().forEach(one ->
                    problems.add(one.at(), one.severity(), one.code(), one.what(), one.remedy()));
        }
        if (locking.isOn() && !locking.fileSystems().isEmpty() && !config.name().matches("[\\w-]+")) {
            problems.warning(config.root(), "kernel-cluster-name", "mkfs.gfs2 refuses the cluster name "
                    + Problem.quoted(config.name()), "for a new file system, use only letters, digits, - and _");
        }
        locking.fileSystems().forEach(mount -> checkFileLocks(mount, problems));
        for (var ocf : config.root().children("rm").flatMap(ServiceSettings::subtree)
                .filter(KernelRules::isOcfWithKernelLocks).toList()) {
            checkFileLocks(ocf, problems);
            if (!locking.wanted()) {
                problems.warning(ocf, "kernel-off", subject(ocf) + " needs the kernel's lock manager, which is off",
                        "add <dlm kernel=\"1\"/>");
            }
        }
    }

    /**
     * Why an update is unsafe, a line each. The validator passes a file without the last {@code clusterfs}, but the
     * file system may stay mounted.
     *
     * @param controlled whether a member's dlmd still controls its kernel
     */
    public static List<String> dangers(ClusterConfig now, ClusterConfig next, boolean controlled) {
        var later = KernelLocking.of(next);
        if (later.wanted() || !controlled) {
            return List.of();
        }
        var known = KernelLocking.of(now).obstacles().stream().map(Problem::what).toList();
        return later.obstacles().stream().map(Problem::what).filter(what -> !known.contains(what))
                .map(what -> what + "; they may still be in use, so unmount them and stop their lockspaces on all"
                        + " nodes before you force this").toList();
    }

    private static boolean isOcfWithKernelLocks(Element resource) {
        return Definitions.typeOf(resource).equals("ocf") && switch (resource.attribute("type", "")) {
            case "Filesystem" -> resource.attribute("fstype", "").equals("gfs2")
                    && Mounts.optionWithoutLocks(resource.attribute("options", "")).isEmpty();
            case "LVM-activate" -> resource.attribute("vg_access_mode", "").equals("lvmlockd");
            default -> false;
        };
    }

    private static void checkFileLocks(Element mount, Problems problems) {
        if (Mounts.hasLocalFileLocks(mount.attribute("options", ""))) {
            problems.error(mount, "mount-unlocked", "option \"localflocks\" of " + subject(mount)
                    + " would grant one file lock on several nodes", "remove it"
                    + (mount.attribute("fstype", "").isEmpty() ? ", or write fstype=\"ocfs2\" if it is OCFS2" : ""));
        }
    }

    private static String subject(Element resource) {
        return resource.name() + " " + Problem.quoted(ResourceNaming.nameOf(resource));
    }
}

package org.quorate.health;

import java.util.List;

/**
 * The values of a {@link ProblemKind#FILES_FROZEN}, for programs.
 *
 * @param name     the mount point, or the lockspace if it has none
 * @param nodes    those on which it is frozen
 * @param waitsFor {@code quorum}, {@code fencing}, {@code port}, {@code journal}, {@code disk}, or {@code nodes} for
 *                 their dlmds and kernels
 * @param awaited  the nodes that it waits for, if any are known
 */
public record FrozenFiles(String name, List<String> nodes, long sinceMs, String waitsFor, List<String> awaited) {
    /** Separates the nodes in one name of a problem. No name of a node contains it. */
    static final String BETWEEN = ", ";

    /** Those among the problems of a cluster. */
    public static List<FrozenFiles> of(Health health) {
        return health.problems().stream().filter(one -> one.is(ProblemKind.FILES_FROZEN))
                .map(one -> new FrozenFiles(one.files(), one.frozenNodes(), one.sinceMs(), waitOf(one),
                        one.related().isEmpty() ? List.of() : List.of(one.related().getFirst().split(BETWEEN))))
                .toList();
    }

    private static String waitOf(HealthProblem problem) {
        if (problem.isAdvised(Remedy.AWAIT_QUORUM)) {
            return "quorum";
        } else if (problem.isAdvised(Remedy.FENCE_FOR_FILES)) {
            return "fencing";
        } else if (problem.isAdvised(Remedy.REMOUNT_FOR_JOURNAL)) {
            return "journal";
        } else if (problem.isAdvised(Remedy.REPAIR_DISK_PATH)) {
            return "disk";
        }
        return problem.isAdvised(Remedy.OPEN_KERNEL_PORT) ? "port" : "nodes";
    }
}

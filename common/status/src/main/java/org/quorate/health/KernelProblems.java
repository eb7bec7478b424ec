package org.quorate.health;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.KernelLocking;
import org.quorate.protocol.kernel.KernelReport;
import org.quorate.protocol.kernel.KernelReport.Waiting;

/**
 * The problems of the kernel's lockspaces, which GFS2 and shared LVM use.
 *
 * @param reports   by the names of the members
 * @param disturbed whether quorum is lost or a node is not fenced yet. A wait is no ordinary change then
 */
record KernelProblems(Map<String, KernelReport> reports, boolean disturbed, Optional<ClusterConfig> config) {
    private record OnNode(String node, Waiting waiting) {}

    /** Whether a problem is one of these. They hold without quorum too. */
    static boolean isOne(HealthProblem problem) {
        return problem.is(ProblemKind.FILES_FROZEN, ProblemKind.MOUNT_WAITS, ProblemKind.NO_KERNEL_LOCKS,
                ProblemKind.UNKNOWN_JOURNALS);
    }

    Stream<HealthProblem> all() {
        var frozen = new TreeMap<String, List<OnNode>>();
        waits().filter(one -> one.waiting().frozen()).forEach(one -> frozen.merge(one.waiting().lockspace(),
                List.of(one), (some, more) -> Stream.concat(some.stream(), more.stream()).toList()));
        return Stream.of(frozen.values().stream().filter(nodes -> nodes.stream().anyMatch(this::counts))
                        .map(KernelProblems::frozen),
                waits().filter(one -> !one.waiting().frozen() && counts(one)).map(KernelProblems::mountWaits),
                troubles(), unknownJournals()).flatMap(some -> some);
    }

    private Stream<OnNode> waits() {
        return reports.entrySet().stream()
                .flatMap(report -> report.getValue().waiting().stream().map(one -> new OnNode(report.getKey(), one)));
    }

    private boolean counts(OnNode one) {
        return disturbed || one.waiting().lasting();
    }

    /** The nodes may be at different steps of one change. The earliest step holds up the others. */
    private static HealthProblem frozen(List<OnNode> nodes) {
        var waits = nodes.stream().map(OnNode::waiting).toList();
        var first = waits.stream().min(Comparator.comparing(Waiting::reason)).orElseThrow();
        var awaited = waits.stream().filter(one -> one.reason() == first.reason()).map(Waiting::awaited)
                .flatMap(Collection::stream).distinct().toList();
        String files = waits.stream().map(Waiting::mountPoint).filter(point -> !point.isEmpty()).findFirst()
                .orElse(first.lockspace());
        var problem = ProblemKind.FILES_FROZEN.ofCluster(files,
                String.join(FrozenFiles.BETWEEN, nodes.stream().map(OnNode::node).toList()));
        return explained(problem, first, awaited).since(waits.stream().mapToLong(Waiting::sinceMs).min().orElseThrow());
    }

    private static HealthProblem mountWaits(OnNode one) {
        var waiting = one.waiting();
        return explained(ProblemKind.MOUNT_WAITS.ofNode(one.node(), waiting.lockspace()), waiting, waiting.awaited())
                .since(waiting.sinceMs()).seenBy(one.node());
    }

    private static HealthProblem explained(HealthProblem bare, Waiting waiting, List<String> awaited) {
        var problem = bare.because("the lockspace " + waiting.lockspace() + " waits for "
                + waiting.reason().inWords(awaited));
        String[] names = awaited.isEmpty() ? new String[0]
                : new String[] {String.join(FrozenFiles.BETWEEN, awaited), awaited.getFirst()};
        return switch (waiting.reason()) {
            case QUORUM -> problem.advised(Remedy.AWAIT_QUORUM);
            case PORT -> problem.advised(Remedy.OPEN_KERNEL_PORT, names);
            case FENCING -> awaited.isEmpty() ? problem : problem.advised(Remedy.FENCE_FOR_FILES, names);
            case JOURNAL -> problem.advised(Remedy.REMOUNT_FOR_JOURNAL);
            case DISK -> problem.advised(Remedy.REPAIR_DISK_PATH, names);
            case DAEMONS, RECOVERY, NONE ->
                    awaited.isEmpty() ? problem : problem.advised(Remedy.EXAMINE_AWAITED, names);
        };
    }

    private Stream<HealthProblem> unknownJournals() {
        return reports.entrySet().stream().flatMap(report -> report.getValue().journals().stream().map(one ->
                ProblemKind.UNKNOWN_JOURNALS.ofNode(report.getKey(), one.lockspace()).because("the file system had "
                        + one.known() + " at its mount, and has " + one.present() + " now").seenBy(report.getKey())));
    }

    /** dlmd keeps its complaint until it ends, even after an update has removed the last use of the kernel's locks. */
    private Stream<HealthProblem> troubles() {
        return reports.entrySet().stream().filter(report -> !report.getValue().trouble().isEmpty())
                .filter(_ -> config.map(file -> KernelLocking.of(file).wanted()).orElse(true))
                .map(report -> ProblemKind.NO_KERNEL_LOCKS.ofNode(report.getKey())
                        .because(report.getValue().trouble()).seenBy(report.getKey()));
    }
}

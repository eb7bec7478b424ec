package org.quorate.tools.admin.change;

import java.util.List;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.admin.check.HealthReport;

/** The objection to a stop of services while GFS2 or shared LVM is frozen: a stop that needs it waits for the thaw. */
public record FrozenMounts(List<HealthProblem> problems) {
    /** Asks the members, unless this node's dlmd does not serve the kernel. */
    public static FrozenMounts read(Paths paths) {
        return new FrozenMounts(KernelStatusFile.read(paths).isEmpty() ? List.of()
                : HealthReport.ofPresent(paths, ActiveConfig.DAEMON_LIMIT, System.currentTimeMillis()).health()
                        .problems().stream().filter(problem -> problem.is(ProblemKind.FILES_FROZEN)).toList());
    }

    /** For each freeze, the files, the nodes and the cause. */
    public List<String> lines() {
        return problems.stream().map(problem -> problem.title() + ", because " + problem.cause()).toList();
    }

    /** An objection for each freeze. */
    public Effect effect() {
        return new Effect(List.of(), List.of(), Key.FROZEN_FILES.each(lines().stream()
                .map(line -> line + ", so a service that uses it can neither stop nor start until then").toList()));
    }

    static PlannedChange objectTo(PlannedChange change, Paths paths) {
        var effect = change.effect();
        if (!change.changes() || effect.services().stream().noneMatch(Effect.Service::interrupted)
                || effect.risks().stream().anyMatch(risk -> risk.key() == Key.FROZEN_FILES)) {
            return change;
        }
        return change.with(effect.and(read(paths).effect()));
    }
}

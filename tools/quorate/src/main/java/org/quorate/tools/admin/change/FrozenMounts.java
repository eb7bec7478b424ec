package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.health.Health;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;
import org.quorate.health.Survey;
import org.quorate.health.read.StatusReader;
import org.quorate.protocol.kernel.KernelStatusFile;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;

/** The objection to a stop of services while GFS2 or shared LVM is frozen: a stop that needs it waits for the thaw. */
public record FrozenMounts(List<HealthProblem> problems) {
    /** Asks the members, unless this node's dlmd does not serve the kernel. */
    public static FrozenMounts read(Paths paths) throws IOException {
        if (KernelStatusFile.read(paths).isEmpty()) {
            return new FrozenMounts(List.of());
        }
        try (var reader = new StatusReader(paths,
                new StatusReader.Options(ActiveConfig.PROGRAM, ActiveConfig.DAEMON_LIMIT, Optional.empty()))) {
            return new FrozenMounts(Health.of(Survey.local(reader.read(System.currentTimeMillis(), text -> text)))
                    .problems().stream().filter(problem -> problem.is(ProblemKind.FILES_FROZEN)).toList());
        }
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

    static PlannedChange objectTo(PlannedChange change, Paths paths) throws IOException {
        var effect = change.effect();
        if (!change.changes() || effect.services().stream().noneMatch(Effect.Service::interrupted)
                || effect.risks().stream().anyMatch(risk -> risk.key() == Key.FROZEN_FILES)) {
            return change;
        }
        return change.with(effect.and(read(paths).effect()));
    }
}

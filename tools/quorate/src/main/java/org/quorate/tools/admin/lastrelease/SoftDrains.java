package org.quorate.tools.admin.lastrelease;

import java.util.List;
import org.quorate.config.NodeConfig.Drain;
import org.quorate.health.HealthProblem;
import org.quorate.health.ProblemKind;

/** Release 0.6.0 takes {@code maintenance="soft"} for no drain at all. */
public final class SoftDrains {
    private SoftDrains() {}

    /** What a drill or patch writes into cluster.conf while the cluster has these problems. */
    public static Drain kindBeside(List<HealthProblem> problems) {
        return problems.stream().anyMatch(one -> one.is(ProblemKind.RELEASE_DIFFERS)) ? Drain.HARD : Drain.SOFT;
    }
}

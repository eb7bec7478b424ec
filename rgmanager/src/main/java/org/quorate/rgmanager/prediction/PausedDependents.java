package org.quorate.rgmanager.prediction;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.quorate.prediction.Preview.Hazard;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.wording.Phrase;

/**
 * The paused services that keep running while a change stops or moves what they need. No agent is called for them, so
 * nothing else in a preview names them.
 */
final class PausedDependents {
    private final SequencedSet<String> remarks = new LinkedHashSet<>();
    private final SequencedSet<String> risks = new LinkedHashSet<>();

    PausedDependents(List<PredictedChanges> runs, ServiceConfiguration configuration) {
        runs.forEach(run -> run.leftPaused().forEach(paused -> judge(paused, run, configuration)));
    }

    /** A sentence for each need that is met again after an interruption. */
    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** A sentence for each need that is not met afterwards. */
    List<Hazard> hazards() {
        return risks.stream().map(text -> new Hazard(Hazard.Kind.PAUSED_DEPENDENT, text)).toList();
    }

    /** A soft dependency matters only for a start. */
    private void judge(ServiceName paused, PredictedChanges run, ServiceConfiguration configuration) {
        String start = paused + " is " + Phrase.FROZEN.mark() + ", and would keep running ";
        var policy = configuration.policy(paused);
        var leaders = configuration.relations().leadersOf(paused);
        var needed = new LinkedHashSet<>(leaders);
        needed.addAll(policy.dependsSoftly() ? List.of() : policy.depend());
        for (var other : needed) {
            if (run.loses(other)) {
                risks.add(start + "without " + other + ", which it needs");
            } else if (leaders.contains(other) && run.takesOff(other, run.ownerOf(paused))) {
                risks.add(start + "on " + run.ownerOf(paused) + " without " + other + ", which it needs there");
            } else if (run.interrupts(other)) {
                remarks.add(start + "while " + other + ", which it needs, is interrupted");
            }
        }
    }
}

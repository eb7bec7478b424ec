package org.quorate.fenced.agent;

import java.time.Duration;
import java.util.List;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fenced.core.state.FencePolicy;
import org.quorate.fencing.Pace;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;

/** Chooses how long an attempt waits for its devices. Waiting for a dead device must not hold up one that works. */
final class Paces {
    /** A device that needed more than this for an order at its test comes near the agents' own timeouts. */
    private static final Duration SLOW = Duration.ofSeconds(6);

    private Paces() {}

    /**
     * An attempt hurries in the first round if a backup method follows, and until the other members take their turns
     * if its device has failed its test from here. A device that is known to be slow always gets its time.
     *
     * @param tested the answers of the victim's latest routine test
     */
    static Pace of(List<FenceMethod> methods, int level, int round, List<Answer> tested) {
        var plugs = methods.get(level - 1).devices().stream().map(FenceDevice::plug).toList();
        var answers = tested.stream().filter(answer -> plugs.contains(answer.device())).toList();
        boolean slow = answers.stream().anyMatch(one -> one.isKnown() && one.ordersWithin().compareTo(SLOW) > 0);
        boolean backup = round == 1 && methods.stream().skip(level).anyMatch(FenceMethod::isAutomatic);
        boolean unreachable = round <= FencePolicy.ROUNDS_OF_MASTER_ALONE
                && answers.stream().anyMatch(answer -> answer.state() == State.UNKNOWN);
        return !slow && (backup || unreachable) ? Pace.HURRIED : Pace.PATIENT;
    }
}

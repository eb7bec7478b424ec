package org.quorate.event.loss;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.event.Trace;

/** Chooses the advice for a loss. */
final class Advising {
    private Advising() {}

    static List<Advice> of(Basis basis, Facts facts) {
        var advice = new LinkedHashSet<Advice>();
        if (!facts.isBack() && basis.cause() == Cause.UNKNOWN) {
            return List.of(Advice.BRING_BACK);
        }
        of(basis.cause()).ifPresent(advice::add);
        if (basis.cause() == Cause.UNKNOWN) {
            basis.possible().forEach(cause -> of(cause).ifPresent(advice::add));
        }
        if (!List.of(Cause.ORDERED, Cause.POWER_LOST, Cause.ALL_DOWN).contains(basis.cause())) {
            if (facts.has(Trace.OOM_KILLS) || facts.has(Trace.MEMORY_PRESSURE)) {
                advice.add(Advice.ADD_MEMORY);
            }
            if (facts.has(Trace.STOLEN_TIME)) {
                advice.add(Advice.RELIEVE_HOST);
            }
            if (facts.has(Trace.GAUGE_MISSING)) {
                advice.add(Advice.ENABLE_PRESSURE);
            }
        }
        if (basis.possible().contains(Cause.KERNEL_FAILED) || basis == Basis.WATCHDOG_FIRED) {
            advice.add(Advice.KEEP_CRASHES);
        }
        if (!facts.isBack()) {
            advice.add(Advice.BRING_BACK);
        }
        return List.copyOf(advice);
    }

    private static Optional<Advice> of(Cause cause) {
        return switch (cause) {
            case POWER_LOST -> Optional.of(Advice.CHECK_POWER);
            case ALL_DOWN -> Optional.of(Advice.CHECK_SHARED);
            case PAUSED -> Optional.of(Advice.FIND_PAUSE);
            case CUT_OFF -> Optional.of(Advice.CHECK_NETWORK);
            case KERNEL_FAILED -> Optional.of(Advice.READ_CRASH);
            case DAEMON_FAILED, UNKNOWN -> Optional.of(Advice.READ_LOGS);
            case STORAGE_LOST -> Optional.of(Advice.CHECK_STORAGE);
            case STOP_FAILED -> Optional.of(Advice.REPAIR_STOP);
            case ORDERED -> Optional.empty();
        };
    }
}

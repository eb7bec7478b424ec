package org.quorate.simulation;

import java.util.List;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.simulation.daemon.ManagerWatcher;
import org.quorate.simulation.daemon.Rgmanager;

/** Counts the steps of a move on all nodes, from the first write of the service's record, and acts after one. */
final class MoveSteps implements ManagerWatcher {
    private final ServiceName service;
    private final int chosen;
    private final Runnable action;
    /** The steps so far; only grows. */
    private int count;

    /** Runs {@code action} right after the step with this number, from 1. */
    MoveSteps(ServiceName service, int chosen, Runnable action) {
        this.service = service;
        this.chosen = chosen;
        this.action = action;
    }

    int count() {
        return count;
    }

    @Override
    public void stepped(Rgmanager manager, ServicesEvent event, List<ServicesEffect> effects) {
        boolean counts = effects.stream().anyMatch(this::writes)
                || count > 0 && (isGrant(event) || effects.stream().anyMatch(this::acts));
        if (counts && ++count == chosen) {
            action.run();
        }
    }

    private boolean writes(ServicesEffect effect) {
        return effect instanceof ServicesEffect.Tell(_, GroupMessage.Write write)
                && write.record().name().equals(service);
    }

    private static boolean isGrant(ServicesEvent event) {
        return event instanceof ServicesEvent.LockGranted || event instanceof ServicesEvent.PartGranted;
    }

    private boolean acts(ServicesEffect effect) {
        return effect instanceof ServicesEffect.TakeLock || effect instanceof ServicesEffect.DropLock
                || effect instanceof ServicesEffect.RunTheAgent(var caller, _) && caller.equals(service)
                || effect instanceof ServicesEffect.Tell(_, GroupMessage.Ask ask) && ask.service().equals(service);
    }
}

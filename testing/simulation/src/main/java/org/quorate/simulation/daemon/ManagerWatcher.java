package org.quorate.simulation.daemon;

import java.util.List;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** A listener for the steps of all rgmanagers' cores. */
@FunctionalInterface
public interface ManagerWatcher {
    /** A core has handled an event. Its effects are not carried out yet. */
    void stepped(Rgmanager manager, ServicesEvent event, List<ServicesEffect> effects);
}

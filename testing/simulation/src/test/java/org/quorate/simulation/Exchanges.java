package org.quorate.simulation;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.simulation.daemon.ManagerWatcher;
import org.quorate.simulation.daemon.Rgmanager;

/**
 * Counts the exchanges that follow one another between the last stop and the first start of a service. An exchange is
 * a message between managers, or the grant of a lock, which follows both its request and the former holder's release.
 */
final class Exchanges implements ManagerWatcher {
    private final ServiceName service;
    /** By manager and by message, the length of the longest chain of exchanges since the last stop that led to it. */
    private final Map<Object, Integer> chains = new IdentityHashMap<>();
    /** The same for the last request or release of each lock. */
    private final Map<Record, Integer> locks = new LinkedHashMap<>();
    private boolean down;
    private int count;

    Exchanges(ServiceName service) {
        this.service = service;
    }

    /** The count of the last move. */
    int count() {
        return count;
    }

    @Override
    public void stepped(Rgmanager manager, ServicesEvent event, List<ServicesEffect> effects) {
        int chain = chains.merge(manager, chainOf(event), Math::max);
        for (var effect : effects) {
            switch (effect) {
                case ServicesEffect.RunTheAgent(var caller, var call) when caller.equals(service) ->
                        called(call.operation(), chain);
                case ServicesEffect.Tell(_, var message) when isAboutTheMove(message) -> chains.put(message, chain);
                case ServicesEffect.TakeLock(var name, _) -> locks.merge(name, chain, Math::max);
                case ServicesEffect.DropLock(var name, _) -> locks.merge(name, chain, Math::max);
                case ServicesEffect.TakePart(var part, _, _) -> locks.merge(part, chain, Math::max);
                case ServicesEffect.DropPart(var part, _) -> locks.merge(part, chain, Math::max);
                case ServicesEffect _ -> { /* nothing waits for it */ }
            }
        }
    }

    private boolean isAboutTheMove(GroupMessage message) {
        return message instanceof GroupMessage.Write write && write.record().name().equals(service)
                || message instanceof GroupMessage.Ask ask && ask.service().equals(service)
                || message instanceof GroupMessage.Reply reply && reply.why().isEmpty();
    }

    private int chainOf(ServicesEvent event) {
        return 1 + switch (event) {
            case ServicesEvent.Told(_, _, var message) -> chains.getOrDefault(message, -1);
            case ServicesEvent.LockGranted(var name, _) -> locks.getOrDefault(name, -1);
            case ServicesEvent.PartGranted(var part, _) -> locks.getOrDefault(part, -1);
            case ServicesEvent _ -> -1;
        };
    }

    private void called(String operation, int chain) {
        if (operation.equals("stop")) {
            down = true;
            chains.clear();
            locks.clear();
        } else if (operation.equals("start") && down) {
            down = false;
            count = chain;
        }
    }
}

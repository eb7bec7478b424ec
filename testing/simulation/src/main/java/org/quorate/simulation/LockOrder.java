package org.quorate.simulation;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.simulation.daemon.ManagerWatcher;
import org.quorate.simulation.daemon.Rgmanager;

/** Demands that no manager keeps a lock of a service while it waits for an earlier one, which could deadlock. */
final class LockOrder implements ManagerWatcher {
    /** The locks of each service in their order: its own, then those of its parts. */
    private final List<List<Record>> chains;
    /** By manager, its open and its granted requests, each by the service or part. */
    private final Map<Rgmanager, Map<Record, Request>> requests = new IdentityHashMap<>();

    private record Request(long number, boolean granted) {}

    /** For services whose parts no update changes. */
    LockOrder(ServiceConfiguration configuration) {
        chains = configuration.services().stream().map(service ->
                Stream.<Record>concat(Stream.of(service), configuration.parts(service).stream()).toList()).toList();
    }

    @Override
    public void stepped(Rgmanager manager, ServicesEvent event, List<ServicesEffect> effects) {
        var own = requests.computeIfAbsent(manager, _ -> new LinkedHashMap<>());
        if (event instanceof ServicesEvent.LockGranted(var service, long number)) {
            own.replace(service, new Request(number, false), new Request(number, true));
        } else if (event instanceof ServicesEvent.PartGranted(var part, long number)) {
            own.replace(part, new Request(number, false), new Request(number, true));
        }
        for (var effect : effects) {
            switch (effect) {
                case ServicesEffect.TakeLock(var service, long number) -> own.put(service, new Request(number, false));
                case ServicesEffect.TakePart(var part, _, long number) -> own.put(part, new Request(number, false));
                case ServicesEffect.DropLock(var service, _) -> own.remove(service);
                case ServicesEffect.DropPart(var part, _) -> own.remove(part);
                case ServicesEffect _ -> { /* it concerns no lock of a chain */ }
            }
        }
        for (var chain : chains) {
            chain.stream().filter(own::containsKey).dropWhile(lock -> own.get(lock).granted())
                    .filter(lock -> own.get(lock).granted()).findFirst().ifPresent(lock -> {
                        throw new AssertionError(manager.process() + " keeps the lock of " + lock + " out of order");
                    });
        }
    }
}

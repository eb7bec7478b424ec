package org.quorate.rgmanager.core.worker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.tracking.Watchlist;

/** The workers of all services, and the jobs that they are given. */
public final class Workers {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    private final Worker.Endings endings;
    /** One worker for each service, created on first use and never removed. */
    private final Map<ServiceName, Worker> workers = new LinkedHashMap<>();
    private final Watchlist working;
    private final Watchlist stopping;
    private final Watchlist paused;

    public Workers(CoreContext context, PeerCalls peerCalls, Worker.Endings endings) {
        this.context = context;
        this.peerCalls = peerCalls;
        this.endings = endings;
        working = context.changes().watch("working", service -> find(service).filter(w -> !w.isIdle()).isPresent());
        stopping = context.changes().watch("emergency", s -> find(s).filter(Worker::inEmergency).isPresent());
        paused = context.changes().watch("paused", service -> find(service).filter(Worker::mayEndPause).isPresent());
        context.proposals(service -> find(service).flatMap(Worker::proposed));
        context.units().lockedTrees(service -> find(service).filter(worker -> worker.lock().isHeld())
                .flatMap(Worker::configuration).flatMap(by -> by.root(service)));
        context.stopsWaitIn(service -> find(service).filter(Worker::isStopWaiting).isPresent());
    }

    /** The worker of a service. */
    public Worker of(ServiceName service) {
        return workers.computeIfAbsent(service, s -> new Worker(s, context, peerCalls, endings));
    }

    /** The worker of a service that something was done with already. */
    public Optional<Worker> find(ServiceName service) {
        return Optional.ofNullable(workers.get(service));
    }

    /** Services that something was done with, by name. */
    public List<ServiceName> services() {
        return workers.keySet().stream().sorted().toList();
    }

    /** Each of them, by name; a worker may be added meanwhile. */
    public void each(Consumer<Worker> action) {
        services().forEach(service -> action.accept(workers.get(service)));
    }

    /** Services that something is being done with which may change who runs them. */
    public List<ServiceName> busy() {
        return workers.keySet().stream().filter(s -> workers.get(s).isBusy()).sorted().toList();
    }

    public boolean isIdle() {
        return !working.hasAny();
    }

    /** A record was written that the stop of this service may wait for. */
    public void reviewPause(ServiceName service) {
        paused.add(service);
    }

    /** Whether a worker pauses for something that has come. */
    public boolean mayEndPauses() {
        return paused.hasAny();
    }

    /** Lets those workers go on. */
    public void endPauses() {
        paused.take().forEach(service -> workers.get(service).lookAtPause());
    }

    /** The services whose workers wait for something that has happened already, a line each. */
    public List<String> overlooked() {
        return workers.values().stream().filter(Worker::isForgotten).map(Worker::description).toList();
    }

    public boolean inEmergency() {
        return stopping.hasAny();
    }

    /** The services that may run here. */
    public List<ServiceName> held() {
        return services().stream().filter(service -> of(service).mayRunHere()).toList();
    }

    /** Whether anything may run here. */
    public boolean holdsAny() {
        return workers.values().stream().anyMatch(Worker::mayRunHere);
    }
}

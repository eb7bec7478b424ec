package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.attribute.AgentView;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.tracking.Watchlist;
import org.quorate.rgmanager.core.worker.Job;
import org.quorate.rgmanager.core.worker.Worker;
import org.quorate.rgmanager.core.worker.Workers;

/** All services with instances on this manager: the entry to this package. */
public final class Replication {
    private final CoreContext context;
    private final Workers workers;
    private final PeerCalls peers;
    private final AttributeWrites attributes;
    private final Watchlist local;
    private final Watchlist shared;
    /** One for each configured service with instances since the last agreement that followed a loss of quorum. */
    private final SortedMap<ServiceName, Coordinator> coordinators = new TreeMap<>();
    /** This node's part in each service that has had instances; never removed, since it may have to be stopped. */
    private final SortedMap<ServiceName, LocalInstance> locals = new TreeMap<>();
    /** The service of each primary, instance of this node and notification in {@link #locals}; only grows. */
    private final SortedMap<ServiceName, ServiceName> serviceOf = new TreeMap<>();
    /** What subscribers were last told of each service. */
    private final SortedMap<ServiceName, List<Instance>> published = new TreeMap<>();
    /** The version of cluster.conf that this node has published; 0 for none. */
    private int applied;

    public Replication(CoreContext context, Workers workers, PeerCalls peers) {
        this.context = context;
        this.workers = workers;
        this.peers = peers;
        attributes = new AttributeWrites(context);
        local = context.changes().watch("instances", _ -> false);
        shared = context.changes().watchSharedState("plans");
    }

    public AttributeWrites attributes() {
        return attributes;
    }

    /** All managers have reported. */
    public void agreed(ReportExchange exchange) {
        if (attributes.agreed(exchange)) {
            locals.values().forEach(LocalInstance::restartAsOutdated);
        }
    }

    /** An administrator ends the wait for nodes that may have newer stored values. */
    public void forced(GroupMessage.ForceAttributes order) {
        if (attributes.forced(order)) {
            locals.values().forEach(LocalInstance::restartAsOutdated);
        }
    }

    /** Something has changed that bears on the place of a primary. */
    public void review(ServiceName service) {
        local.add(service);
        shared.add(service);
    }

    /** Does what the changes of this event call for. */
    public void look() {
        for (var services = take(local); !services.isEmpty(); services = take(local)) {
            services.forEach(service -> local(service).look());
            take(shared).forEach(this::coordinate);
        }
        publishVersion();
        attributes.look();
    }

    /** It follows the {@link RollStage}s, so that a coordinator never takes an outdated instance for a current one. */
    private void publishVersion() {
        if (applied != context.configuration().version() && !locals.isEmpty() && context.agreed()
                && !context.reconfiguring()
                && locals.values().stream().noneMatch(part -> part.definition().isReloading())) {
            applied = context.configuration().version();
            attributes.keep(AttributeNames.version(), Optional.of(Integer.toString(applied)));
        }
    }

    private SortedSet<ServiceName> take(Watchlist changed) {
        return changed.take(name -> find(name).isPresent()).stream().flatMap(name -> find(name).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The service with instances that a name belongs to. A kept configuration may be the only one that says so. */
    private Optional<ServiceName> find(ServiceName name) {
        return context.configuration().replicated().unit(name)
                .or(() -> workers.find(name).flatMap(Worker::keptConfiguration)
                        .flatMap(kept -> kept.replicated().unit(name)))
                .map(ReplicatedServices.Unit::service).or(() -> Optional.ofNullable(serviceOf.get(name)));
    }

    private void coordinate(ServiceName service) {
        if (!context.configuration().replicated().has(service)) {
            Optional.ofNullable(coordinators.remove(service))
                    .ifPresent(coordinator -> coordinator.resign(service + " has no instances any more"));
        } else if (context.agreed()) {
            coordinator(service).look();
            var instances = new Instances(context, service);
            new OverruledNodes(instances).corrections()
                    .filter(write -> context.attributes().isComplete() && !attributes.isUnderWay(write))
                    .forEach(attributes::send);
            var rows = new InstanceRows(instances);
            var now = rows.all();
            if (!now.equals(published.put(service, now))) {
                context.put(new ServicesEffect.Publish(rows.summary()));
            }
        }
    }

    private Coordinator coordinator(ServiceName service) {
        return coordinators.computeIfAbsent(service,
                _ -> new Coordinator(new Instances(context, service), peers, attributes));
    }

    private LocalInstance local(ServiceName service) {
        return locals.computeIfAbsent(service, _ -> {
            var part = new LocalInstance(new Instances(context, service), workers, peers, attributes);
            Stream.of(service, ReplicatedServices.instance(service, context.self()), part.notifications().caller())
                    .forEach(name -> serviceOf.put(name, service));
            return part;
        });
    }

    /** A call of a plan is delivered, whichever node it is for. */
    public void heard(int from, PlanCall call) {
        var coordinator = coordinators.get(call.plan().service());
        if (coordinator != null && from != context.self() && call.phase() == PlanCall.Phase.POST) {
            coordinator.announced().ended(call.plan(), call.step());
        }
    }

    /** Takes a question to this manager that is a call of a plan, or an administrator's for the coordinator. */
    public void asked(PeerCalls.Key key, GroupMessage.Ask ask) {
        if (!context.isUnit(ask.service())) {
            peers.answer(key, new Answer(ServiceResult.NO_SERVICE, 0, "cluster.conf version "
                    + context.configuration().version() + " gives " + ask.service() + " no instances"));
        } else if (ask.calls().isEmpty()) {
            coordinator(context.configuration().replicated().serviceOf(ask.service())).requests().add(key, ask);
        } else {
            local(ask.calls().getFirst().plan().service()).asked(key, ask, ask.calls().getFirst());
        }
    }

    public void jobEnded(ServiceName name, Job job, Answer answer) {
        context.configuration().replicated().unit(name).filter(unit -> unit.node() == 0
                || unit.node() == context.self()).ifPresent(unit -> local(unit.service()).jobEnded(name, job, answer));
    }

    /** Takes the end of an agent call if it was a notification, and returns whether it was. */
    public boolean notified(ServiceName caller) {
        var notifications = Optional.ofNullable(serviceOf.get(caller)).map(locals::get)
                .map(LocalInstance::notifications).filter(one -> one.caller().equals(caller));
        notifications.ifPresent(Notifications::agentEnded);
        return notifications.isPresent();
    }

    /** An agent on this node calls one of the crm commands. */
    public void agentAsks(long client, Optional<NodeAttribute> write) {
        Consumer<Boolean> answer = written -> context.put(new ServicesEffect.AnswerAgent(client, written, view()));
        write.ifPresentOrElse(attribute -> attributes.writeForAgent(attribute, answer), () -> answer.accept(true));
    }

    private AgentView view() {
        var nodes = context.configuration().nodes();
        return new AgentView(context.self(), context.quorate(), nodes,
                nodes.keySet().stream().filter(context.members()::isMember).toList(), context.members().online(),
                context.attributes().forAgents(),
                rows().flatMap(rows -> rows.running(announcedPrimary(rows.instances().service()))).toList());
    }

    private int announcedPrimary(ServiceName service) {
        return Optional.ofNullable(coordinators.get(service)).map(one -> one.announced().primary()).orElse(0);
    }

    /** What the plans of one of these services are doing or about to do, if this manager runs them. */
    public Optional<String> underWay(Predicate<ServiceName> services) {
        return coordinators.keySet().stream().filter(services)
                .filter(_ -> context.members().coordinator() == context.self())
                .flatMap(service -> coordinators.get(service).underWay().map(what -> service + " waits for " + what)
                        .stream()).findFirst();
    }

    /** Forgets the failed starts and promotions of a service's instances. */
    public void forgetFailures(ServiceName service) {
        Optional.ofNullable(coordinators.get(service)).ifPresent(Coordinator::forgetFailures);
    }

    /** The instances of all services, for people. */
    public List<Instance> instances() {
        return rows().flatMap(rows -> rows.all().stream()).toList();
    }

    /** The instances that run as replicas. */
    public List<ServiceFacts.Replica> replicas() {
        return rows().flatMap(InstanceRows::replicas).toList();
    }

    /** What the agents report of their running instances. */
    public List<ServiceFacts.Finding> findings() {
        return rows().flatMap(InstanceRows::findings).toList();
    }

    private Stream<InstanceRows> rows() {
        return context.configuration().replicated().all().stream().sorted()
                .map(service -> new InstanceRows(new Instances(context, service)));
    }

    /** The record of a service as people see it. */
    public static ServiceRecord summary(CoreContext context, ServiceName service) {
        return context.configuration().replicated().has(service)
                ? new InstanceRows(new Instances(context, service)).summary() : context.record(service);
    }

    /** Why a service with instances has no primary, or no instance; empty if it has, or is not to. */
    public static Optional<String> whyDown(CoreContext context, ServiceName service) {
        var instances = new Instances(context, service);
        if (!instances.isWanted() || !summary(context, service).is(STOPPED)) {
            return Optional.empty();
        }
        if (instances.nodes(instances::runs).isEmpty()) {
            return Optional.of("an instance: " + new InstanceRows(instances).whyStopped(0));
        }
        String obstacles = instances.whyNoCandidate();
        return Optional.of(obstacles.isEmpty() ? "the promotion" : "a node that can be promoted: " + obstacles);
    }

    /** Quorum is lost: no plan goes on, and nothing is known of the others. */
    public void forget() {
        coordinators.clear();
        published.clear();
        attributes.forget();
        locals.values().forEach(LocalInstance::forget);
    }
}

package org.quorate.rgmanager.prediction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.config.placement.CheckConfig;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.Services;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AttributeNames;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.change.InstanceChange;
import org.quorate.rgmanager.core.placement.PlacementMemory;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.rule.ActionRule;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.tree.TreeNode;
import org.quorate.time.Timeline;

/** One real core for each manager, on virtual time. Each method returns when they have come to rest. */
final class PredictionRun {
    /** Longer than the pauses of a recovery that succeeds. */
    private static final Duration REST = Duration.ofSeconds(8);
    private static final Duration MESSAGE = Duration.ofMillis(1);
    private static final int MOST_RESTS = 10_000;

    private final Timeline time = new Timeline();
    private final SortedMap<Integer, Services> cores = new TreeMap<>();
    private final SortedSet<String> scripts = new TreeSet<>();
    private final Timing timing;
    private final StartingState start;
    private final OldDefinitions kept;
    private final List<Integer> handsOff;
    private final StandInMembership membership;
    private final StandInLocks locks;
    private final StandInAgents agents;
    private final StandInProbes probes;
    private final StandInReaders readers;
    private final StandInReadiness readiness;
    /** The services and instances that rgmanager left running when it ended, with their nodes. */
    private final SortedMap<ServiceName, Integer> leftByDaemons = new TreeMap<>();
    private ServiceConfiguration configuration;
    /** Replaces the managers' reports until they have agreed on {@link #start}. */
    private UnaryOperator<GroupMessage.Report> seed = UnaryOperator.identity();
    /** The number of records written so far. */
    private long writes;
    private Optional<RgReply> reply = Optional.empty();
    /** The keepers that each epoch names, and those that a core has last asked for. */
    private Keepers keepers = Keepers.NONE;
    private Keepers wantedKeepers = Keepers.NONE;
    /** The values that {@link #readers} last found due. */
    private List<NodeAttribute> lastReaders = List.of();
    /** The stops and starts of whole services and instances, in their order. The agent of a root may never be run. */
    private final List<Transition> transitions = new ArrayList<>();
    /** The cores' reason for the first stop or migration of each service or instance. */
    private final Map<ServiceName, String> whyStopped = new HashMap<>();

    /** A service or instance has begun to stop, or has started. */
    record Transition(ServiceName unit, boolean stops) {}

    PredictionRun(ServiceConfiguration configuration, ManagerSnapshot state, OldDefinitions kept, int variation) {
        this.kept = kept;
        this.configuration = configuration;
        timing = new Timing(variation);
        handsOff = state.attributes().stream().filter(one -> one.value().equals(OrderNames.YES))
                .flatMap(one -> OrderNames.nodeOf(one.name()).stream()).toList();
        start = new StartingState(state);
        membership = new StandInMembership(state);
        locks = new StandInLocks(() -> membership.hasVictims() && timing.isMasteredByVictim());
        agents = new StandInAgents(state);
        probes = new StandInProbes(state);
        readiness = new StandInReadiness(state);
        readers = StandInReaders.of(configuration, state);
        start.records().stream().map(VersionedRecord::record).filter(record -> record.holder() != 0)
                .filter(record -> membership.isMember(record.holder()) || state.victims().contains(record.holder()))
                .forEach(this::hold);
        for (int node : state.managers()) {
            boot(node, state.memory());
            checks(configuration).forEach(check -> start.passes(node, check)
                    .ifPresent(passes -> tell(node, new ServicesEvent.CheckEnded(check, passes))));
        }
        seed = own -> start.instead(own, membership.managers(), configuration);
        installEpoch();
        seed = UnaryOperator.identity();
        state.managers().forEach(node -> handsOff.stream().filter(other -> start.sawOff(node, other))
                .forEach(other -> tell(node, new ServicesEvent.NodeFenced(other, 0, true))));
        settle();
        agents.forgetCalls();
        transitions.clear();
    }

    /** How the cores differ from the real records, before they are given anything to do. */
    Optional<String> falseStart() {
        return start.difference(snapshot(), configuration);
    }

    private void hold(ServiceRecord record) {
        locks.hold(record.name(), record.holder());
        var by = kept.of(record.name(), configuration);
        kept.heldBy(record.name(), configuration).filter(part -> !by.isShared(part))
                .forEach(part -> locks.hold(part, record.holder()));
        by.root(record.name()).ifPresent(root -> agents.adopt(record.holder(), root));
    }

    private void boot(int node, PlacementMemory memory) {
        cores.put(node, new Services(node, configuration.again(), time.now(), 1).forPrediction(memory));
        tell(node, start.began(node, configuration, kept));
        // A core asks to join only once it has seen a quorate epoch.
        tell(node, new ServicesEvent.EpochInstalled(StandInMembership.beforeJoining(node, configuration)));
    }

    /** These nodes start together. Their checks pass, and their replicas get the lowest score that can be promoted. */
    void join(Collection<Integer> nodes) {
        join(nodes, StoredAttributes.NONE);
    }

    /** Starts these nodes together, with these stored attributes on their disks. */
    void join(Collection<Integer> nodes, StoredAttributes stored) {
        for (int node : nodes) {
            membership.join(node);
            boot(node, PlacementMemory.NONE);
            tell(node, new ServicesEvent.AttributesRead(stored));
            suppose(node, checks(configuration), promotables(configuration));
        }
        write(StandInElection.allIn(configuration).flatMap(election -> election.ofBarred(nodes)));
        installEpoch();
        settle();
    }

    /** The nodes that a configuration removes leave, and then it comes into force. */
    void update(ServiceConfiguration next) {
        var old = configuration;
        old.nodes().keySet().stream().filter(node -> !next.nodes().containsKey(node)).forEach(this::leave);
        configuration = next;
        for (int node : cores.keySet()) {
            suppose(node, checks(next).filter(check -> !old.relations().isCheck(check)),
                    promotables(next).filter(resource -> promotables(old).noneMatch(resource::equals)));
            time.after(timing.update(), () -> tell(node, new ServicesEvent.Configured(next.again())));
        }
        rescore(old);
        settle();
        next.replicated().all().stream().filter(service -> InstanceChange.of(old, next, service) == InstanceChange.ROLL)
                .forEach(this::roll);
        // The former primary is a replica by now.
        if (rescore(old)) {
            settle();
        }
    }

    private boolean rescore(ServiceConfiguration old) {
        return write(StandInElection.allIn(configuration).flatMap(election -> election.afterUpdate(old, snapshot())));
    }

    /** The agents write these values, each on its own node. Returns whether there was any. */
    private boolean write(Stream<NodeAttribute> values) {
        var all = values.toList();
        all.forEach(value -> tell(value.node(), new ServicesEvent.AgentAsked(0, Optional.of(value))));
        return !all.isEmpty();
    }

    /** Gives an order as clusvcadm does, and returns the answer if one comes. */
    Optional<RgReply> order(ServicesEvent asked) {
        reply = Optional.empty();
        tell(cores.containsKey(start.state().self()) ? start.state().self() : cores.firstKey(), asked);
        settle();
        return reply;
    }

    /** Names the keepers, so that stored values can change. That costs an epoch, and only reservations wait for it. */
    void recordKeepers() {
        if (!keepers.equals(wantedKeepers)) {
            keepers = wantedKeepers;
            installEpoch();
            settle();
        }
    }

    /** A table that was incomplete has been forced, and nothing is promoted until its keepers have stored that. */
    private void askedFor(Keepers wanted) {
        wantedKeepers = wanted;
        if (!start.state().complete()) {
            time.after(Duration.ZERO, () -> {
                keepers = wanted;
                installEpoch();
            });
        }
    }

    boolean isHandsOff(int node) {
        return handsOff.contains(node);
    }

    List<Transition> transitions() {
        return transitions;
    }

    /** Why services and instances were stopped or migrated, in rgmanager's words. */
    Map<ServiceName, String> whyStopped() {
        return whyStopped;
    }

    /** Lets the rolling restarts go on that a pause has held up. */
    void rollOutdated() {
        kept.byUnit().keySet().stream().filter(configuration.replicated()::isInstance)
                .map(configuration.replicated()::serviceOf).distinct().forEach(this::roll);
    }

    /** A rolling restart waits for a routine check of each instance, and those are not predicted otherwise. */
    private void roll(ServiceName service) {
        for (int round = 0; round < cores.size(); round++) {
            var longest = configuration.root(ReplicatedServices.instance(service, configuration.nodes().firstKey()))
                    .stream().flatMap(TreeNode::subtree).flatMap(use -> use.resource().actions().stream())
                    .map(ActionRule::interval).max(Comparator.naturalOrder());
            time.runUntil(time.now().plus(longest.orElse(Duration.ZERO)));
            cores.keySet().forEach(node ->
                    tell(node, new ServicesEvent.CheckDue(ReplicatedServices.instance(service, node))));
            settle();
        }
    }

    private void suppose(int node, Stream<String> checks, Stream<String> promotables) {
        checks.forEach(check -> tell(node, new ServicesEvent.CheckEnded(check, true)));
        write(promotables.map(resource ->
                NodeAttribute.of(node, AttributeNames.score(resource), false, Optional.of(StandInElection.LOWEST))));
    }

    private static Stream<String> checks(ServiceConfiguration of) {
        return of.relations().checks().stream().map(CheckConfig::name);
    }

    private static Stream<String> promotables(ServiceConfiguration of) {
        return of.replicated().all().stream().flatMap(service -> of.replicated().promoted(service).stream());
    }

    /** A node stops its services, leaves, and is switched off. */
    void leave(int node) {
        tell(node, new ServicesEvent.EndAsked());
        settle();
        remove(List.of(node));
    }

    /**
     * The daemons of these nodes stop together, and the machines stay on.
     *
     * @return the services and instances whose locks are left, with their nodes; a real dlmd would refuse to stop
     */
    SortedMap<ServiceName, Integer> stopDaemons(List<Integer> nodes) {
        order(new ServicesEvent.Ordered(0, new ServiceOrder.ShutDown(nodes)));
        var locked = new TreeMap<ServiceName, Integer>();
        for (int node : nodes) {
            if (cores.containsKey(node)) {
                cores.get(node).leftRunning().forEach(unit -> leftByDaemons.put(unit, node));
            }
            var held = cores.containsKey(node) || !isHandsOff(node) ? locked : leftByDaemons;
            locks.servicesOf(node).forEach(unit -> held.put(unit, node));
        }
        remove(nodes);
        return locked;
    }

    /** A node that has left services running counts as a member without a manager, as it does in a snapshot. */
    private void remove(List<Integer> nodes) {
        for (int node : nodes) {
            cores.remove(node);
            if (leftByDaemons.containsValue(node)) {
                membership.endManager(node);
            } else {
                membership.remove(node);
            }
            locks.dropAll(node);
        }
        installEpoch();
        settle();
    }

    /** Nodes fail at once, and some of them are then fenced in turn. */
    void lose(List<Integer> nodes, List<Integer> fenced) {
        // Real agents withdraw when the promotion is announced, and no promotion gets past them.
        if (write(StandInElection.allIn(configuration).flatMap(election -> election.afterLossOf(nodes, snapshot())))) {
            settle();
        }
        nodes.forEach(cores::remove);
        nodes.forEach(membership::fail);
        installEpoch();
        for (int node : fenced) {
            time.runUntil(time.now().plus(timing.fencing()));
            membership.remove(node);
            installEpoch();
            tellAll(new ServicesEvent.NodeFenced(node, Long.MAX_VALUE, false));
            locks.dropAll(node);
            locks.thaw();
        }
        settle();
    }

    /** These nodes fail, unless they have left, and the others lose quorum. No manager answers queries afterwards. */
    void loseQuorum(List<Integer> nodes) {
        nodes.stream().filter(membership::isMember).forEach(membership::fail);
        nodes.forEach(cores::remove);
        membership.loseQuorum();
        installEpoch();
        settle();
    }

    /** The services and instances that run on hands-off nodes whose managers do not attend to them, with the nodes. */
    SortedMap<ServiceName, Integer> unattended() {
        var all = new TreeMap<>(leftByDaemons);
        cores.forEach((node, core) -> core.leftRunning().forEach(unit -> all.put(unit, node)));
        return all;
    }

    /** The answer of a manager to a query; there must be one. */
    <T extends RgReply> T ask(RgRequest query, Class<T> type) {
        reply = Optional.empty();
        tell(cores.firstKey(), new ServicesEvent.Asked(0, query));
        return type.cast(reply.orElseThrow());
    }

    ManagerSnapshot snapshot() {
        return cores.isEmpty() ? ManagerSnapshot.NONE : cores.firstEntry().getValue().snapshot();
    }

    /** The names of the event scripts that would have run. They were taken to do nothing. */
    SortedSet<String> scripts() {
        return scripts;
    }

    ServiceConfiguration configuration() {
        return configuration;
    }

    StandInAgents agents() {
        return agents;
    }

    StandInReadiness readiness() {
        return readiness;
    }

    /** The moves that wait for a node to be repaired, a line each. */
    List<String> awaitingReadiness() {
        return cores.isEmpty() ? List.of() : cores.firstEntry().getValue().awaitingReadiness();
    }

    StandInProbes probes() {
        return probes;
    }

    StandInMembership membership() {
        return membership;
    }

    private void installEpoch() {
        var epoch = membership.nextEpoch(configuration);
        tellAll(new ServicesEvent.KeepersRecorded(epoch.number(), keepers));
        tellAll(new ServicesEvent.EpochInstalled(epoch));
    }

    private void settle() {
        for (int rests = 0; rests < MOST_RESTS; rests++) {
            long before = writes;
            time.runUntil(time.now().plus(REST));
            if (writes == before && !reassignReaders()) {
                return;
            }
        }
        throw new IllegalStateException("the services do not come to rest");
    }

    /** Returns whether an attribute has changed. */
    private boolean reassignReaders() {
        if (readers.kept().isEmpty()) {
            return false;
        }
        var due = readers.due(configuration, snapshot());
        // A manager without quorum refuses the write, and is not asked again.
        if (due.equals(lastReaders)) {
            return false;
        }
        lastReaders = due;
        return write(due.stream());
    }

    private void tellAll(ServicesEvent event) {
        cores.keySet().forEach(node -> tell(node, event));
    }

    private void tell(int node, ServicesEvent event) {
        if (cores.containsKey(node)) {
            cores.get(node).on(event, time.now()).forEach(effect -> carryOut(node, effect));
        }
    }

    private void soon(int node, ServicesEvent event) {
        time.after(timing.lock(), () -> tell(node, event));
    }

    private void carryOut(int node, ServicesEffect effect) {
        switch (effect) {
            case ServicesEffect.Tell(long epoch, var message) -> broadcast(epoch, node, message);
            case ServicesEffect.TakeLock(var service, long number) ->
                locks.take(service, node, () -> soon(node, new ServicesEvent.LockGranted(service, number)));
            case ServicesEffect.DropLock(var service, _) -> locks.drop(service, node);
            case ServicesEffect.TakePart(var part, boolean shared, long number) when shared ->
                soon(node, new ServicesEvent.PartGranted(part, number));
            case ServicesEffect.TakePart(var part, _, long number) ->
                locks.take(part, node, () -> soon(node, new ServicesEvent.PartGranted(part, number)));
            case ServicesEffect.SharePart(var part) -> locks.drop(part, node);
            case ServicesEffect.DropPart(var part, _) -> locks.drop(part, node);
            case ServicesEffect.TakeArrival(var vm, long number) ->
                soon(node, new ServicesEvent.ArrivalAnswered(vm, number, true, ""));
            case ServicesEffect.TryArrival(var vm, long number) ->
                soon(node, new ServicesEvent.ArrivalAnswered(vm, number, true, ""));
            case ServicesEffect.RunTheAgent call when Probes.isCaller(call.service()) ->
                probe(node, call);
            case ServicesEffect.RunTheAgent call -> time.after(timing.agent(), () -> tell(node,
                    new ServicesEvent.AgentEnded(call.service(), call.agent().node(),
                            agents.run(node, call, configuration))));
            case ServicesEffect.RunScript(long number, var name, _, _) -> {
                scripts.add(name);
                soon(node, new ServicesEvent.ScriptEnded(number, 0));
            }
            case ServicesEffect.TestReadiness _ -> time.after(Duration.ZERO, () -> tell(node, readiness.answer(node)));
            // A disk ends its writes in their order.
            case ServicesEffect.StoreAttributes(var copy) ->
                time.after(MESSAGE, () -> tell(node, new ServicesEvent.AttributesWritten(copy)));
            case ServicesEffect.RecordKeepers(_, var wanted) -> askedFor(wanted);
            case ServicesEffect.WakeAt(_, ServicesEvent.CheckDue _),
                    ServicesEffect.WakeAt(_, ServicesEvent.WatchDue _) -> { /* routine checks would all pass */ }
            case ServicesEffect.WakeAt(var when, var event) -> time.at(when, () -> tell(node, event));
            case ServicesEffect.Answer(_, var answer) -> reply = Optional.of(answer);
            case ServicesEffect.KillNode _, ServicesEffect.Reboot _ -> throw new IllegalStateException(effect.line());
            case ServicesEffect.JoinGroup _, ServicesEffect.LeaveGroup _, ServicesEffect.DropArrival _,
                    ServicesEffect.EndTheAgent _, ServicesEffect.TellScript _, ServicesEffect.EndScript _,
                    ServicesEffect.AnswerFacts _, ServicesEffect.AnswerResources _,
                    ServicesEffect.Remember _, ServicesEffect.AnswerAgent _, ServicesEffect.Publish _,
                    ServicesEffect.Notify _, ServicesEffect.Say _, ServicesEffect.WriteDump _,
                    ServicesEffect.RecordEvent _,
                    ServicesEffect.CleanedUp _, ServicesEffect.ListDisks _, ServicesEffect.WatchHealth _,
                    ServicesEffect.UnwatchHealth _,
                    ServicesEffect.End _ -> { /* no core waits for these */ }
        }
    }

    /** Probes write no record, so thousands of them must end within one {@link #REST}. */
    private void probe(int node, ServicesEffect.RunTheAgent call) {
        var answer = probes.answer(node, call);
        if (answer.exitCode() == 0) {
            agents.found(node, call);
        }
        time.after(Duration.ZERO, () -> tell(node, answer));
    }

    private void broadcast(long epoch, int from, GroupMessage message) {
        if (message instanceof GroupMessage.Write write) {
            writes++;
            if (write.record().is(ServiceState.STOPPING, ServiceState.STARTED) || write.failedStart()) {
                transitions.add(new Transition(write.record().name(), write.record().is(ServiceState.STOPPING)));
            }
            if (write.record().is(ServiceState.STOPPING, ServiceState.MIGRATING)) {
                write.decided().forEach(decision -> whyStopped.putIfAbsent(write.record().name(), decision.why()));
            }
        }
        var told = new ServicesEvent.Told(epoch, from,
                message instanceof GroupMessage.Report own ? seed.apply(own) : message);
        time.after(MESSAGE, () -> tellAll(told));
    }
}

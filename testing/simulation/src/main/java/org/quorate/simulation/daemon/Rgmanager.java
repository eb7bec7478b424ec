package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.Services;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.ManagerMembers;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Reservations;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.simulation.world.RunningResources;
import org.quorate.simulation.world.SimulatedProcess;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/** rgmanager: the services core with agents that really start and stop simulated resources. */
public final class Rgmanager {
    /** What a manager writes down for the one after it: a file below {@code /run}. */
    public static final String REMEMBERED = "rgmanager.state";

    private static final String ATTRIBUTES = "rgmanager.attributes";
    /** The dlmd under which the clean-up of this boot has finished; the real manager keeps that in its active mark. */
    private static final String CLEANED = "rgmanager.cleaned";
    private static final String DECLARED_GONE = "is disabled though its agents could not stop it";

    private final SimulatedNode node;
    private final SimulatedProcess process;
    private final Services core;
    private final CmanLink cman;
    private final ServiceLocks locks;
    private final SortedMap<Long, Consumer<RgReply>> asked = new TreeMap<>();
    /** Paths of the resources whose last agent call was a stop that failed. */
    private final SortedSet<String> failedStops = new TreeSet<>();
    private final SortedMap<Long, Consumer<ServicesEffect.AnswerAgent>> agentCalls = new TreeMap<>();
    private long lastAsked;
    /** The number of the last epoch that it was told of. */
    private long lastEpoch;
    /** When the last write of attributes ends. */
    private Moment stored = Moment.START;
    private boolean quorate = true;
    /** Whether the core has ended; the process then only waits for its unlocks. */
    private boolean ended;

    Rgmanager(SimulatedNode node, SimulatedProcess process) {
        this.node = node;
        this.process = process;
        var left = left();
        var run = node.machine().runDirectory();
        boolean cleanAll = left.isEmpty() || run.containsKey(Rejoin.SERVICES_MAY_RUN)
                && !node.dlmd().equals(run.get(CLEANED));
        run.put(CLEANED, cleanAll ? Optional.empty() : node.dlmd());
        run.put(Rejoin.SERVICES_MAY_RUN, true);
        var before = left.map(one -> node.site().version(one.configuration())).orElse(node.serviceConfig());
        core = new Services(node.machine().id().number(), node.site().servicesOf(before),
                node.now(), node.wallMillis() / 1000);
        locks = new ServiceLocks(node, node.dlmd().orElseThrow().connect(process, _ -> { },
                () -> on(new ServicesEvent.ClusterLost("dlmd is gone"))), new ServiceLocks.Outcome() {
                    @Override
                    public void granted(ServiceName service, long number) {
                        on(new ServicesEvent.LockGranted(service, number));
                    }

                    @Override
                    public void refused(ServiceName service, long number, String why) {
                        on(new ServicesEvent.LockRefused(service, number, why));
                    }

                    @Override
                    public void part(Part part, long number) {
                        on(new ServicesEvent.PartGranted(part, number));
                    }

                    @Override
                    public void arrival(ServiceName vm, long number, boolean granted) {
                        on(new ServicesEvent.ArrivalAnswered(vm, number, granted, "another node holds it"));
                    }
                });
        cman = node.cmand().orElseThrow().connectWatched(process, this::heard,
                () -> on(new ServicesEvent.ClusterLost("cmand is gone")), core::waits);
        node.site().agents().endStray(node.machine());
        if (node.machine().disk().get(ATTRIBUTES) instanceof StoredAttributes copy) {
            on(new ServicesEvent.AttributesRead(copy));
        }
        locks.open(held -> on(new ServicesEvent.Began(
                left.map(ServicesEffect.Remember::running).orElse(List.of()), left.map(this::kept).orElse(Map.of()),
                held.services(), held.arrivals(), held.parts(), cleanAll)));
        if (before.version() != node.serviceConfig().version()) {
            reconfigure(Duration.ZERO);
        }
        cman.tell(new CmanRequest.Subscribe(true));
    }

    /** What the last manager of this boot wrote down. */
    private Optional<ServicesEffect.Remember> left() {
        return Optional.ofNullable((ServicesEffect.Remember) node.machine().runDirectory().get(REMEMBERED));
    }

    private Map<ServiceName, ServiceConfiguration> kept(ServicesEffect.Remember left) {
        var kept = new TreeMap<ServiceName, ServiceConfiguration>();
        left.kept().forEach((service, version) ->
                kept.put(service, node.site().servicesOf(node.site().version(version))));
        return kept;
    }

    /** It is told of the cluster.conf that is in force then. */
    void reconfigure(Duration later) {
        process.at(node.now().plus(later), () -> on(new ServicesEvent.Configured(
                node.site().servicesOf(node.serviceConfig()))));
    }

    /** What it would show just now; nothing while the managers have not agreed. */
    public Optional<List<ServiceRecord>> records() {
        return !ended && askNow(new RgRequest.ServicesQuery()) instanceof RgReply.Services(var ready, var records)
                && ready ? Optional.of(records) : Optional.empty();
    }

    /** Whether starts are locked, as it would show just now. */
    public boolean isLocked() {
        return askNow(new RgRequest.LockQuery()) instanceof RgReply.Locked(var locked) && locked;
    }

    /** The services for which it finds something due or under way, a line each. */
    public List<String> unsettled() {
        return core.unsettled();
    }

    /** A check of cluster.conf passes or fails on this node from now on. */
    public void checked(String check, boolean passes) {
        process.at(node.now(), () -> on(new ServicesEvent.CheckEnded(check, passes)));
    }

    /** Only for questions that are answered from what is known. */
    private RgReply askNow(RgRequest question) {
        var answers = new ArrayList<RgReply>();
        asked.put(++lastAsked, answers::add);
        on(new ServicesEvent.Asked(lastAsked, question));
        return answers.getFirst();
    }

    /** The process. */
    public SimulatedProcess process() {
        return process;
    }

    /** A tool on this node asks. */
    public void ask(RgRequest request, Consumer<RgReply> answer) {
        process.at(node.now(), () -> {
            asked.put(++lastAsked, answer);
            on(new ServicesEvent.Asked(lastAsked, request));
        });
    }

    /** A tool on this node gives an order, and does not wait for the answer. */
    public void order(ServiceOrder order) {
        process.at(node.now(), () -> {
            asked.put(++lastAsked, _ -> { });
            on(new ServicesEvent.Ordered(lastAsked, order));
        });
    }

    /** Whether the disks of all machines say that a node has reserved a service. */
    public static boolean isReservedEverywhere(Site site, NodeId holder, String service) {
        return site.nodes().stream().allMatch(node -> node.machine().disk().get(ATTRIBUTES) instanceof StoredAttributes
                copy && Reservations.in(copy).of(holder.number()).services().contains(new ServiceName(service)));
    }

    /** Whether this node's disk has a copy of the stored attributes. */
    public boolean hasCopy() {
        return node.machine().disk().containsKey(ATTRIBUTES);
    }

    /** An agent writes a node attribute. */
    void write(NodeAttribute attribute, Consumer<Boolean> written) {
        call(Optional.of(attribute), answer -> written.accept(answer.written()));
    }

    /** An agent reads all node attributes. */
    void read(Consumer<List<NodeAttribute>> attributes) {
        call(Optional.empty(), answer -> attributes.accept(answer.view().attributes()));
    }

    private void call(Optional<NodeAttribute> write, Consumer<ServicesEffect.AnswerAgent> answer) {
        process.at(node.now(), () -> {
            agentCalls.put(++lastAsked, answer);
            on(new ServicesEvent.AgentAsked(lastAsked, write));
        });
    }

    /** Sends all managers a write that no core has decided, as a fault in one would. */
    public void writeWrongly(ServiceName service, UnaryOperator<ServiceRecord> change) {
        var written = core.snapshot().records().stream().filter(one -> one.record().name().equals(service)).findFirst();
        written.ifPresent(one -> cman.tell(new CmanRequest.Send(ManagerMembers.GROUP, lastEpoch, 0, node.site().pack(
                new GroupMessage.Write(change.apply(one.record()), one.version() + 1, true, false, List.of())))));
    }

    /** SIGTERM. */
    void endInOrder() {
        process.at(node.now(), () -> on(new ServicesEvent.EndAsked()));
    }

    private void heard(CmanEvent event) {
        switch (event) {
            case CmanEvent.EpochInstalled(var installed) -> {
                quorate = installed.quorate();
                lastEpoch = installed.number();
                on(new ServicesEvent.EpochInstalled(installed));
            }
            case CmanEvent.Delivered(var to, var epoch, var from, var payload) when to.equals(ManagerMembers.GROUP) ->
                    on(new ServicesEvent.Told(epoch, from.number(), (GroupMessage) node.site().unpack(payload)));
            case CmanEvent.NodeFenced fenced ->
                    on(ServicesEvent.NodeFenced.of(fenced));
            case CmanEvent.ShutdownAsked(var attempt, _) -> cman.tell(new CmanRequest.AnswerShutdown(attempt, false));
            case CmanEvent.Delivered other -> ServicesEvent.KeepersRecorded.of(other).ifPresent(this::on);
            case CmanEvent.ConfigurationActive _ -> { }
        }
    }

    private void on(ServicesEvent event) {
        if (ended || !process.isAlive()) {
            return;
        }
        var effects = core.on(event, node.now());
        assert core.overlooked().isEmpty() : node.machine() + " has overlooked " + core.overlooked();
        node.site().managerWatchers().forEach(watcher -> watcher.stepped(this, event, effects));
        process.each(effects, effect -> {
            node.say("rgmanager", effect.line());
            carryOut(effect);
        });
    }

    /** A lock that is released too early is a fault, whether or not another node happens to wait for it. */
    private void requireStopped(Part part) {
        var resources = node.site().resources();
        var id = node.machine().id();
        resources.services(id).stream().filter(service -> !isReservedEverywhere(node.site(), id, service))
                // No lock protects a mount that somebody has made elsewhere on the node after its probe.
                .filter(service -> !service.equals(RunningResources.OUTSIDE))
                .flatMap(service -> resources.resources(id, service).stream())
                // A start that gives up beside a copy made by hand has never protected that copy.
                .filter(one -> !resources.wasStartedByHand(id, one))
                .filter(one -> !node.site().isShared(one) && node.site().partsOf(one).contains(part))
                .findFirst().ifPresent(one -> {
                    throw new AssertionError(node.machine() + " releases the lock of " + one + ", which runs there");
                });
    }

    private void carryOut(ServicesEffect effect) {
        switch (effect) {
            case ServicesEffect.JoinGroup _ -> cman.tell(new CmanRequest.JoinGroup(ManagerMembers.GROUP, false));
            case ServicesEffect.LeaveGroup _ -> cman.tell(new CmanRequest.LeaveGroup(ManagerMembers.GROUP));
            case ServicesEffect.Tell(var epoch, var message) -> cman.tell(new CmanRequest.Send(
                    ManagerMembers.GROUP, epoch, 0, node.site().pack(message)));
            case ServicesEffect.KillNode(var other, _) -> cman.tell(new CmanRequest.Kill(other));
            case ServicesEffect.TakeLock(var service, var number) -> locks.take(service, number);
            case ServicesEffect.DropLock(var service, _) -> locks.drop(service);
            case ServicesEffect.TakePart(var part, var shared, var number) -> locks.takePart(part, shared, number);
            case ServicesEffect.SharePart(var part) -> locks.sharePart(part);
            case ServicesEffect.DropPart(var part, _) -> {
                requireStopped(part);
                locks.dropPart(part);
            }
            case ServicesEffect.TakeArrival(var vm, var number) -> locks.takeArrival(vm, number);
            case ServicesEffect.DropArrival(var vm, _) -> locks.dropArrival(vm);
            case ServicesEffect.TryArrival(var vm, var number) -> locks.tryArrival(vm, number);
            case ServicesEffect.RunTheAgent(var service, var call) -> {
                // The check that directly follows a failed stop belongs to that stop, and starts nothing.
                boolean probe = failedStops.remove(call.node()) && call.operation().equals("status");
                if (!quorate && !List.of("stop", "demote").contains(call.operation()) && !probe) {
                    throw new AssertionError(node.machine() + " goes on with " + service + " without quorum: ["
                            + call.operation() + "] " + call.name());
                }
                node.site().agents().run(this, service, call, ended -> {
                    if (call.operation().equals("stop") && ended.exitCode() != 0) {
                        failedStops.add(call.node());
                    }
                    on(ended);
                });
            }
            case ServicesEffect.WatchHealth order ->
                    node.site().agents().applications().watch(process, order, this::on);
            case ServicesEffect.UnwatchHealth(var path) -> node.site().agents().applications().unwatch(process, path);
            case ServicesEffect.EndTheAgent(var service) -> node.site().agents().cancel(process, service);
            case ServicesEffect.Remember remember -> {
                node.machine().runDirectory().put(REMEMBERED, remember);
                node.site().world().happened(new WorldEvent.OwnRecordsChanged(node.machine().id(),
                        remember.running().stream().map(VersionedRecord::record).toList()));
                node.fenced().ifPresent(one -> one.servicesRunning(remember.running().size()));
                cman.tell(new CmanRequest.ReportServices(remember.running().size()));
            }
            case ServicesEffect.Answer(var client, var reply) -> {
                var answer = asked.remove(client);
                if (answer != null) {
                    answer.accept(reply);
                }
            }
            case ServicesEffect.TestReadiness _ -> {
                var tested = new ServicesEvent.ReadinessTested(node.site().lacks().of(node.machine().id()));
                process.at(node.now().plus(node.site().lacks().timeOf(node.machine().id())), () -> on(tested));
            }
            case ServicesEffect.ListDisks _ -> { /* the scenario decides what a node lacks */ }
            case ServicesEffect.CleanedUp() -> node.machine().runDirectory().put(CLEANED, node.dlmd());
            case ServicesEffect.StoreAttributes(var copy) -> store(copy);
            case ServicesEffect.RecordKeepers(long epoch, var keepers) -> cman.tell(keepers.request(epoch));
            case ServicesEffect.AnswerFacts _, ServicesEffect.AnswerResources _ ->
                    throw new AssertionError("no simulated client asks for the facts");
            case ServicesEffect.AnswerAgent answer -> agentCalls.remove(answer.client()).accept(answer);
            case ServicesEffect.RunScript(long number, _, _, _) ->
                    process.at(node.now(), () -> on(new ServicesEvent.ScriptEnded(number, 1)));
            case ServicesEffect.Say say when say.line().contains(DECLARED_GONE) -> endBy(say.line());
            case ServicesEffect.Publish _, ServicesEffect.Say _, ServicesEffect.TellScript _,
                    ServicesEffect.EndScript _, ServicesEffect.WriteDump _, ServicesEffect.Notify _,
                    ServicesEffect.RecordEvent _ -> { }
            case ServicesEffect.WakeAt(var when, var event) -> process.at(when, () -> on(event));
            case ServicesEffect.Reboot _ -> node.reboot();
            case ServicesEffect.End end -> {
                if (end.allStopped()) {
                    node.machine().runDirectory().remove(Rejoin.SERVICES_MAY_RUN);
                    node.fenced().ifPresent(one -> one.servicesRunning(0));
                    cman.tell(new CmanRequest.ReportServices(0));
                }
                ended = true;
                process.at(node.now().plus(ServicesEffect.End.LONGEST_UNLOCK), this::exit);
                locks.awaitUnlocks(this::exit);
            }
        }
    }

    private void exit() {
        locks.close();
        process.end();
    }

    /** Writes follow each other, and one is lost with its process until it has ended. */
    private void store(StoredAttributes copy) {
        stored = (stored.isBefore(node.now()) ? node.now() : stored).plus(node.attributeDelay());
        process.at(stored, () -> {
            node.machine().disk().put(ATTRIBUTES, copy);
            node.site().world().happened(
                    new WorldEvent.CountStored(node.machine().id(), Databases.countIn(copy.values())));
            on(new ServicesEvent.AttributesWritten(copy));
        });
    }

    /** Who disables what could not be stopped has seen to it that nothing of it runs. */
    private void endBy(String line) {
        var resources = node.site().resources();
        var id = node.machine().id();
        resources.services(id).stream().filter(service -> line.contains(service + " ")).forEach(service ->
                resources.resources(id, service).forEach(one -> resources.stopped(id, service, one)));
    }
}

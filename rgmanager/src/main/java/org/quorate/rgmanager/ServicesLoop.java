package org.quorate.rgmanager;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.quorate.daemon.ClassicLines;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.GroupClient;
import org.quorate.event.ClusterEvent.GaveUp;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.store.EventRecorder;
import org.quorate.margin.report.PeakReports;
import org.quorate.prediction.PredictorProcess;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.agent.AgentRuns;
import org.quorate.rgmanager.agent.DiskList;
import org.quorate.rgmanager.agent.EmergencyTimer;
import org.quorate.rgmanager.check.ReadinessTests;
import org.quorate.rgmanager.core.Services;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.probe.Probes;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.drill.DriverStarter;
import org.quorate.rgmanager.drill.TurnRelay;
import org.quorate.rgmanager.health.HealthChecks;
import org.quorate.rgmanager.notice.Notifier;
import org.quorate.rgmanager.script.EventScripts;
import org.quorate.rgmanager.watch.CallLimits;
import org.quorate.rgmanager.watch.MainProcesses;
import org.quorate.rgmanager.watch.RunningChecks;
import org.quorate.rgmanager.watch.ServiceAddresses;
import org.quorate.rgmanager.watch.ServiceProofs;
import org.quorate.system.Rebooter;
import org.quorate.system.WriteQueue;
import org.quorate.time.Clock;
import org.quorate.wire.server.Session;
import org.quorate.wording.Wording;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Turns events into effects. Its thread owns the core; everybody else only drops events into the event queue. */
final class ServicesLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(ServicesLoop.class);
    private static final Logger KNOWN = ClassicLines.logger();
    private static final int MILLIS = 1000;
    private static final Duration TURN_PATIENCE = Duration.ofSeconds(2);
    /** An orderly end takes as long as services take to stop; this is for those that never do. */
    private static final int END_MINUTES = 60;

    private final CoreLoop<ServicesEvent, ServicesEffect> loop;
    private final Services core;
    private final LocalRequests localRequests;
    private final RunningChecks checks = new RunningChecks(Clock.MONOTONIC);
    private final AgentRequests agentRequests = new AgentRequests(this::tell);
    private final ServiceAddresses addresses = new ServiceAddresses(this::tell);
    private final CountDownLatch ended = new CountDownLatch(1);
    /** No service waits for a disk. */
    private final WriteQueue files = WriteQueue.open("rgmanager-files", WriteQueue.LIMIT, LOG::error);
    private final TurnRelay turns;
    private final GroupOutbox outbox = new GroupOutbox(this::send, Clock.MONOTONIC);
    private final EventRecorder recorder;
    private final PeakReports peaks;
    private Links links;
    /** Those of the latest cluster.conf. */
    private volatile CallLimits limits;
    private volatile int running;

    /**
     * What the loop acts through.
     *
     * @param cman   the cluster
     * @param locks  the locks of services
     * @param agents resource agents
     * @param processes the main processes of resources
     * @param health the health checks of resources
     * @param proofs the memory of the services that have run here
     * @param scripts event scripts
     * @param notifier who tells people of events
     * @param file   what runs here
     * @param attributes the stored node attributes
     * @param commands adds what an agent needs to find the crm commands
     * @param active says that services may run here
     * @param readiness tests what this node lacks for services
     * @param documents all versions of cluster.conf that were read
     * @param fenced whom to tell how much runs here
     * @param node   the machine
     * @param dump   what everything known is written into
     * @param walks  starts the driver of a drill or patch
     * @param onEnd  called once the core has nothing to do any more: whether that is in order, and why
     */
    record Links(CmanLink cman, ServiceLocks locks, AgentRuns agents, MainProcesses processes, HealthChecks health,
            ServiceProofs proofs, EventScripts scripts,
            Notifier notifier, RunningFile file, AttributeFile attributes, UnaryOperator<RunAgent> commands,
            ActiveMark active, ReadinessTests readiness, ConfigurationSource documents, FencedLink fenced,
            Rebooter node, EmergencyTimer emergency, DumpFile dump, DiskList disks, DriverStarter walks,
            BiConsumer<Boolean, String> onEnd) {}

    ServicesLoop(int self, ServiceConfiguration configuration, PredictorProcess predictor, EventRecorder recorder,
            PeakReports peaks, TurnRelay.Script script) {
        this.recorder = recorder;
        this.peaks = peaks;
        limits = new CallLimits(configuration);
        var clock = Clock.MONOTONIC;
        core = new Services(self, configuration, clock.now(), System.currentTimeMillis() / MILLIS);
        loop = new CoreLoop<>("services", core::on, this::carryOut, clock);
        loop.afterEachEvent(() -> outbox.eventHandled(loop.hasBacklog()));
        turns = new TurnRelay(self, script, (epoch, message) -> links.cman().group().broadcast(epoch, message),
                TURN_PATIENCE);
        localRequests = new LocalRequests(this::tell, predictor, checks, agentRequests, turns, this::recordOrder,
                () -> limits);
    }

    ServicesLoop start(Links through) {
        links = through;
        links.agents().reportTimes(this::noteTime);
        loop.start();
        links.cman().group().pulse(WatchedDaemon.RGMANAGER, Pulse.Waits.NONE);
        return this;
    }

    private void noteTime(ServiceName service, RunAgent call, Duration took) {
        limits.timeOf(service, call, took).ifPresent(peaks);
    }

    /** Drops an event into the event queue, from any thread. */
    void tell(ServicesEvent event) {
        if (event instanceof ServicesEvent.Configured(var next)) {
            limits = new CallLimits(next);
        } else if (event instanceof ServicesEvent.EpochInstalled(var epoch)) {
            outbox.installed(epoch);
            turns.installed(epoch);
        } else if (event instanceof ServicesEvent.Told(_, int from, GroupMessage.OfTurn message)) {
            turns.heard(from, message);
            return;
        }
        loop.tell(event);
    }

    /** Answers ahead of the waiting events: a manager that is behind with them does not hang. */
    void answer(PulseQuestion question) {
        loop.runNext(() -> links.cman().group().pulse(WatchedDaemon.RGMANAGER, core.waits(question)));
    }

    LocalRequests localRequests() {
        return localRequests;
    }

    AgentRequests agentRequests() {
        return agentRequests;
    }

    /** Whether nothing is written down as running here. */
    boolean isEmpty() {
        return running == 0;
    }

    /** On the loop's thread, which knows the nodes' names, and ahead of the order's effects. */
    private void recordOrder(Session<RgReply, RgEvent> from, RgRequest request) {
        String program = from.client().program();
        var orders = new OrderRecord(from.caller().user(),
                Wording.ofProgram(program) == Wording.MARKS ? Wording.QUORATE.program() : program, core::nameOf);
        loop.runNext(() -> orders.of(request).ifPresent(recorder::record));
    }

    private void send(long epoch, byte[] packed) {
        links.cman().group().broadcastPacked(epoch, packed);
    }

    /** The link to cmand, for a request that must not overtake the messages before it. */
    private GroupClient<GroupMessage> flushed() {
        outbox.flush();
        return links.cman().group();
    }

    private void carryOut(ServicesEffect effect) {
        log(effect);
        switch (effect) {
            case ServicesEffect.JoinGroup _ -> flushed().join();
            case ServicesEffect.LeaveGroup _ -> flushed().leave();
            case ServicesEffect.Tell(long epoch, var message) -> outbox.add(epoch, message);
            case ServicesEffect.KillNode(var node, var why) -> {
                recorder.record(new NodeSuspected(node, NodeSuspected.Sign.STOP_FAILED, 0, Wording.QUORATE.text(why)));
                flushed().ask(new CmanRequest.Kill(node));
            }
            case ServicesEffect.TakeLock(var service, long number) -> links.locks().take(service, number);
            case ServicesEffect.DropLock(var service, _) -> links.locks().drop(service);
            case ServicesEffect.TakePart(var part, boolean shared, long number) ->
                    links.locks().takePart(part, shared, number);
            case ServicesEffect.SharePart(var part) -> links.locks().sharePart(part);
            case ServicesEffect.DropPart(var part, _) -> links.locks().dropPart(part);
            case ServicesEffect.TakeArrival(var vm, long number) -> links.locks().takeArrival(vm, number);
            case ServicesEffect.DropArrival(var vm, _) -> links.locks().dropArrival(vm);
            case ServicesEffect.TryArrival(var vm, long number) -> links.locks().tryArrival(vm, number);
            case ServicesEffect.RunTheAgent(var caller, var agent) when Probes.isCaller(caller) ->
                    links.agents().start(caller, links.commands().apply(agent), this::tell);
            case ServicesEffect.RunTheAgent(var service, var call) when call.isHealthCheck() ->
                    links.health().call(service, call);
            case ServicesEffect.RunTheAgent(var service, var agent) -> run(service, agent);
            case ServicesEffect.EndTheAgent(var service) -> {
                links.agents().end(service);
                links.health().cancel(service);
            }
            case ServicesEffect.WatchHealth order -> links.health().watch(order, this::noteTime);
            case ServicesEffect.UnwatchHealth(var node) -> links.health().unwatch(node);
            case ServicesEffect.Remember(var services, int version, var others) -> {
                var kept = others.entrySet().stream().map(k -> new RunningFile.Kept(k.getKey(),
                        links.documents().of(k.getValue()))).toList();
                var content = new RunningFile.Content(services, links.documents().of(version), kept);
                files.write(links.file().path(), () -> links.file().write(content));
                links.documents().forgetBefore(version, Set.copyOf(others.values()));
                links.proofs().running(services, version, others);
                running = services.size();
                links.cman().running(running);
                links.fenced().running(running);
            }
            case ServicesEffect.TestReadiness test ->
                    links.readiness().start(test, lacks -> tell(new ServicesEvent.ReadinessTested(lacks)));
            case ServicesEffect.CleanedUp() -> links.active().cleaned();
            case ServicesEffect.StoreAttributes(var copy) -> store(copy);
            case ServicesEffect.ListDisks(var identities) ->
                    files.write(links.disks().path(), () -> links.disks().write(identities));
            case ServicesEffect.RecordKeepers(long epoch, var keepers) -> flushed().tell(keepers.request(epoch));
            case ServicesEffect.AnswerAgent answer -> agentRequests.answer(answer);
            case ServicesEffect.Answer(long client, var reply) -> localRequests.answer(client, reply);
            case ServicesEffect.AnswerFacts(long client, var facts) -> localRequests.answer(client, facts);
            case ServicesEffect.AnswerResources(long client, var all) -> localRequests.answer(client, all);
            case ServicesEffect.RecordEvent(var event) -> recorder.record(event);
            case ServicesEffect.Publish(var record) -> localRequests.publish(record);
            case ServicesEffect.WakeAt(var when, ServicesEvent.StopLate late) ->
                    links.emergency().after(Clock.MONOTONIC.now().until(when), () -> tell(late));
            case ServicesEffect.WakeAt(var when, var event) -> loop.wakeAt(when, event);
            case ServicesEffect.Say _ -> { /* it is logged */ }
            case ServicesEffect.RunScript run -> links.scripts().start(run, new EventScripts.Listener() {
                @Override
                public void said(String line) {
                    tell(new ServicesEvent.ScriptSaid(run.number(), line));
                }

                @Override
                public void ended(int exitCode) {
                    tell(new ServicesEvent.ScriptEnded(run.number(), exitCode));
                }
            });
            case ServicesEffect.Notify notice -> links.notifier().tell(notice);
            case ServicesEffect.TellScript(long number, var answer) -> links.scripts().answer(number, answer);
            case ServicesEffect.EndScript(long number, _, _) -> links.scripts().end(number);
            case ServicesEffect.WriteDump(var text) ->
                    files.write(DumpFile.class, () -> links.dump().write(Wording.RHCS.text(text)));
            case ServicesEffect.Reboot(var why) -> {
                outbox.flush();
                recorder.recordLast(new GaveUp("rgmanager", GaveUp.Ground.STOP_FAILED, Wording.QUORATE.text(why)));
                links.node().reboot(Wording.RHCS.text(why));
            }
            case ServicesEffect.End(boolean inOrder, boolean allStopped, var why, var left) -> {
                outbox.flush();
                if (allStopped) {
                    if (running > 0) {
                        links.active().notePaused();
                    }
                    links.active().remove();
                    // Hands-off services are still written down, and must not keep fenced from leaving.
                    links.cman().running(0);
                    links.fenced().running(0);
                } else {
                    left.forEach(line -> LOG.warn("keeping a lock: {}", Wording.RHCS.text(line)));
                    links.active().explain(left.stream().map(Wording.QUORATE::text).toList());
                }
                recorder.flush();
                ended.countDown();
                links.onEnd().accept(inOrder, why);
            }
        }
    }

    private void run(ServiceName service, RunAgent agent) {
        checks.began(service, agent);
        addresses.before(service, agent);
        links.agents().start(service, links.commands().apply(links.processes().before(agent)), ended -> {
            checks.ended(service);
            links.processes().after(service, agent, ended.exitCode());
            links.proofs().ended(service, agent, ended.exitCode());
            if (agent.operation().equals("start") && ended.exitCode() == 0 && links.processes().hasProgram(agent)) {
                tell(new ServicesEvent.ProgramStarted(service, agent.node()));
            }
            tell(ended);
        });
    }

    private void store(StoredAttributes copy) {
        links.walks().stored(copy);
        var file = links.attributes();
        files.write(file.path(), () -> file.write(copy), failure -> failure.ifPresentOrElse(
                why -> LOG.error("cannot write {}: {}; agents that set a lasting attribute may wait for it",
                        file.path(), why.getMessage()),
                () -> tell(new ServicesEvent.AttributesWritten(copy))));
    }

    private static void log(ServicesEffect effect) {
        String line = Wording.RHCS.text(effect.line());
        if (line.isEmpty()) {
            return;
        }
        switch (effect) {
            case ServicesEffect.Say(var weight, _, var known) -> {
                var level = switch (weight) {
                    case DETAIL -> Level.DEBUG;
                    case EVENT -> Level.INFO;
                    case WARNING -> Level.WARN;
                    case HARM -> Level.ERROR;
                };
                LOG.atLevel(level).log("{}", line);
                if (!known.isEmpty()) {
                    KNOWN.atLevel(level).log("{}", known);
                }
            }
            case ServicesEffect.KillNode _, ServicesEffect.Reboot _ -> LOG.error("{}", line);
            case ServicesEffect.EndScript _ -> LOG.warn("{}", line);
            case ServicesEffect.End _, ServicesEffect.JoinGroup _, ServicesEffect.LeaveGroup _ -> LOG.info("{}", line);
            default -> LOG.debug("{}", line);
        }
    }

    /** Stops what runs here, waits for that, and ends. */
    @Override
    public void close() throws IOException {
        tell(new ServicesEvent.EndAsked());
        var late = Optional.<String>empty();
        try {
            if (!ended.await(END_MINUTES, TimeUnit.MINUTES)) {
                late = Optional.of("services did not stop; their locks stay with this node");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        loop.close();
        peaks.close();
        addresses.close();
        files.close();
        Optional.ofNullable(links).ifPresent(all -> all.proofs().close());
        if (late.isPresent()) {
            throw new IOException(late.get());
        }
    }
}

package org.quorate.fenced;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.quorate.config.ClusterConfig;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.GroupClient;
import org.quorate.daemon.Logs;
import org.quorate.event.store.EventRecorder;
import org.quorate.fenced.agent.DeviceChecks;
import org.quorate.fenced.agent.KnownNodes;
import org.quorate.fenced.agent.MethodRuns;
import org.quorate.fenced.agent.PlugHandover;
import org.quorate.fenced.alive.RunningVictims;
import org.quorate.fenced.core.FenceDomain;
import org.quorate.fenced.core.state.DomainView;
import org.quorate.fenced.core.state.FenceEffect;
import org.quorate.fenced.core.state.FenceEffect.Answer;
import org.quorate.fenced.core.state.FenceEffect.AnswerShutdown;
import org.quorate.fenced.core.state.FenceEffect.AskPower;
import org.quorate.fenced.core.state.FenceEffect.JoinGroup;
import org.quorate.fenced.core.state.FenceEffect.LeaveGroup;
import org.quorate.fenced.core.state.FenceEffect.Refuse;
import org.quorate.fenced.core.state.FenceEffect.Remember;
import org.quorate.fenced.core.state.FenceEffect.RememberDevices;
import org.quorate.fenced.core.state.FenceEffect.ReportFenced;
import org.quorate.fenced.core.state.FenceEffect.ReportOff;
import org.quorate.fenced.core.state.FenceEffect.RunMethod;
import org.quorate.fenced.core.state.FenceEffect.Say;
import org.quorate.fenced.core.state.FenceEffect.StopMethod;
import org.quorate.fenced.core.state.FenceEffect.WakeAt;
import org.quorate.fenced.core.state.FenceEvent;
import org.quorate.fenced.core.state.FenceMessage;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.FenceLimits;
import org.quorate.margin.report.PeakReports;
import org.quorate.proof.ProofFiles;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.FencingBegun;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.UnheardNode;
import org.quorate.protocol.cman.Victim;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.fence.HeadStart;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns events into effects. Its thread owns the core; everybody else only drops events into the event queue. */
final class FencedLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FencedLoop.class);

    /** Who asks where nobody does: the answer goes nowhere. */
    private static final long NOBODY = 0;

    private final FencedOptions options;
    private final ConfigurationSource source;
    private final AtomicReference<ClusterConfig> config;
    private final FenceDomain domain;
    private final CoreLoop<FenceEvent, FenceEffect> loop;
    private final LocalRequests localRequests;
    private final LastDecisions decisions = new LastDecisions();
    private final Attempts attempts;
    private final KnownNodes nodes = new KnownNodes();
    private final RunningVictims running = new RunningVictims(nodes::cmandOf);
    private final MethodRuns agents;
    private final CutOffReports cutOffs;
    private final PeakReports peaks;
    private final DeviceChecks checks;
    private final DomainMark mark;
    private final FenceMemory memory;
    private final EventRecorder recorder;
    private final FencingRecord record;
    private GroupClient<FenceMessage> cman;
    /** The epoch that the core is in; touched by the loop's thread alone. */
    private long epoch;
    /** The same epoch, for other threads. */
    private volatile Epoch present = Epoch.NONE;
    /** The core's head start after the latest event, for other threads. */
    private volatile Optional<HeadStart> headStart = Optional.empty();

    FencedLoop(NodeId self, FencedOptions options, ConfigurationSource source, ClusterConfig first, Paths paths) {
        this.peaks = PeakReports.open(paths, "fenced");
        var catalogue = AgentCatalogue.of(paths).reportingTimes(peaks);
        this.cutOffs = new CutOffReports(paths);
        this.mark = new DomainMark(paths);
        this.memory = new FenceMemory(paths);
        this.recorder = new EventRecorder(paths);
        this.record = new FencingRecord(nodes, recorder::record, Clock.MONOTONIC);
        this.options = options;
        this.source = source;
        this.config = new AtomicReference<>(first);
        this.attempts = new Attempts(config::get);
        this.domain = new FenceDomain(self, options.policy(first));
        this.loop = new CoreLoop<>("fenced", this::decide, this::carryOut, Clock.MONOTONIC);
        this.agents = new MethodRuns(catalogue, nodes, new PlugHandover(paths), new ProofFiles(paths), running,
                recorder::record);
        this.checks = new DeviceChecks(catalogue, config::get, self.number(), loop::tell,
                decisions::add);
        this.localRequests = new LocalRequests(loop::tell, decisions, checks, () -> headStart, running,
                name -> new DomainView(self, options.policy(config.get()), present).victim(name).map(Victim::name),
                () -> new FenceReply.Failures(checks.failed(), attempts.all(), checks.faults()),
                () -> new FenceLimits(config.get(), agent -> catalogue.find(agent).flatMap(catalogue::metadata)));
        nodes.learn(first);
    }

    /** Begins to decide; what is decided goes to this cmand. */
    FencedLoop start(CmanClient link) {
        cman = new GroupClient<>(link, DomainView.GROUP, GroupWire.ALL);
        loop.start();
        loop.tell(memory.recall());
        pulse();
        return this;
    }

    /** Goes back into the domain, if the fenced before this one crashed there. */
    void rejoin() {
        if (mark.isSet()) {
            LOG.info("this node was in the fence domain when fenced crashed");
            loop.tell(new FenceEvent.JoinAsked(NOBODY));
        }
    }

    /** What programs of this node ask. */
    LocalRequests localRequests() {
        return localRequests;
    }

    /** A member has fallen silent. */
    void fellSilent(String node) {
        loop.tell(new FenceEvent.FellSilent(new NodeName(node)));
    }

    /** What cmand says. */
    void told(CmanEvent event) {
        switch (event) {
            case CmanEvent.EpochInstalled(var installed) -> loop.tell(new FenceEvent.EpochInstalled(installed));
            case CmanEvent.Delivered delivered -> heard(delivered);
            case CmanEvent.NodeFenced(var node, var name, var through, var how, var by) -> loop.tell(
                    new FenceEvent.Settled(node, name, through, how, by, System.currentTimeMillis()));
            case CmanEvent.ShutdownAsked(var attempt, _) -> loop.tell(new FenceEvent.ShutdownAsked(attempt));
            case CmanEvent.ConfigurationActive _ ->
                    Thread.ofVirtual().name("read-configuration").start(this::readConfiguration);
        }
    }

    private void pulse() {
        loop.runNext(() -> cman.pulse(WatchedDaemon.FENCED, Pulse.Waits.NONE));
    }

    private void heard(CmanEvent.Delivered delivered) {
        PulseQuestion.in(delivered).ifPresent(_ -> pulse());
        cman.unpack(delivered)
                .ifPresent(message -> loop.tell(new FenceEvent.Heard(delivered.epoch(), delivered.from(), message)));
    }

    /** Takes the configuration in force into use; one at a time, so that an older one cannot come last. */
    synchronized void readConfiguration() {
        try {
            var read = source.read();
            config.set(read);
            nodes.learn(read);
            Logs.use(read.logging().of("fenced"));
            checks.configured();
            loop.tell(new FenceEvent.PolicyRead(options.policy(read)));
        } catch (IOException unreadable) {
            LOG.error("keeping the previous configuration: {}", unreadable.getMessage());
        }
    }

    private List<FenceEffect> decide(FenceEvent event, Moment now) {
        String line = EventText.of(event);
        LOG.debug("{}", line);
        decisions.add(line);
        record.follow(event);
        if (event instanceof FenceEvent.EpochInstalled(var installed)) {
            epoch = installed.number();
            present = installed;
            running.follow(installed.victims());
            checks.install(installed);
            agents.install(installed);
            attempts.install(installed);
        } else if (event instanceof FenceEvent.Settled settled) {
            attempts.forget(settled.name());
        }
        var effects = domain.on(event, now);
        headStart = domain.headStart();
        return effects;
    }

    private void carryOut(FenceEffect effect) {
        log(effect);
        attempts.follow(effect);
        switch (effect) {
            case RunMethod run -> {
                checks.giveWay();
                FencingBegun.in(present).ifPresent(cman::tell);
                agents.start(run, checks.latest(run.victim()), domain.disprovedMethods(run.victim()), loop::tell);
            }
            case AskPower ask -> {
                checks.giveWay();
                record.asks(ask);
                agents.ask(ask, loop::tell);
            }
            case FenceEffect.SwitchOn(var node) -> {
                checks.giveWay();
                agents.switchOn(node);
            }
            case FenceEffect.LeaveOff(var names) -> agents.leaveOff(names);
            case RememberDevices(var confirmed) -> memory.keep(confirmed);
            case FenceEffect.RememberTimes(var measured) -> memory.keep(measured);
            case FenceEffect.RememberUnheard(var unheard) -> memory.keepUnheard(unheard);
            case Remember(var times) -> memory.keep(times);
            case StopMethod stop -> agents.stop(stop.attempt());
            case ReportOff(var node) -> cman.tell(new CmanRequest.ReportOff(node.name()));
            case ReportFenced done -> cman.ask(new CmanRequest.ReportFenced(done.node(), done.through(), done.how()));
            case FenceEffect.ReportCutOff cut -> cutOffs.send(cut);
            case FenceEffect.ReportUnheard report -> cman.tell(new UnheardNode(report.node()).request());
            case FenceEffect.SayConfirmed(var message) -> cman.broadcastConfirmed(epoch, message);
            case Say(var message) -> cman.broadcast(epoch, message);
            case WakeAt(var when) -> loop.wakeAt(when, new FenceEvent.TimePassed());
            case JoinGroup() -> {
                mark.set();
                checks.begin();
                cman.join();
            }
            case LeaveGroup() -> {
                mark.remove();
                checks.close();
                cman.leave();
            }
            case AnswerShutdown(var attempt, var yes) -> cman.tell(new CmanRequest.AnswerShutdown(attempt, yes));
            case Answer answer -> localRequests.answer(answer);
            case Refuse refusal -> localRequests.refuse(refusal);
            case FenceEffect.Waiting _, FenceEffect.Deferred _, FenceEffect.Helpless _, FenceEffect.MethodFailed _,
                    FenceEffect.AllFailed _, FenceEffect.Silent _, FenceEffect.LeftRunning _ -> {
                // Their line is all there is to it.
            }
        }
    }

    private void log(FenceEffect effect) {
        decisions.add("  " + effect.line());
        switch (effect.weight()) {
            case DEBUG -> LOG.debug("{}", effect.line());
            case INFO -> LOG.info("{}", effect.line());
            case WARN -> LOG.warn("{}", effect.line());
            case ERROR -> LOG.error("{}", effect.line());
        }
    }

    @Override
    public void close() {
        loop.close();
        checks.close();
        agents.close();
        running.close();
        cutOffs.close();
        peaks.close();
        mark.remove();
        recorder.flush();
    }
}

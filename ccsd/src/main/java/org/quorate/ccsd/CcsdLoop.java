package org.quorate.ccsd;

import java.io.Closeable;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.quorate.ccsd.cluster.CmanLink;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.core.Candidate;
import org.quorate.ccsd.core.CcsdEffect;
import org.quorate.ccsd.core.CcsdEvent;
import org.quorate.ccsd.core.Distribution;
import org.quorate.ccsd.file.BootListKeeper;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.InForceFiles;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.key.KeyChange;
import org.quorate.ccsd.key.KeyWatch;
import org.quorate.ccsd.key.NodeKeys;
import org.quorate.ccsd.nodeagent.event.EventKeeper;
import org.quorate.ccsd.nodeagent.event.EventNodes;
import org.quorate.ccsd.nodeagent.event.EventQueries;
import org.quorate.ccsd.nodeagent.status.StatusQueries;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.ccsd.peer.PeerClient.Held;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.daemon.CoreLoop;
import org.quorate.daemon.Logs;
import org.quorate.event.ClusterEvent;
import org.quorate.event.store.EventRecorder;
import org.quorate.health.read.LinkRemoval;
import org.quorate.health.read.PausedNodes;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsReply.MemberVersion;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.Change;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.time.Moment;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands what happens to {@link Distribution}, and turns its effects into effects. */
final class CcsdLoop implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CcsdLoop.class);

    private final NodeId self;
    private final Distribution core;
    private final CoreLoop<CcsdEvent, CcsdEffect> loop;
    private final CmanLink cman;
    private final ConfigStore store;
    private final InForceFiles files;
    private final BootListKeeper bootList;
    private final VersionHistory history;
    private final PeerClient peers;
    private final LocalRequests programs;
    private final AtomicLong lastTicket = new AtomicLong();
    private final Map<Long, Given> inHand = new ConcurrentHashMap<>();
    private final Map<Long, Consumer<Optional<Refused>>> stagers = new ConcurrentHashMap<>();
    private final Map<Long, Asker> askers = new ConcurrentHashMap<>();
    private final MissingOnNodes lacking;
    private final FindingsLog findings;
    private final StatusQueries status;
    private final EventRecorder recorder;
    private final EventKeeper eventKeeper;
    private final EventQueries events;
    private final NodeKeys keys;
    private final KeyChange keyChange;
    private final KeyWatch keyWatch;
    private final Set<Session<CcsReply, CcsEvent>> subscribers = ConcurrentHashMap.newKeySet();
    private final ExecutorService scribe =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("history").factory());
    private volatile Given active;
    private volatile View view = new View(Epoch.NONE, false, List.of(), Basis.UNKNOWN, Optional.empty(),
            Optional.empty(), "");
    private Optional<Given> staged = Optional.empty();
    private Consumer<ClusterConfig> follower = _ -> { };

    /** A configuration, and who gave it how. */
    record Given(Document document, Change change) {}

    /**
     * What the threads of connections may see of the core's state.
     *
     * @param epoch       the present one
     * @param mayDecide   see {@link Distribution#mayDecide}
     * @param members     and what they have in force
     * @param basis       what rests that on which is in force here
     * @param agreed      see {@link Distribution#agreed}
     * @param interrupted see {@link Distribution#interrupted}
     * @param trouble     see {@link Distribution#trouble}
     */
    record View(Epoch epoch, boolean mayDecide, List<MemberVersion> members, Basis basis,
            Optional<Candidate> agreed, Optional<Candidate> interrupted, String trouble) {}

    private record Asker(Session<CcsReply, CcsEvent> session, long id) {}

    CcsdLoop(NodeId self, String name, StartupChoice start, ConfigStore store, VersionHistory history, PeerClient peers,
            Paths paths) {
        this.self = self;
        this.active = new Given(start.active(), start.change());
        this.store = store;
        this.history = history;
        this.peers = peers;
        this.lacking = new MissingOnNodes(paths, name);
        this.findings = new FindingsLog(paths);
        this.files = new InForceFiles(paths, store, start.active());
        this.bootList = new BootListKeeper(paths, name);
        this.core = new Distribution(self, start.active().candidate(), start.basis(), StartupChoice.interrupted(store));
        look();
        this.loop = new CoreLoop<>("ccsd", this::decide, this::carryOut, Clock.MONOTONIC);
        this.cman = new CmanLink(paths, () -> active.document().config().nodes().size(), loop::tell, loop::runNext);
        this.programs = new LocalRequests(this, name, store, history, peers, new RingInUse(paths),
                new NextQuorum(paths),
                List.of(new LinkRemoval(paths, "ccsd")::dangers, new PausedNodes(paths, "ccsd")::dangers));
        this.keys = new NodeKeys(paths);
        this.keyChange = new KeyChange(name, keys, peers, () -> view.epoch(), () -> active.document().config());
        this.keyWatch = new KeyWatch(paths, keys, peers, programs::others);
        this.status = new StatusQueries(paths, name, () -> active.document(), programs::state,
                peers::ask, keyWatch::problem);
        var eventNodes = new EventNodes(name,
                () -> active.document().config().nodes().stream().map(NodeConfig::name).toList(), programs::members);
        this.recorder = new EventRecorder(paths);
        this.eventKeeper = new EventKeeper(paths, eventNodes, peers::ask);
        this.events = new EventQueries(paths, eventNodes, peers::ask);
    }

    /** Before the start. The follower gets the active configuration and each later one, and must not block. */
    CcsdLoop followedBy(Consumer<ClusterConfig> follower) {
        this.follower = follower;
        follower.accept(active.document().config());
        return this;
    }

    CcsdLoop start() {
        record(active);
        files.watch();
        eventKeeper.start();
        loop.start();
        cman.start();
        keyWatch.start();
        status.margins().record().start();
        status.prepare(active.document());
        findings.log(active.document());
        return this;
    }

    /** What is in force on this node. */
    Given active() {
        return active;
    }

    View view() {
        return view;
    }

    /** What this node lacks for a configuration. */
    MissingOnNodes lacking() {
        return lacking;
    }

    StatusQueries status() {
        return status;
    }

    EventKeeper eventKeeper() {
        return eventKeeper;
    }

    EventQueries events() {
        return events;
    }

    NodeKeys keys() {
        return keys;
    }

    KeyChange keyChange() {
        return keyChange;
    }

    KeyWatch keyWatch() {
        return keyWatch;
    }

    /** What programs of this node ask. */
    Handler<CcsRequest, CcsReply, CcsEvent> programs() {
        return programs;
    }

    /** What the ccsds of other nodes ask. */
    Handler<CcsPeerRequest, CcsPeerReply, CcsEvent> peers() {
        return new PeerRequests(this, programs);
    }

    void subscribe(Session<CcsReply, CcsEvent> session) {
        subscribers.add(session);
    }

    void unsubscribe(Session<CcsReply, CcsEvent> session) {
        subscribers.remove(session);
    }

    /** A program wants this in force; or, as a dry run, wants to know if it could be. */
    void ask(Session<CcsReply, CcsEvent> session, long id, Given given, boolean dryRun) {
        long ticket = take(given);
        askers.put(ticket, new Asker(session, id));
        var candidate = given.document().candidate();
        loop.tell(dryRun ? new CcsdEvent.DryRunAsked(ticket, candidate) : new CcsdEvent.UpdateAsked(ticket, candidate));
    }

    /** A member wants this staged; {@code then} gets why not, or nothing. */
    void stage(CcsPeerRequest.Stage stage, Given given, Consumer<Optional<Refused>> then) {
        long ticket = take(given);
        stagers.put(ticket, then);
        loop.tell(new CcsdEvent.StageAsked(ticket, stage.epoch(), stage.update(), new NodeId(stage.initiator()),
                given.document().candidate(), stage.trial(), stage.since()));
    }

    /** A node that has just started has this. */
    void offered(CcsdEvent.Offered offer, Given given) {
        inHand.put(offer.ticket(), given);
        loop.tell(offer);
    }

    /** This node is about to join a cluster that has this; who asked gets what is in force once it is looked at. */
    void follow(Session<CcsReply, CcsEvent> session, long id, Held held) {
        long ticket = take(new Given(held.document(), held.takenOver()));
        askers.put(ticket, new Asker(session, id));
        loop.tell(new CcsdEvent.Offered(ticket, new NodeName(held.node()), held.document().candidate(),
                held.basis(), true));
    }

    /** A number for something that will be given in hand. */
    long nextTicket() {
        return lastTicket.incrementAndGet();
    }

    private long take(Given given) {
        long ticket = nextTicket();
        inHand.put(ticket, given);
        return ticket;
    }

    private void carryOut(CcsdEffect effect) {
        if (effect instanceof CcsdEffect.Decision decision) {
            LOG.info("{}", decision.line());
        }
        switch (effect) {
            case CcsdEffect.StageAt stage -> {
                var given = inHand.get(stage.ticket());
                inTheBackground("stage-" + stage.name(), () -> stageAt(stage, given));
            }
            case CcsdEffect.Store staging -> stage(staging);
            case CcsdEffect.Try(var ticket) -> loop.tell(new CcsdEvent.Tried(ticket,
                    failure(() -> store.tryToStage(inHand.get(ticket).document()))));
            case CcsdEffect.AnswerStage(var ticket, var refusal) -> {
                inHand.remove(ticket);
                stagers.remove(ticket).accept(refusal);
            }
            case CcsdEffect.Broadcast(var message) -> cman.broadcast(core.epoch().number(), message);
            case CcsdEffect.Activate(_, _, _, var since) -> activate(since);
            case CcsdEffect.RecordAgreement(_, var since) -> files.agreed(since);
            case CcsdEffect.Adopt adopt -> adopt(adopt);
            case CcsdEffect.Save(var candidate, var basis) ->
                told(candidate, failure(() -> files.activate(active.document(), basis)));
            case CcsdEffect.Release(var ticket) -> answer(ticket, this::tellActive);
            case CcsdEffect.Discard _ -> {
                staged = Optional.empty();
                tryToRemove(store::discard);
            }
            case CcsdEffect.KeepInterrupted _ -> {
                staged = Optional.empty();
                tryToRemove(store::keepInterrupted);
            }
            case CcsdEffect.ForgetInterrupted() -> tryToRemove(store::forgetInterrupted);
            case CcsdEffect.FetchFrom fetch -> inTheBackground("fetch-" + fetch.name(), () -> fetch(fetch));
            case CcsdEffect.TellChanged(_, var version) -> {
                follower.accept(active.document().config());
                subscribers.forEach(session -> session.tell(new CcsEvent.Changed(version)));
            }
            case CcsdEffect.AnswerUpdate(var ticket, var from, var to, var members, var troubles) ->
                answer(ticket, asker -> asker.session().reply(asker.id(), new CcsReply.Updated(from, to,
                        members.stream().map(Object::toString).toList(), troubles, lacking.lines(ticket))));
            case CcsdEffect.RefuseUpdate(var ticket, var refused) ->
                answer(ticket, asker -> asker.session().refuse(asker.id(), refused));
            case CcsdEffect.AnswerDryRun dryRun -> answerDryRun(dryRun);
            case CcsdEffect.WakeAt(var when, var event) -> loop.wakeAt(when, event);
            case CcsdEffect.Conflict _, CcsdEffect.Trouble _ -> { /* the line above is all */ }
        }
    }

    private void inTheBackground(String name, Runnable action) {
        Thread.ofVirtual().name(name).start(action);
    }

    private interface FileAction {
        void run() throws IOException;
    }

    private static Optional<String> failure(FileAction action) {
        try {
            action.run();
            return Optional.empty();
        } catch (IOException failed) {
            return Optional.of("cannot write " + ConfigStore.why(failed));
        }
    }

    private static void tryToRemove(FileAction action) {
        failure(action).ifPresent(why -> LOG.warn("{}", why));
    }

    private void told(Candidate candidate, Optional<String> failure) {
        loop.tell(new CcsdEvent.Activated(candidate, failure));
    }

    private void stageAt(CcsdEffect.StageAt stage, Given given) {
        var request = new CcsPeerRequest.Stage(stage.epoch(), stage.update(), self.number(), given.document().bytes(),
                stage.dryRun(), given.change(), stage.since());
        if (stage.member().equals(self)) {
            lacking.note(stage.ticket(), stage.name(), lacking.of(given.document()));
            stage(request, given, refusal -> loop.tell(new CcsdEvent.PeerStaged(stage.update(), self, refusal)));
            return;
        }
        Optional<Refused> refusal = Optional.empty();
        try {
            lacking.note(stage.ticket(), stage.name(), peers.stage(stage.name().name(), request));
        } catch (RefusedException refused) {
            refusal = Optional.of(refused.refused());
        } catch (UnknownHostException nameless) {
            refusal = Optional.of(new Refused("EHOSTDOWN", "its name does not resolve",
                    "check DNS, or add it to /etc/hosts"));
        } catch (IOException gone) {
            refusal = Optional.of(new Refused("EHOSTDOWN", "its ccsd does not answer: " + gone.getMessage()));
        }
        loop.tell(new CcsdEvent.PeerStaged(stage.update(), stage.member(), refusal));
    }

    /** On the loop's own thread: a member does nothing else while it stages, and what it says must be on the disk. */
    private void stage(CcsdEffect.Store staging) {
        var given = inHand.get(staging.ticket());
        var failure = failure(() -> files.stage(given.document(), staging.since()));
        if (failure.isEmpty()) {
            staged = Optional.of(given);
        }
        loop.tell(new CcsdEvent.Stored(staging.ticket(), staging.update(), failure));
    }

    private void activate(long since) {
        var given = staged.orElseThrow();
        staged = Optional.empty();
        takeForce(given, failure(() -> files.activateStaged(given.document(), since)));
    }

    private void adopt(CcsdEffect.Adopt adopt) {
        var given = inHand.remove(adopt.ticket());
        var before = active.document();
        takeForce(given, failure(() -> {
            if (adopt.keep()) {
                LOG.warn("this node's version {} is kept as {}", before.candidate().version(), store.setAside(before));
            }
            files.activate(given.document(), adopt.basis());
        }));
        answer(adopt.ticket(), this::tellActive);
    }

    /** The cluster has agreed on it: it is in force here even while the disk will not take it. */
    private void takeForce(Given given, Optional<String> failure) {
        active = given;
        var change = given.change();
        recorder.record(new ClusterEvent.ConfigChanged(change.version(), change.node(), change.by(), change.how(),
                given.document().config().nodes().stream().filter(NodeConfig::maintenance).map(NodeConfig::name)
                        .toList()));
        Logs.use(given.document().config().logging().of("ccsd"));
        told(given.document().candidate(), failure);
        record(given);
        status.prepare(given.document());
        findings.log(given.document());
    }

    private void record(Given given) {
        scribe.execute(() -> {
            try {
                if (history.last(given.document()).isEmpty()) {
                    history.add(given.change(), given.document().bytes());
                }
            } catch (IOException failed) {
                LOG.warn("version {} is missing in the history: {}", given.document().candidate().version(),
                        ConfigStore.why(failed));
            }
            bootList.follow(given.document().config());
        });
    }

    private void fetch(CcsdEffect.FetchFrom fetch) {
        try {
            var held = peers.fetch(fetch.name().name());
            loop.tell(new CcsdEvent.Fetched(take(new Given(held.document(), held.takenOver())), fetch.member(),
                    held.document().candidate()));
        } catch (IOException failed) {
            loop.tell(new CcsdEvent.FetchFailed(fetch.member(), failed.getMessage()));
        }
    }

    private void answerDryRun(CcsdEffect.AnswerDryRun dryRun) {
        int to = inHand.get(dryRun.ticket()).document().candidate().version();
        var verdicts = dryRun.members().stream().map(member -> new CcsReply.Verdict(member.name(),
                Optional.ofNullable(dryRun.refusals().get(member)).map(Refused::line).orElse(""),
                lacking.noted(dryRun.ticket(), member))).toList();
        answer(dryRun.ticket(), asker -> asker.session().reply(asker.id(),
                new CcsReply.DryRunEnded(dryRun.from(), to, verdicts)));
    }

    private void tellActive(Asker asker) {
        programs.answerJoin(asker.session(), asker.id());
    }

    private void answer(long ticket, Consumer<Asker> how) {
        inHand.remove(ticket);
        Optional.ofNullable(askers.remove(ticket)).ifPresent(how);
        lacking.forget(ticket);
    }

    private List<CcsdEffect> decide(CcsdEvent event, Moment now) {
        var effects = core.on(event, now);
        look();
        return effects;
    }

    private void look() {
        var members = new ArrayList<MemberVersion>();
        for (var member : core.epoch().members()) {
            members.add(new MemberVersion(member.name().name(), core.versionOf(member.id())));
        }
        view = new View(core.epoch(), core.mayDecide(), List.copyOf(members), core.basis(), core.agreed(),
                core.interrupted(), core.trouble());
    }

    @Override
    public void close() throws IOException {
        status.margins().record().close();
        keyWatch.close();
        cman.close();
        loop.close();
        findings.close();
        recorder.flush();
        eventKeeper.close();
        scribe.close();
        files.close();
    }
}

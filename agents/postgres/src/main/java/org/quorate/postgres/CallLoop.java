package org.quorate.postgres;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.postgres.InstanceOrder;
import org.quorate.config.postgres.WatermarkDate;
import org.quorate.postgres.core.Call;
import org.quorate.postgres.core.Instance;
import org.quorate.postgres.core.archive.ArchiveRecord;
import org.quorate.postgres.core.archive.WalFiles;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.ScanRequest;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.fact.Trials;
import org.quorate.postgres.core.step.Step;
import org.quorate.postgres.data.CopyAge;
import org.quorate.postgres.data.CopyJobs;
import org.quorate.postgres.data.DataDirectory;
import org.quorate.postgres.data.Proofs;
import org.quorate.postgres.data.WalFolder;
import org.quorate.postgres.host.Failures;
import org.quorate.postgres.host.Log;
import org.quorate.postgres.host.Proc;
import org.quorate.postgres.host.Programs;
import org.quorate.postgres.host.Resource;
import org.quorate.postgres.server.LocalServer;
import org.quorate.postgres.trial.DiskTrial;
import org.quorate.postgres.trial.LoginTrials;
import org.quorate.time.Clock;

/** Observes, asks the core and carries out its steps, until a call of the agent has its answer. */
final class CallLoop {
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(3);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
    /** How often a long call finds out whether the server hangs. */
    private static final Duration PROBES = Duration.ofSeconds(3);
    /** A pause is this part of the call's age. */
    private static final int PAUSES_AN_AGE = 25;

    private final Resource resource;
    private final AgentLink agent;
    private final Instance core;
    private final DataDirectory directory;
    private final LocalServer server;
    private final CopyJobs jobs;
    private final ReplicationAccess access;
    private final WalFolder wal;
    private final Proofs proofs;
    private final CopyAge age;
    private final LoginTrials logins;
    private final DiskTrial disk;
    private final RoleEndpoint endpoint;
    /** The cluster as it was last read, with this supervisor's writes since. */
    private Optional<ClusterView> view = Optional.empty();
    private Optional<Source> source = Optional.empty();
    /** The last failure that was logged; each check would repeat it. */
    private String logged = "";
    /** The role at the last observation, and the postmaster that had it. */
    private volatile Map.Entry<Instance.Role, Optional<Proc>> role = Map.entry(Instance.Role.NONE, Optional.empty());

    CallLoop(Resource resource, AgentLink agent) {
        this.resource = resource;
        this.agent = agent;
        core = new Instance(resource.options());
        var programs = new Programs(resource);
        directory = new DataDirectory(resource, programs);
        server = new LocalServer(resource, programs, directory);
        jobs = new CopyJobs(resource, programs, directory);
        access = new ReplicationAccess(resource, server);
        wal = new WalFolder(resource, programs, directory);
        proofs = new Proofs(resource, programs, directory);
        age = new CopyAge(directory);
        logins = new LoginTrials(resource, programs);
        disk = new DiskTrial(resource.data());
        endpoint = new RoleEndpoint(resource.rolePort(), this::role);
    }

    void openRolePort() {
        endpoint.open();
    }

    /** For any thread. */
    private Instance.Role role() {
        var last = role;
        return last.getValue().filter(process -> process.serves(resource.data())).isPresent() ? last.getKey()
                : Instance.Role.NONE;
    }

    void serve(AgentLink.Request request) throws InterruptedException {
        var call = request.call();
        core.begin(call);
        source = Optional.empty();
        proofs.begin();
        Step.Answer answer;
        try {
            access.begin(request);
            server.begin();
            read(call);
            if (call.isCheck() && view.isPresent()) {
                takeOrder(view.get());
            }
            answer = answer(call);
            if (call.isCheck()) {
                publishLogin();
                beginTrials();
                try {
                    listen(false);
                } catch (IOException failure) {
                    Log.write(Failures.describe(failure));
                }
            }
        } catch (AgentLink.Abandoned _) {
            core.interrupted();
            return;
        } catch (IOException unobservable) {
            core.interrupted();
            answer = new Step.Answer(Step.Result.FAILURE, Failures.describe(unobservable));
        }
        // The end of a copy is as good a reason for a check as the end of the server.
        agent.end(answer, jobs.process().or(server::process));
    }

    private void read(Call call) throws IOException, InterruptedException, AgentLink.Abandoned {
        view = agent.read();
        if (view.isEmpty() || call.action() == Call.Action.DEMOTE || call.action() == Call.Action.STOP) {
            return;
        }
        if (view.get().value(view.get().self(), Attribute.LOGIN).isEmpty() && !publishLogin()) {
            // A state without that attribute would bring the former password back.
            view = Optional.empty();
            return;
        }
        try {
            access.apply(view.get());
        } catch (IOException failure) {
            Log.write("cannot update the logins between the nodes: " + Failures.describe(failure));
        }
    }

    /** An order does what its marker file does. */
    private void takeOrder(ClusterView cluster) throws InterruptedException, AgentLink.Abandoned {
        String text = cluster.value(cluster.self(), Attribute.ORDER);
        if (text.isEmpty()) {
            return;
        }
        try {
            for (var order : InstanceOrder.values()) {
                if (text.equals(order.text(cluster.record().text()))) {
                    switch (order) {
                        case CLONE -> directory.requestClone();
                        case PROMOTE -> directory.requestPromotion();
                        case BACKED_UP -> store(cluster.archive().withGap(0));
                    }
                }
            }
            agent.put(new ClusterView.Value(cluster.self(), Attribute.ORDER, ""));
        } catch (IOException failure) {
            Log.write("cannot take the order " + text + ": " + Failures.describe(failure));
        }
    }

    private void store(ArchiveRecord progress) throws IOException, InterruptedException, AgentLink.Abandoned {
        agent.store(progress);
        view = view.map(cluster -> cluster.with(progress));
        if (progress.gap() == 0) {
            wal.dropAside();
        }
    }

    /** After a check, which has repaired what is the cluster's own. The next check has the results. */
    private void beginTrials() {
        view.ifPresent(cluster -> logins.tend(cluster, server.stamp(), server::logInAgain));
        view.ifPresent(cluster -> endpoint.tend(cluster, server.stamp()));
        if (server.isReady()) {
            disk.begin();
        }
    }

    /** A server that is restricted to localhost still needs the other nodes and its clients. */
    private void listen(boolean starts) throws IOException, InterruptedException, AgentLink.Abandoned {
        if (view.isPresent() && server.listensLocally(starts)) {
            server.listenAlsoOn(Stream.concat(Stream.of(view.get().self()), agent.serviceAddresses().stream())
                    .distinct().toList());
        }
    }

    /** Returns whether the attribute is up to date. A failure is no fault of the server. */
    private boolean publishLogin() throws InterruptedException, AgentLink.Abandoned {
        if (view.isEmpty()) {
            return false;
        }
        try {
            var value = access.attribute(view.get());
            if (!view.get().value(value.node(), value.attribute()).equals(value.text())) {
                agent.put(value);
                view = view.map(cluster -> cluster.with(value));
            }
            return true;
        } catch (IOException failure) {
            Log.write(Failures.describe(failure));
            return false;
        }
    }

    /** Keeps up to date what an administrator and a later proof need to know of the copy. */
    private void describeCopy(Call call, Facts facts) throws InterruptedException, AgentLink.Abandoned {
        if (call.isCheck() && facts.server().ours()) {
            proofs.notePromotions(facts.data());
        }
        if (view.isPresent() && (call.isCheck() || call.action() == Call.Action.START)) {
            publishAge(view.get(), facts.data());
        }
    }

    private void publishAge(ClusterView cluster, Data data) throws InterruptedException, AgentLink.Abandoned {
        try {
            var text = age.text(cluster, data);
            if (text.isPresent() && !text.get().equals(cluster.value(cluster.self(), Attribute.AGE))) {
                agent.put(new ClusterView.Value(cluster.self(), Attribute.AGE, text.get()));
            }
        } catch (IOException failure) {
            Log.write("cannot tell the time of the last commit: " + Failures.describe(failure));
        }
    }

    private Step.Answer answer(Call call) throws IOException, InterruptedException, AgentLink.Abandoned {
        boolean urgent = !List.of(Call.Action.STATUS, Call.Action.DEMOTE, Call.Action.STOP).contains(call.action());
        var nextProbe = urgent ? call.began().plus(PROBES) : call.began();
        while (true) {
            if (!Clock.MONOTONIC.now().isBefore(nextProbe)) {
                server.probe(call.isCheck());
                nextProbe = Clock.MONOTONIC.now().plus(PROBES);
            }
            var facts = observe(call);
            for (var step : core.next(facts, Clock.MONOTONIC.now())) {
                if (step instanceof Step.Answer answer) {
                    noteRole(new Facts(view, facts.data(), facts.server(), facts.job(), source));
                    logged = call.isCheck() ? "" : logged;
                    view.filter(_ -> answer.result() != Step.Result.FAILURE && (call.isCheck()
                            || facts.server().is(Server.Phase.ABSENT, Server.Phase.STOPPING)))
                            .ifPresent(cluster -> directory.restamp(facts, cluster.self(),
                                    call.action() == Call.Action.STOP));
                    if (answer.result() != Step.Result.FAILURE && facts.job().state() == Job.State.NONE) {
                        describeCopy(call, facts);
                    }
                    return answer;
                }
                try {
                    take(step, call, facts);
                } catch (IOException failure) {
                    return failed(core.failed(facts, step, Failures.describe(failure)));
                }
            }
            agent.pause(Duration.ZERO);
        }
    }

    private Step.Answer failed(Step.Answer answer) {
        boolean repeated = answer.result() != Step.Result.FAILURE && answer.why().equals(logged);
        logged = answer.why();
        return repeated ? new Step.Answer(answer.result(), "") : answer;
    }

    private Facts observe(Call call) throws IOException {
        server.locate();
        var job = jobs.observe();
        Data data;
        try {
            data = directory.observe(view.map(cluster -> cluster.record().timeline()).orElse(0),
                    server.process().isEmpty() || view.filter(cluster -> !cluster.hasPrimary()
                            && cluster.record().primary().equals(cluster.self())).isPresent());
        } catch (IOException unreadable) {
            // A server must be stopped whatever has become of its files, and a copy may be about to replace them.
            data = Optional.of(directory.unreadable()).filter(some -> call.action() == Call.Action.STOP
                    || call.action() == Call.Action.DEMOTE || job.state() != Job.State.NONE
                    || some.has(Data.Flag.CLONE_REQUEST) || some.has(Data.Flag.REWINDING))
                    .orElseThrow(() -> unreadable);
        }
        var seen = server.observe(data, call.isCheck());
        String self = view.map(ClusterView::self).orElse("");
        boolean archives = data.content() == Data.Content.DATABASE && job.state() == Job.State.NONE
                && (seen.is(Server.Phase.ABSENT) || seen.is(Server.Phase.PRIMARY) && call.isCheck());
        var facts = new Facts(view, data, seen, job, source,
                new Trials(server.fileFault(), server.clientRules(), logins.ownFailure(self), logins.report(self),
                        disk.waited(), endpoint.report(self)),
                archives ? Optional.of(wal.observe(data)) : Optional.empty(),
                proofs.observe(data, dueScan(call, data, seen).filter(_ -> job.state() == Job.State.NONE)));
        noteRole(facts);
        return facts;
    }

    private Optional<ScanRequest> dueScan(Call call, Data data, Server seen) {
        return view.filter(_ -> call.action() != Call.Action.DEMOTE && call.action() != Call.Action.STOP)
                .flatMap(cluster -> ScanRequest.of(cluster, data, seen, call.action() == Call.Action.PROMOTE));
    }

    /** Without rgmanager the role stays, as the service does. */
    private void noteRole(Facts facts) {
        if (view.isPresent()) {
            role = Map.entry(core.role(facts), server.process());
        }
    }

    private void take(Step step, Call call, Facts facts) throws IOException, InterruptedException, AgentLink.Abandoned {
        switch (step) {
            case Step.Put(var value) -> {
                agent.put(value);
                view = view.map(cluster -> cluster.with(value));
            }
            case Step.DateWatermark(var watermark) -> take(new Step.Put(new ClusterView.Value(view.orElseThrow().self(),
                    Attribute.WATERMARK, watermark.text(Optional.of(WatermarkDate.of(Instant.now()))))), call, facts);
            case Step.Store(var record) -> {
                agent.store(record);
                view = view.map(cluster -> cluster.with(record));
            }
            case Step.StoreArchive(var progress) -> store(progress);
            case Step.MarkWal(var names, var state) -> {
                wal.mark(names, state);
                server.wakeArchiver();
            }
            case Step.FetchWal fetch -> wal.fetch(fetch);
            case Step.PutAside(var name, var withGap) -> {
                store(withGap);
                wal.putAside(name);
                take(new Step.MarkWal(List.of(name), WalFiles.State.DONE), call, facts);
            }
            case Step.CompareWithArchive(var file, var command) -> {
                switch (wal.compare(file.name(), command)) {
                    case SAME -> take(new Step.MarkWal(List.of(file.name()), WalFiles.State.DONE), call, facts);
                    case DIFFERENT -> take(file, call, facts);
                    case UNKNOWN -> { /* The archive is down, and the archiver tries again. */ }
                }
            }
            case Step.EndForeignSenders() -> server.endForeignSenders();
            case Step.WriteMark(var mark) -> directory.write(mark);
            case Step.NoteConfirmed note -> directory.note(note);
            case Step.NoteOrder() -> proofs.noteOrder();
            case Step.RemoveRequests() -> directory.removeRequests();
            case Step.StartServer(boolean asStandby) -> {
                directory.stamp(view.orElseThrow().self());
                listen(true);
                server.start(asStandby, view.orElseThrow().self());
            }
            case Step.RecoverServer(var wiring) -> server.recover(wiring, view.orElseThrow().self());
            case Step.Configure(var wiring) -> server.configure(wiring, view.orElseThrow().self());
            case Step.StopServer(var force) -> server.stop(force);
            case Step.StopReceiver() -> server.stopReceiver();
            case Step.ResumeReplay() -> server.resumeReplay();
            case Step.ReserveTimelines(int last) -> directory.reserveTimelines(last);
            case Step.ForgetLaterTimelines() -> directory.forgetLaterTimelines();
            case Step.Promote() -> server.promote();
            case Step.Checkpoint(int times) -> server.checkpoint(times);
            case Step.EnsureRole() -> server.ensureRole();
            case Step.CreateSlot(var name, boolean keepsWal) -> server.createSlot(name, keepsWal);
            case Step.AdvanceSlot(var name, long position) -> server.advanceSlot(name, position);
            case Step.DropSlot(var name) -> server.dropSlot(name);
            case Step.GiveUpSlot(var name) -> server.giveUpSlot(name);
            case Step.BoundSlots(long bytes) -> server.boundSlots(bytes);
            case Step.RememberSlots(var names) -> directory.rememberSlots(names);
            case Step.AskSource(var record) -> source = Optional.of(jobs.ask(record, facts.data()));
            case Step.CompareWal(var record) -> source = source.map(old -> proofs.compare(record, facts.data(), old));
            case Step.AskReplicas ask -> proofs.askReplicas(ask, facts.evidence().timelineStart());
            case Step.StartClone start -> jobs.clone(start);
            case Step.StartRewind(var record) -> {
                var archiveConfig = server.archiveConfig();
                agent.noteRewinding(true);
                jobs.rewind(record, archiveConfig);
            }
            case Step.AcceptCopy(var mark) -> {
                jobs.accept(mark);
                forgetRewind(facts);
            }
            case Step.InstallClone() -> {
                forgetRewind(facts);
                jobs.install();
            }
            case Step.EndJob() -> jobs.end();
            case Step.Say say -> {
                Log.write(say.text());
                agent.say(say);
            }
            case Step.Await(boolean cluster) -> await(call, cluster);
            case Step.Answer _ -> throw new AssertionError("an answer is no action");
        }
    }

    private void forgetRewind(Facts facts) throws IOException, InterruptedException, AgentLink.Abandoned {
        if (facts.data().has(Data.Flag.REWINDING)) {
            agent.noteRewinding(false);
        }
    }

    private void await(Call call, boolean cluster) throws IOException, InterruptedException, AgentLink.Abandoned {
        agent.pause(Duration.ofNanos(Math.clamp(call.began().until(Clock.MONOTONIC.now()).toNanos() / PAUSES_AN_AGE,
                SHORTEST_PAUSE.toNanos(), LONGEST_PAUSE.toNanos())));
        if (cluster) {
            read(call);
        }
    }
}

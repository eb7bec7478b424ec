package org.quorate.postgres.simulation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.config.postgres.WatermarkDate;
import org.quorate.postgres.core.Call;
import org.quorate.postgres.core.Instance;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Facts;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.PrimaryRecord;
import org.quorate.postgres.core.fact.ScanRequest;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Trials;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.proof.Confirmations;
import org.quorate.postgres.core.proof.Evidence;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** A simulated node: its disk, its server, and a supervisor that takes one of the core's steps at a time. */
final class Machine {
    final String name;
    Disk disk = new Disk();
    Optional<ModelServer> server = Optional.empty();
    boolean on = true;
    /** Whether it stays off until somebody switches it on. */
    boolean keptOff;
    /** Whether it can receive nothing. */
    boolean cutOff;
    /** Whether its supervisor cannot log in. */
    boolean lockedOut;
    final long capacityBytes;
    /** What other files than the WAL take of that. */
    long otherBytes;

    private final World world;
    private final Deque<Step> steps = new ArrayDeque<>();
    private Instance core;
    private boolean ours;
    /** Whether this supervisor has given the server its settings. */
    private boolean knowsWiring;
    private Job job = Job.NONE;
    private PrimaryRecord jobRecord = PrimaryRecord.NONE;
    private Optional<Disk> cloned = Optional.empty();
    private Optional<Call> call = Optional.empty();
    private Consumer<Step.Result> caller = _ -> { };
    private Optional<ClusterView> view = Optional.empty();
    private Optional<Source> source = Optional.empty();
    private Optional<SortedMap<String, Long>> received = Optional.empty();
    private Facts facts;
    /** The server that this supervisor has launched. */
    private Optional<ModelServer> child = Optional.empty();
    /** When that one ended because of a crashed backend. */
    private Optional<Moment> crashedAt = Optional.empty();

    Machine(World world, String name) {
        this.world = world;
        this.name = name;
        capacityBytes = (400L + world.random.nextInt(200)) << 20;
        core = new Instance(world.options);
    }

    long freeBytes() {
        return Math.max(0, capacityBytes - otherBytes - disk.wal.map(disk.room::usedBytes).orElse(0L));
    }

    boolean isBusy() {
        return call.isPresent();
    }

    void call(Call.Action action, String candidate, Consumer<Step.Result> then) {
        if (action != Call.Action.STATUS && action != Call.Action.CHANGED) {
            world.trace(name + " " + action + " " + candidate);
        }
        var allowed = world.housekeeper.allowed();
        call = Optional.of(new Call(action, candidate, allowed.size(), world.now, allowed));
        caller = then;
        core.begin(call.get());
        steps.clear();
        source = Optional.empty();
        received = Optional.empty();
        view = Optional.of(world.view(name));
    }

    /** The agent is killed. */
    void abortCall() {
        core.interrupted();
        end(Step.Result.FAILURE);
    }

    private void end(Step.Result result) {
        if (call.isPresent()) {
            World.require(call.get().action() != Call.Action.DEMOTE || result == Step.Result.FAILURE
                    || server.filter(ModelServer::mayWrite).isEmpty(), "a demoted server writes no more WAL");
            call = Optional.empty();
            caller.accept(result);
        }
    }

    /** The agent starts another, which goes on with the call. */
    void killSupervisor() {
        core = new Instance(world.options);
        knowsWiring = false;
        child = Optional.empty();
        crashedAt = Optional.empty();
        server.ifPresent(running -> running.checkpoints = Server.Checkpoints.NONE);
        server.ifPresent(running -> running.checkpointsDue = 0);
        job = job.kind() == Job.Kind.INSTALL ? Job.NONE : job;
        call.ifPresent(current -> call(current.action(), current.candidate(), caller));
    }

    boolean isIn(Phase phase) {
        return server.filter(running -> running.phase == phase).isPresent();
    }

    /** Starts a standby with the administrator's own settings, if the directory is fit for that. */
    void startByHand() {
        if (disk.flags.contains(Data.Flag.STANDBY_SIGNAL) && !disk.flags.contains(Data.Flag.REWINDING)
                && !disk.flags.contains(Data.Flag.BACKUP) && disk.staged.isEmpty() && job.equals(Job.NONE)) {
            world.trace("the administrator starts " + name);
            server = Optional.of(new ModelServer(world, this, true));
            server.get().startedByHand = true;
            disk.flags.add(Data.Flag.STARTED_BY_HAND);
            disk.confirmations = Confirmations.NONE;
            disk.written.clear();
            server.get().wiring = Wiring.sending(Standbys.NONE, List.of());
        }
    }

    void crashServer() {
        server = Optional.empty();
    }

    /** The postmaster exits by itself, with a status that only its parent learns. */
    void crashBackend() {
        if (server.isPresent() && server.equals(child)) {
            crashedAt = Optional.of(world.now);
        }
        crashServer();
    }

    boolean knowsOfCrash() {
        return crashedAt.isPresent();
    }

    /** As at the end of the agent's {@code stop}. */
    void endProcesses() {
        crashServer();
        ours = false;
        job = Job.NONE;
        call = Optional.empty();
        killSupervisor();
        world.withdraw(name);
    }

    void tick() {
        server.ifPresent(ModelServer::tick);
        if (job.state() == Job.State.RUNNING && world.chance(0.05)) {
            job = new Job(job.kind(), finishJob() ? Job.State.SUCCEEDED : Job.State.FAILED, job.generation(), "failed");
        }
        for (int turns = world.random.nextInt(4); turns > 0 && call.isPresent(); turns--) {
            if (steps.isEmpty()) {
                facts = observe();
                steps.addAll(core.next(facts, world.now));
            } else if (!take(steps.remove())) {
                break;
            }
        }
    }

    private Facts observe() {
        var data = disk.observe(view.orElseThrow().record().timeline(), freeBytes(), capacityBytes,
                server.isEmpty() || !view.get().hasPrimary() && view.get().record().primary().equals(name));
        var seen = server.map(running -> new Server(running.phase,
                ours && !running.startedByHand, running.frozen, 5432,
                knowsWiring ? running.wiring : new Wiring(Optional.empty(), Wiring.Archive.UNKNOWN,
                        running.wiring.standbys(), List.of()), running.helpers(), running.checkpoints,
                running.session(call.orElseThrow().isCheck()))).orElseGet(() -> new Server(Phase.ABSENT, ours, false, 0,
                child.filter(_ -> crashedAt.isPresent()).map(ended -> ended.wiring).orElse(Wiring.DETACHED),
                Server.Helpers.NONE, Server.Checkpoints.NONE, Optional.empty(),
                crashedAt.map(at -> at.until(world.now))));
        return new Facts(view, data, seen, job, source,
                new Trials("", List.of(), "", LoginReport.NONE, server.flatMap(running -> running.stalledSince)
                        .map(since -> since.until(world.now)).orElse(Duration.ZERO)), Optional.empty(),
                evidence(data, seen));
    }

    private Evidence evidence(Data data, Server seen) {
        if (data.content() != Data.Content.DATABASE) {
            return Evidence.NONE;
        }
        var wal = disk.wal.orElseThrow();
        var request = ScanRequest.of(view.orElseThrow(), data, seen, call.orElseThrow().action() == Call.Action.PROMOTE)
                .filter(_ -> job.state() == Job.State.NONE && world.scansWal);
        boolean slow = request.isPresent() && world.chance(0.1);
        return new Evidence(data.has(Data.Flag.STARTED_BY_HAND) ? Confirmations.NONE : disk.confirmations,
                wal.forks(wal.timeline()).values().stream().max(Long::compare).orElse(0L), slow,
                request.filter(_ -> !slow).map(_ -> world.commits.scan(wal)), received);
    }

    /** Returns whether another step may follow at once. */
    private boolean take(Step step) {
        boolean routine = step instanceof Step.Await || step instanceof Step.Answer(_, String why) && why.isEmpty()
                || step instanceof Step.CreateSlot || step instanceof Step.RememberSlots
                || step instanceof Step.AdvanceSlot || step instanceof Step.NoteConfirmed note && !note.awaited()
                || step instanceof Step.Put(var value) && value.attribute() == Attribute.LAG;
        if (!routine) {
            world.trace("    " + name + " " + step);
        }
        boolean mayFail = step instanceof Step.Put || step instanceof Step.WriteMark || step instanceof Step.Configure
                || step instanceof Step.StartServer || step instanceof Step.Promote
                || step instanceof Step.RecoverServer || step instanceof Step.NoteConfirmed
                || step instanceof Step.DateWatermark
                || step instanceof Step.Await && call.orElseThrow().action() == Call.Action.DEMOTE;
        if (mayFail && world.strikes(0.005) || !carryOut(step)) {
            world.trace("    which fails");
            end(core.failed(facts, step, "failed").result());
        }
        return !(step instanceof Step.Await);
    }

    private boolean carryOut(Step step) {
        switch (step) {
            case Step.Put(var value) -> {
                world.put(value);
                view = view.map(cluster -> cluster.with(value));
            }
            case Step.DateWatermark(var watermark) -> carryOut(new Step.Put(new ClusterView.Value(name,
                    Attribute.WATERMARK, watermark.text(Optional.of(WatermarkDate.of(world.commits.now()))))));
            case Step.Store(var record) -> {
                view = view.map(cluster -> cluster.with(record));
                return world.store(this, record);
            }
            case Step.WriteMark(var mark) -> disk.write(mark);
            case Step.NoteConfirmed(var all, boolean awaited) ->
                    disk.confirmations = awaited || world.chance(0.9) ? Confirmations.parse(all.text())
                            : disk.confirmations;
            case Step.NoteOrder() -> disk.order = Optional.of(new Comparison.Order(disk.wal.orElseThrow().end(),
                    world.commits.now()));
            case Step.CompareWal(var record) -> source = Optional.of(primary(record).filter(_ -> world.chance(0.8))
                    .map(primary -> source.orElseThrow().with(world.commits.compare(disk, primary)))
                    .orElse(new Source(Source.COMPARING, source.orElseThrow().oldestWal())));
            case Step.AskReplicas(_, var nodes) -> received = Optional.of(receivedBy(nodes));
            case Step.RemoveRequests() ->
                    disk.flags.removeAll(List.of(Data.Flag.PROMOTE_REQUEST, Data.Flag.CLONE_REQUEST));
            case Step.StartServer(boolean asStandby) -> start(asStandby);
            case Step.RecoverServer(var wiring) -> {
                start(false);
                server.orElseThrow().recoverInPlace(wiring);
            }
            case Step.Configure(var wiring) -> {
                if (wiring.upstream().isPresent() && call.orElseThrow().action() != Call.Action.PROMOTE) {
                    requireNoMarkOfPromotion();
                }
                server.filter(running -> !running.startedByHand).ifPresent(running -> running.wiring = wiring);
                knowsWiring = true;
            }
            case Step.StopServer(var force) -> {
                ours = false;
                crashedAt = Optional.empty();
                server = server.filter(running -> force == Step.Force.FAST || running.frozen
                        && force == Step.Force.IMMEDIATE);
                server.ifPresent(running -> running.phase = Phase.STOPPING);
            }
            case Step.StopReceiver() -> server.ifPresent(ModelServer::stopReceiver);
            case Step.ResumeReplay() -> server.ifPresent(running -> running.paused = false);
            case Step.ReserveTimelines(int last) -> disk.wal.orElseThrow().histories.putIfAbsent(last, new TreeMap<>());
            case Step.Promote() -> {
                if (isIn(Phase.PRIMARY) && facts.server().is(Phase.STANDBY, Phase.RECOVERING)) {
                    // An earlier supervisor's promotion has ended since the observation, so pg_ctl fails.
                    return false;
                }
                World.require(disk.state == Control.State.ARCHIVE_RECOVERY, "pg_ctl refuses the promotion");
                server.ifPresent(running -> running.promoting = true);
            }
            case Step.Checkpoint(int times) -> server.ifPresent(running -> {
                running.checkpointsDue = times;
                running.checkpoints = Server.Checkpoints.RUNNING;
            });
            case Step.AskSource(var record) -> source = Optional.of(primary(record).map(primary -> new Source(
                    primary.checkpointTimeline < record.timeline() ? "no checkpoint" : "",
                    primary.wal.orElseThrow().oldest + 1, contradicts(primary.wal.get(), record.timeline())))
                    .orElse(new Source("no connection", 0)));
            case Step.StartClone start -> {
                requireNoMarkOfPromotion();
                begin(Job.Kind.CLONE, start.record());
            }
            case Step.StartRewind(var record) -> {
                disk.flags.add(Data.Flag.REWINDING);
                begin(Job.Kind.REWIND, record);
            }
            case Step.AcceptCopy(var mark) -> accept(mark);
            case Step.InstallClone() -> begin(Job.Kind.INSTALL, PrimaryRecord.NONE);
            case Step.EndJob() -> job = Job.NONE;
            case Step.Await(boolean cluster) -> view = cluster ? Optional.of(world.view(name)) : view;
            case Step.Answer answer -> end(answer.result());
            case Step.CreateSlot(var slot, _) -> disk.room.create(slot);
            case Step.AdvanceSlot(var slot, long position) -> disk.room.advance(slot, position);
            case Step.DropSlot(var slot) -> disk.room.slots.remove(slot);
            case Step.GiveUpSlot(var slot) -> {
                World.require(slot.startsWith("quorate_"), name + " gives up a slot of the user");
                disk.room.slots.remove(slot);
            }
            case Step.BoundSlots(long bytes) -> disk.room.bound = bytes;
            case Step.RememberSlots(var slots) -> disk.room.remembered = slots;
            case Step.Say _, Step.EnsureRole _, Step.EndForeignSenders _, Step.ForgetLaterTimelines _ -> { }
            case Step.StoreArchive _, Step.MarkWal _, Step.FetchWal _, Step.PutAside _, Step.CompareWithArchive _ ->
                    throw new AssertionError("this model has no archive");
        }
        return true;
    }

    private SortedMap<String, Long> receivedBy(List<String> nodes) {
        var answers = new TreeMap<String, Long>();
        int timeline = disk.wal.orElseThrow().timeline();
        nodes.stream().map(world::machine).filter(other -> other.isIn(Phase.STANDBY) && !other.cutOff
                && !other.server.orElseThrow().frozen).forEach(other -> answers.put(other.name, other.disk.wal
                        .filter(wal -> wal.timeline() == timeline).map(wal -> wal.end() + wal.partial).orElse(0L)));
        return answers;
    }

    private boolean contradicts(Wal theirs, int timeline) {
        return disk.wal.filter(own -> own.timeline() == timeline && theirs.timeline() == timeline
                && !own.agreesWith(theirs, own.end())).isPresent();
    }

    /** Such a mark excuses a missing standby.signal, so it would hide a promotion by hand. */
    private void requireNoMarkOfPromotion() {
        World.require(disk.mark.map(Mark::phase)
                .filter(phase -> phase == Mark.Phase.PROMOTING || phase == Mark.Phase.FORKED).isEmpty(),
                name + " keeps the mark of its promotion beside another primary");
    }

    private void start(boolean asStandby) {
        World.require(server.isEmpty() && job.state() == Job.State.NONE && !disk.flags.contains(Data.Flag.REWINDING),
                name + " starts a server on a directory that is in use or broken");
        World.require(!disk.lacksPart, name + " starts a server without its tablespace");
        disk.owner = name;
        disk.flags.remove(Data.Flag.STARTED_BY_HAND);
        if (asStandby) {
            disk.flags.add(Data.Flag.STANDBY_SIGNAL);
        } else {
            disk.flags.remove(Data.Flag.STANDBY_SIGNAL);
        }
        server = Optional.of(new ModelServer(world, this, asStandby));
        disk.room.bound = freeBytes() / 2;
        child = server;
        crashedAt = Optional.empty();
        ours = true;
        knowsWiring = true;
    }

    private void begin(Job.Kind kind, PrimaryRecord record) {
        World.require(server.isEmpty(), name + " changes the directory of a running server");
        job = new Job(kind, Job.State.RUNNING, record.generation(), "");
        jobRecord = record;
    }

    private Optional<Disk> primary(PrimaryRecord record) {
        var primary = world.machine(record.primary());
        return primary.server.filter(running -> running.phase == Phase.PRIMARY && !running.frozen && !cutOff)
                .map(_ -> primary.disk);
    }

    private boolean finishJob() {
        if (job.kind() == Job.Kind.INSTALL) {
            overwrite(disk.staged.orElseThrow());
            return true;
        }
        cloned = primary(jobRecord).filter(_ -> !world.strikes(0.1)).map(Disk::backup);
        if (job.kind() == Job.Kind.REWIND && cloned.isPresent()) {
            var own = disk.wal.orElseThrow();
            var theirs = cloned.get().wal.orElseThrow();
            long fork = own.believedDivergence(theirs);
            if (own.endOf(disk.reached) <= fork) {
                return false;
            }
            World.require(own.agreesWith(theirs, fork), "pg_rewind misses changes on " + name);
            overwrite(cloned.get());
            disk.flags.add(Data.Flag.REWINDING);
        }
        return cloned.isPresent();
    }

    private void overwrite(Disk next) {
        var old = disk;
        disk = next;
        if (!old.flags.contains(Data.Flag.CLONE_REQUEST)) {
            old.wal.ifPresent(wal -> world.commits.overwritten(name, wal));
        }
    }

    private void accept(Mark mark) {
        cloned.orElseThrow().write(mark);
        if (job.kind() == Job.Kind.CLONE) {
            disk.staged = cloned;
        }
        disk.flags.remove(Data.Flag.REWINDING);
        job = Job.NONE;
    }
}

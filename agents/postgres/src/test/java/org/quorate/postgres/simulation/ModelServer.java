package org.quorate.postgres.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.postgres.core.archive.Archiver;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Upkeep;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.time.Moment;

/**
 * A PostgreSQL server from its launch to its end. Each of its processes takes up a new setting at its own pace, and
 * the replay lags behind the receiver.
 */
final class ModelServer {
    private static final long LARGE_RECORD_BYTES = 45;

    Phase phase = Phase.STARTING;
    Wiring wiring = Wiring.DETACHED;
    boolean frozen;
    boolean paused;
    boolean promoting;
    boolean promotedByHand;
    /** Whether it lacks the cluster's settings. */
    boolean startedByHand;
    /** Since when its disk has taken no writes. */
    Optional<Moment> stalledSince = Optional.empty();
    int checkpointsDue;
    Server.Checkpoints checkpoints = Server.Checkpoints.NONE;

    private final World world;
    private final Machine machine;
    private final Wal wal;
    private final boolean asStandby;
    private final List<Wal.Entry> waiting = new ArrayList<>();
    /** The checkpointer's flag, without which commits do not wait. */
    private boolean commitsWait = true;
    private int replayed;
    private long received;
    private Optional<Link> link = Optional.empty();
    private boolean wasPrimary;
    /** The chance in each tick that its crash recovery as a primary ends; 0 for any other start. */
    private double recoveryPace;

    /** The connection of this standby, with what its sender knows. */
    private static final class Link {
        final ModelServer source;
        Standbys standbys;
        boolean caughtUp;
        long flushed;

        Link(ModelServer source) {
            this.source = source;
            standbys = source.wiring.standbys();
        }
    }

    ModelServer(World world, Machine machine, boolean asStandby) {
        this.world = world;
        this.machine = machine;
        this.asStandby = asStandby;
        wal = machine.disk.wal.orElseThrow();
        if (wal.damaged.isPresent()) {
            wal.cutTo(wal.readable().size());
            machine.disk.reached = Math.min(machine.disk.reached, wal.entries.size());
        }
        wal.histories.tailMap(wal.timeline() + 1).clear();
        wal.keepTorn();
        // A primary goes on behind half a record, which its replicas may have.
        wal.partial = asStandby ? 0 : wal.partial;
        replayed = machine.disk.state == Control.State.SHUT_DOWN ? wal.entries.size()
                : Math.max(machine.disk.reached, wal.entries.size() - 20);
    }

    /** Some recoveries take longer than their WAL suggests. */
    void recoverInPlace(Wiring given) {
        wiring = given;
        commitsWait = !given.standbys().equals(Standbys.NONE);
        recoveryPace = world.strikes(0.2) ? 0.002 : 0.2;
    }

    void tick() {
        stalledSince = stalledSince.filter(_ -> !world.chance(0.003));
        if (frozen || stalledSince.isPresent() && phase == Phase.PRIMARY) {
            return;
        }
        switch (phase) {
            case STARTING -> start();
            case RECOVERING, STANDBY -> recover();
            case PRIMARY -> serve();
            case STOPPING -> stop();
            case ABSENT, ORPHANS -> throw new AssertionError("a server that has ended does nothing");
        }
    }

    private void start() {
        var disk = machine.disk;
        disk.flags.remove(Data.Flag.BACKUP);
        if (!asStandby && recoveryPace == 0) {
            World.require(disk.state == Control.State.SHUT_DOWN, "only a clean primary starts as one");
            becomePrimary();
            return;
        }
        boolean crashed = disk.state == Control.State.IN_PRODUCTION || disk.state == Control.State.CRASH_RECOVERY;
        disk.state = crashed ? Control.State.CRASH_RECOVERY : Control.State.ARCHIVE_RECOVERY;
        phase = Phase.RECOVERING;
    }

    private void recover() {
        if (recoveryPace > 0) {
            if (world.chance(recoveryPace)) {
                wal.append(world.nextId(), wal.timeline());
                world.recoveries++;
                becomePrimary();
            }
            return;
        }
        if (replayed < wal.entries.size() && (!paused || promoting) && world.chance(0.6)) {
            replayed++;
        }
        if (phase == Phase.RECOVERING && (replayed == wal.entries.size()
                || machine.disk.state == Control.State.ARCHIVE_RECOVERY)) {
            machine.disk.state = Control.State.ARCHIVE_RECOVERY;
            phase = Phase.STANDBY;
        }
        if (phase != Phase.STANDBY) {
            return;
        }
        machine.disk.reached = replayed;
        restartPoint();
        if (promoting && replayed == wal.entries.size()) {
            promote();
        } else {
            receive();
        }
    }

    /** A standby can make one only at a checkpoint of its primary that it has replayed. */
    private void restartPoint() {
        var room = machine.disk.room;
        boolean asked = checkpointsDue > 0 && world.chance(0.2);
        link.map(one -> one.source.machine.disk.room.redo).filter(redo -> redo > room.redo
                        && redo <= wal.endOf(replayed) && (asked || room.needsCheckpoint(wal.end())))
                .ifPresent(redo -> room.checkpoint(wal, redo));
        if (asked) {
            checkpointsDue = 0;
            checkpoints = Server.Checkpoints.DONE;
        }
    }

    private boolean hasSlotOn(ModelServer source) {
        return slot().isEmpty() || source.machine.disk.room.slots.containsKey(slot());
    }

    private String slot() {
        return wiring.upstream().map(Wiring.Upstream::slot).orElse("");
    }

    private void promote() {
        link = Optional.empty();
        if (world.strikes(0.1)) {
            machine.crashServer();
            return;
        }
        wal.fork(world.nextId());
        machine.disk.flags.remove(Data.Flag.STANDBY_SIGNAL);
        becomePrimary();
    }

    private void becomePrimary() {
        machine.disk.state = Control.State.IN_PRODUCTION;
        phase = Phase.PRIMARY;
        wasPrimary = true;
        if (!promotedByHand) {
            world.becameWritable(machine);
        }
        if (world.strikes(0.1)) {
            machine.crashServer();
        }
    }

    private void receive() {
        boolean idle = replayed == wal.entries.size();
        var wanted = wiring.upstream().flatMap(upstream -> world.machine(upstream.node()).server
                .filter(source -> source.phase == Phase.PRIMARY || source.phase == Phase.STANDBY
                        && !upstream.mustBePrimary()));
        // PostgreSQL looks at its receiver only when the replay needs more WAL.
        link = link.filter(one -> one.source.isRunning() && !machine.cutOff && hasSlotOn(one.source)
                && (!idle || wanted.equals(Optional.of(one.source))));
        if (link.isEmpty() && idle && wiring.upstream().isPresent()) {
            received = wal.end();
            wanted.filter(source -> !machine.cutOff && !source.frozen && world.chance(0.3)).ifPresent(this::connect);
        }
        link.filter(one -> !one.source.frozen && world.chance(0.7)).ifPresent(this::stream);
    }

    private boolean isRunning() {
        return machine.server.equals(Optional.of(this));
    }

    private void connect(ModelServer source) {
        source.wal.histories.tailMap(wal.timeline() + 1).forEach(wal.histories::putIfAbsent);
        if (wal.seemsPrefixOf(source.wal) && wal.end() >= source.wal.oldest && hasSlotOn(source)) {
            World.require(wal.agreesWith(source.wal, wal.end()), machine.name + " follows another history");
            link = Optional.of(new Link(source));
        }
    }

    private void stream(Link from) {
        var theirs = from.source.wal;
        if (wal.entries.size() < theirs.entries.size()) {
            theirs.histories.tailMap(wal.timeline() + 1).forEach(wal.histories::putIfAbsent);
            wal.entries.add(theirs.entries.get(wal.entries.size()));
            wal.partial = 0;
        } else {
            wal.keepTorn();
            wal.partial = theirs.partial;
            from.caughtUp = true;
        }
        received = wal.end() + wal.partial;
        from.flushed = received;
        from.source.machine.disk.room.advance(slot(), received);
    }

    void stopReceiver() {
        link = Optional.empty();
    }

    private Stream<ModelServer> standbys() {
        return world.machines.stream().flatMap(other -> other.server.stream())
                .filter(other -> other.link.filter(one -> one.source == this).isPresent());
    }

    private void serve() {
        if (machine.disk.room.needsCheckpoint(wal.end())) {
            machine.disk.room.checkpoint(wal, wal.end());
        }
        if (checkpointsDue > 0 && world.chance(0.2)) {
            machine.disk.room.checkpoint(wal, wal.end());
            machine.disk.checkpointTimeline = wal.timeline();
            if (--checkpointsDue == 0) {
                checkpoints = Server.Checkpoints.DONE;
            } else {
                commitsWait = !wiring.standbys().equals(Standbys.NONE);
            }
        }
        if (world.chance(wiring.standbys().equals(Standbys.NONE) ? 0.5 : 0.005)) {
            commitsWait = !wiring.standbys().equals(Standbys.NONE);
        }
        standbys().filter(_ -> world.chance(0.1)).forEach(one -> one.link.get().standbys = wiring.standbys());
        if (wal.partial == 0 && world.chance(0.1)) {
            wal.partial = LARGE_RECORD_BYTES;
        } else if (world.chance(0.2)) {
            waiting.add(wal.append(world.nextId(), wal.timeline()));
            world.commits.written(waiting.getLast());
            if (!startedByHand) {
                machine.disk.written.add(waiting.getLast());
            }
        }
        long confirmed = !commitsWait ? Long.MAX_VALUE : standbys().filter(ModelServer::confirms)
                .mapToLong(one -> one.link.get().flushed).max().orElse(0);
        while (!waiting.isEmpty() && waiting.getFirst().end() <= confirmed) {
            if (promotedByHand) {
                world.administrator.acknowledged(waiting.removeFirst());
            } else {
                world.acknowledge(machine, waiting.removeFirst());
            }
        }
    }

    private boolean confirms() {
        return link.orElseThrow().standbys.nodes().contains(machine.name);
    }

    boolean mayWrite() {
        return wasPrimary && machine.disk.state != Control.State.SHUT_DOWN;
    }

    private void stop() {
        var disk = machine.disk;
        if (mayWrite()) {
            wal.append(world.nextId(), wal.timeline());
            disk.checkpointTimeline = wal.timeline();
            disk.state = Control.State.SHUT_DOWN;
            for (var standby : standbys().toList()) {
                while (standby.wal.end() < wal.end()) {
                    standby.stream(standby.link.orElseThrow());
                }
                standby.stopReceiver();
            }
        } else if (world.chance(0.2)) {
            if (disk.state == Control.State.ARCHIVE_RECOVERY) {
                disk.state = Control.State.SHUT_DOWN_IN_RECOVERY;
            }
            machine.server = Optional.empty();
        }
    }

    Server.Helpers helpers() {
        return new Server.Helpers(link.isPresent() ? Server.Receiver.STREAMING : Server.Receiver.NONE,
                (int) standbys().count(), wal.endOf(replayed));
    }

    Optional<Session> session(boolean check) {
        var room = machine.disk.room;
        var upkeep = Optional.of(new Upkeep(room.slots(name -> standbys().anyMatch(one -> one.slot().equals(name))),
                        true, new TreeMap<>(), "", List.of(), false, true, false, Archiver.OFF)
                .with(room.retention(wal)))
                .filter(_ -> check);
        if (frozen || machine.lockedOut || phase != Phase.PRIMARY && phase != Phase.STANDBY) {
            return Optional.empty();
        }
        if (phase == Phase.PRIMARY) {
            return Optional.of(new Session(wal.end(), wiring.standbys(), standbys().map(one -> new Session.Sender(
                    one.machine.name, one.link.get().caughtUp, one.confirms(), one.link.get().flushed,
                    one.wal.endOf(one.replayed))).toList(), Session.Replay.NONE, upkeep));
        }
        boolean hasSource = wiring.upstream().isPresent();
        var activity = replayed < wal.entries.size() ? Session.Activity.WORKING
                : hasSource || link.isPresent() || world.chance(0.5) ? Session.Activity.WAITING
                : Session.Activity.EXHAUSTED;
        return Optional.of(new Session(0, Standbys.BLOCKED, List.of(),
                new Session.Replay(received, wal.endOf(replayed), activity, paused, hasSource), upkeep));
    }
}

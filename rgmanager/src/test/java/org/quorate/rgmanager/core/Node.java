package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/** A machine and its manager: how they start, fail, are cut off and switched off. */
public final class Node {
    final int id;
    private final World world;
    private final VirtualTime time;
    Optional<Services> manager = Optional.empty();
    boolean up;
    boolean cutOff;
    /** Its manager is there and does nothing any more. */
    boolean hangs;
    /** How long its manager takes for each message of the group; timers overtake those that wait. */
    Duration perMessage = Duration.ZERO;
    /** When its manager will have handled the messages that wait. */
    private Moment busyUntil = Moment.START;
    /** It failed, and nobody is told yet that it is off. */
    boolean victim;
    boolean wantsReboot;
    /** It does not boot again after its fencing. */
    boolean staysOff;
    /** Its machine runs, although it is not up. */
    private boolean daemonsStopped;
    /** Its manager is not started. */
    boolean managerWaits;
    /** The epoch that it was not part of any more. */
    long failedAt;
    /** Each machine and each manager lives once; what was to befall an earlier one does not befall the next. */
    long life;
    long boots;
    /** By which joining its manager is in the group, 0 when it is not. */
    long joining;
    Epoch epoch = Epoch.NONE;
    List<VersionedRecord> remembered = List.of();
    int rememberedVersion;
    /** Whether a manager has finished its clean-up since the boot. */
    boolean cleaned;
    /** What its readiness tests find, how long each takes, and how many there were. */
    final SortedMap<ServiceName, String> lacks = new TreeMap<>();
    Duration testTime = Duration.ofMillis(1);
    int tests;
    /** What its disk holds; it outlasts a reboot. */
    StoredAttributes attributes = StoredAttributes.NONE;
    Duration diskDelay = Duration.ofMillis(5);
    SortedMap<ServiceName, Integer> rememberedKept = new TreeMap<>();
    /** By service, the resources that run here. */
    final SortedMap<ServiceName, SortedSet<String>> running = new TreeMap<>();
    /** Messages of an epoch that is not here yet. */
    final List<ServicesEvent.Told> heldBack = new ArrayList<>();
    /** Locks that it has said it drops. */
    final SortedSet<ServiceName> dropping = new TreeSet<>();
    Moment lastMessage = Moment.START;
    Moment lastLockMessage = Moment.START;

    Node(int id, World world, VirtualTime time) {
        this.id = id;
        this.world = world;
        this.time = time;
    }

    /** Delivers a message of the group, behind those that wait. */
    void deliver(ServicesEvent.Told told) {
        if (perMessage.isZero()) {
            tell(told);
        } else {
            busyUntil = (busyUntil.isBefore(time.now()) ? time.now() : busyUntil).plus(perMessage);
            at(busyUntil, () -> tell(told));
        }
    }

    void tell(ServicesEvent event) {
        if (manager.isPresent() && !hangs) {
            var core = manager.get();
            var effects = world.core.apply(() -> core.on(event, time.now()));
            if (world.audited) {
                assertThat(core.overlooked()).as("overlooked after %s", event).isEmpty();
            }
            for (var effect : effects) {
                world.carryOut(this, effect);
            }
        }
    }

    /** Happens to nobody if the machine or its manager has ended by then. */
    void at(Moment when, Runnable action) {
        long then = life;
        time.at(when, () -> {
            if (life == then) {
                action.run();
            }
        });
    }

    void at(Duration later, Runnable action) {
        at(time.now().plus(later), action);
    }

    void boot() {
        up = true;
        boots++;
        cutOff = false;
        hangs = false;
        boolean settles = victim;
        victim = false;
        wantsReboot = false;
        remembered = List.of();
        rememberedVersion = 0;
        cleaned = false;
        rememberedKept = new TreeMap<>();
        running.clear();
        life++;
        time.say("node " + id + " boots");
        world.membership.newEpoch();
        if (settles) {
            world.membership.settle(this);
        }
        // What starts a machine takes its time until it comes to the manager.
        time.at(time.soon(1500), this::startManager);
    }

    void startManager() {
        if (!up || manager.isPresent() || managerWaits) {
            return;
        }
        life++;
        joining = 0;
        var before = world.configuration(rememberedVersion);
        dropping.clear();
        manager = Optional.of(new Services(id, before, time.now(),
                1000 + Moment.START.until(time.now()).toSeconds()));
        time.say("manager " + id + " starts");
        var orphans = world.locks.heldBy(this);
        var kept = new TreeMap<ServiceName, ServiceConfiguration>();
        rememberedKept.forEach((service, version) -> kept.put(service, world.configuration(version)));
        var expected = world.locks.expectedBy(this);
        var parts = world.locks.parts().heldBy(this);
        at(time.soon(5), () -> {
            tell(new ServicesEvent.AttributesRead(attributes));
            tell(new ServicesEvent.Began(remembered, kept, orphans, expected, parts, !cleaned));
            tell(new ServicesEvent.EpochInstalled(epoch));
            if (before.version() != world.configuration().version()) {
                tell(new ServicesEvent.Configured(world.configuration()));
            }
        });
    }

    void crashManager() {
        if (manager.isPresent()) {
            time.say("manager " + id + " crashes");
            endManager();
        }
    }

    void endManager() {
        manager = Optional.empty();
        life++;
        world.locks.forgetWantsOf(this);
        leaveGroup();
    }

    void leaveGroup() {
        if (joining != 0) {
            joining = 0;
            world.membership.newEpoch();
        }
    }

    /** The daemons stop in order, the manager first. The machine and what runs on it stay. */
    void stopDaemons() {
        tell(new ServicesEvent.EndAsked());
        for (int step = 0; step < 600 && manager.isPresent(); step++) {
            time.runUntil(time.now().plus(Duration.ofMillis(100)));
        }
        if (up && manager.isEmpty() && world.locks.heldBy(this).isEmpty()) {
            time.say("the daemons of node " + id + " have stopped");
            up = false;
            daemonsStopped = true;
            world.membership.newEpoch();
        }
    }

    /** The daemons start again on a machine that has kept running. */
    void startDaemons() {
        if (daemonsStopped && !victim) {
            daemonsStopped = false;
            up = true;
            boots++;
            world.membership.newEpoch();
        }
        time.at(time.soon(1500), this::startManager);
    }

    /** The machine fails; what it ran may run on until it is fenced. */
    void crash() {
        if (!up) {
            return;
        }
        time.say("node " + id + " fails");
        up = false;
        life++;
        manager = Optional.empty();
        joining = 0;
        world.locks.forgetWantsOf(this);
        world.membership.lose(this);
    }

    /** The machine lives on, but nobody hears it. */
    void cutOff() {
        if (!up || cutOff) {
            return;
        }
        time.say("node " + id + " is cut off");
        cutOff = true;
        joining = 0;
        world.membership.lose(this);
    }

    /** The machine is switched off, and comes back later; that it is off may be known before, or never. */
    void powerCycle(boolean known) {
        time.say("node " + id + " is fenced");
        daemonsStopped = false;
        up = false;
        manager = Optional.empty();
        life++;
        running.clear();
        if (known) {
            victim = false;
            world.membership.settle(this);
        }
        time.at(time.soon(3000), () -> {
            // Its power may have been cut more than once.
            if (!up && !staysOff) {
                boot();
            }
        });
    }
}

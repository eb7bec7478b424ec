package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.rgmanager.core.placement.Target.STAY;

import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.placement.Target.Mark;
import org.quorate.rgmanager.core.placement.Target.Reason;
import org.quorate.rgmanager.core.placement.Target.Start;
import org.quorate.rgmanager.core.placement.Target.Stop;
import org.quorate.rgmanager.core.placement.Target.Wait;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.wording.Phrase;

/** The function from the state of the cluster to the {@link Target} of each service. It changes nothing. */
public record Targets(ClusterState cluster, Tracks tracks) {
    private static final Target BUSY = new Wait(Reason.BUSY, "");

    /** What should happen to a service now. Plans start, move and stop primaries and instances. */
    public Target of(ServiceName service) {
        var track = tracks.of(service);
        if (track.isWriting()) {
            return BUSY;
        }
        var target = wanted(service);
        if (target instanceof Target.MakeRoom && !isFailover(service) && awaitsTest(service)) {
            return Target.TEST;
        }
        return target.isAtRest() || target instanceof Mark ? target
                : track.pause(cluster.now()).<Target>map(wait -> wait).orElse(target);
    }

    private boolean isFailover(ServiceName service) {
        int last = cluster.record(service).lastOwner();
        return last != 0 && !cluster.online().contains(last);
    }

    /** Whether the members have yet to be tested before something that runs is stopped for a service. */
    boolean awaitsTest(ServiceName service) {
        return cluster.testsReadiness() && !tracks.of(service).isTested();
    }

    /** What the rules want of a working primary. Its coordinator carries that out. */
    public Target ofPrimary(ServiceName service) {
        return new Moves(this, service).target();
    }

    /** These members count as new for every service. */
    public void welcome(List<Integer> nodes) {
        cluster.declared().stream().filter(service -> isPlaced(service) && hasPreferences(service))
                .forEach(service -> tracks.of(service).welcome(nodes));
    }

    private Target wanted(ServiceName service) {
        var record = cluster.record(service);
        if (record.is(FAILED)) {
            return STAY;
        }
        if (record.owner() == 0) {
            return ownerless(record);
        }
        var reasons = new RefusalReasons(service, cluster);
        return switch (cluster.presence(record.owner())) {
            case ONLINE -> !record.is(STARTED) || !cluster.online().contains(record.owner()) ? BUSY
                    : isDisabled(service) && !record.frozen()
                        ? new Stop(Stop.Cause.DISABLED, Phrase.IT_WAS_DISABLED.mark())
                    : isPlaced(service) ? new Moves(this, service).target() : STAY;
            case SILENT -> new Wait(Reason.UNATTENDED, reasons.handsOff().map(why -> "an administrator: " + why)
                    .orElseGet(() -> reasons.away(record.owner())));
            // The start waits for its lock, and so follows the fencing at once.
            case VICTIM -> takeover(service).orElse(new Wait(Reason.FENCING, reasons.notFenced(record.owner())));
            case GONE -> takeover(service).orElse(new Mark(STOPPED, cluster.nameOf(record.owner())
                    + ", where it ran, is off"));
        };
    }

    /** Event scripts hear of a failed node first, so the event master takes nothing over before it is stopped. */
    private Optional<Target> takeover(ServiceName service) {
        return Optional.of(service).filter(_ -> isPlaced(service) && !isDisabled(service) && !cluster.central())
                .map(_ -> new Starts(this, service).target()).filter(Start.class::isInstance);
    }

    private Target ownerless(ServiceRecord record) {
        var service = record.name();
        if (record.is(DISABLED)) {
            // Such a record is handed on from release 0.3.0, which disabled a service while it replaced it.
            return cluster.note(service).intent() == Intent.RUN && !cluster.isOnline(record.lastOwner())
                    ? new Mark(STOPPED, "it was " + Phrase.DISABLED.mark() + " only for a change of configuration")
                    : STAY;
        }
        if (record.is(STOPPED) && isDisabled(service)) {
            return new Mark(DISABLED, Phrase.IT_WAS_DISABLED.mark());
        }
        if (isNotAutomatic(service)) {
            return new Mark(DISABLED, "it was never started, and autostart is off");
        }
        if (!isPlaced(service)) {
            return STAY;
        }
        if (record.is(STOPPED)) {
            return new Starts(this, service).target();
        }
        return record.is(RECOVERING) && cluster.central() ? new Starts(this, service).recovery() : BUSY;
    }

    /** Whether a service was never started, and is not to start by itself. */
    public boolean isNotAutomatic(ServiceName service) {
        var record = cluster.record(service);
        return record.is(STOPPED) && record.transition() == 0 && !record.frozen()
                && !cluster.policy(service).autostart();
    }

    private boolean isDisabled(ServiceName service) {
        return cluster.order(OrderNames.enabled(service)).filter(OrderNames.NO::equals).isPresent();
    }

    /** Whether a service is placed by this function, and not by plans. */
    public boolean isPlaced(ServiceName service) {
        return cluster.configuration().has(service) && !cluster.isUnit(service);
    }

    /** Whether a service or a primary may move for a member that it likes better. */
    public boolean hasPreferences(ServiceName service) {
        boolean ruled = cluster.configuration().relations().concern(service);
        return isPlaced(service) ? ruled || cluster.policy(service).domain().isPresent()
                : ruled && cluster.configuration().replicated().hasPrimary(service);
    }

    /** Whether only the choice of a node stands between a service that nobody runs and its start. */
    public boolean isDue(ServiceName service) {
        return new Starts(this, service).obstacle().isEmpty();
    }

    /** The order of the members for a service. */
    public Ranking ranking(ServiceName service) {
        return tracks.choice(cluster, service).ranking(service, cluster.online());
    }

    /** The search for room for a service. */
    public Rooms rooms(ServiceName service) {
        return new Rooms(cluster, tracks.choice(cluster, service));
    }

    /** The wait of any service whose start, stop or move is due. */
    Optional<Target> hold(ServiceName service) {
        var reasons = new RefusalReasons(service, cluster);
        if (cluster.record(service).frozen() || cluster.handsOffFor(service).isPresent()) {
            return Optional.of(new Wait(Reason.FROZEN, reasons.handsOff().map(why -> "an administrator: " + why)
                    .orElse(Phrase.RESUME.mark(service) + ", since it is " + Phrase.FROZEN.mark())));
        }
        if (cluster.locked()) {
            return Optional.of(new Wait(Reason.LOCKED, "the end of a lock: " + reasons.locked()));
        }
        return Optional.of(BUSY).filter(_ -> cluster.reconfiguring(service));
    }
}

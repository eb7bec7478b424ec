package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;
import static org.quorate.rgmanager.core.placement.Target.STAY;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.placement.Target.Move;
import org.quorate.rgmanager.core.placement.Target.Reason;
import org.quorate.rgmanager.core.placement.Target.Start;
import org.quorate.rgmanager.core.placement.Target.Stay;
import org.quorate.rgmanager.core.placement.Target.Stop;
import org.quorate.rgmanager.core.placement.Target.Wait;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.MemberChoice;
import org.quorate.rgmanager.core.policy.PlacementRules;
import org.quorate.rgmanager.core.policy.Ranking;
import org.quorate.rgmanager.core.policy.Ranking.Fit;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.time.Moment;

/** The {@link Target} of a service or a primary that runs. */
final class Moves {
    private final Targets targets;
    private final ClusterState cluster;
    private final ServiceName service;
    private final Track track;
    private final int owner;

    Moves(Targets targets, ServiceName service) {
        this.targets = targets;
        this.service = service;
        cluster = targets.cluster();
        track = targets.tracks().of(service);
        owner = cluster.record(service).owner();
    }

    Target target() {
        // An event script has decided against what was due.
        var due = cluster.note(service).intent() == Intent.STOP ? STAY : dependency().orElseGet(this::place);
        if (due instanceof Stay) {
            return due;
        }
        boolean forDependency = due instanceof Stop(var cause, _) && cause == Stop.Cause.DEPENDENCY;
        return targets.hold(service).orElseGet(() -> forDependency || cluster.victims().isEmpty() ? afterTest(due)
                : new Wait(Reason.FENCING, new RefusalReasons(service, cluster).couldNotRestart()));
    }

    private Target afterTest(Target due) {
        return due instanceof Move && targets.awaitsTest(service) && !isForced() ? Target.TEST : due;
    }

    /** Whether a test could not change the move: the service must leave, and has one node to go to, or no time. */
    private boolean isForced() {
        var ranking = targets.ranking(service);
        boolean mayStay = ranking.fit(owner) != Fit.BARRED || cluster.policy(service).dependsSoftly()
                || !cluster.configuration().relations().required(service).isEmpty();
        return cluster.isEvacuating(owner) || !mayStay && others(ranking).count() == 1;
    }

    /** The stop for a hard dependency that is down, or the wait for one whose fate is open. */
    private Optional<Target> dependency() {
        var policy = cluster.policy(service);
        if (policy.dependsSoftly()) {
            return Optional.empty();
        }
        var lacking = policy.depend().stream().map(cluster::record)
                .filter(other -> !other.is(STARTED) || targets.tracks().planned(other.name()).isPresent()).toList();
        if (lacking.stream().anyMatch(this::isDown)) {
            return Optional.of(new Stop(Stop.Cause.DEPENDENCY, "its dependency is not running"));
        }
        return lacking.stream().findFirst().map(other -> new Wait(Reason.BUSY, "the operation on " + other.name()
                + ", on which it depends"));
    }

    /** A dependency that an update or a cold start has just brought in gets its first chance to start. */
    private boolean isDown(ServiceRecord dependency) {
        if (dependency.is(STOPPED) && dependency.lastOwner() == 0) {
            var its = targets.of(dependency.name());
            return !(its instanceof Start || its instanceof Wait(var reason, _, _)
                    && (reason == Reason.MEMBER || reason == Reason.BUSY || reason == Reason.REFUSED));
        }
        return dependency.is(STOPPED, DISABLED, FAILED) || dependency.is(RECOVERING) && !cluster.central();
    }

    private Target place() {
        if (MemberChoice.ofAll(cluster).startRule(service).bar(owner).isPresent()) {
            var ranking = targets.ranking(service);
            if (ranking.fit(owner) == Fit.BARRED) {
                return departure(ranking, others(ranking).findFirst());
            }
        }
        return new Conflicts(targets, cluster).destination(service).map(this::separation)
                .orElseGet(() -> targets.hasPreferences(service) ? improvement(targets.ranking(service)) : STAY);
    }

    private Stream<Integer> others(Ranking ranking) {
        return ranking.free().filter(node -> node != owner);
    }

    private Target separation(int node) {
        return new Move(node, isMigratable() && !track.hasMigrationFailed(),
                cluster.nameOf(owner) + ": " + PlacementRules.written(cluster).conflict(service).orElseThrow());
    }

    /** A VM that cannot be migrated is stopped and started. */
    private Target departure(Ranking ranking, Optional<Integer> next) {
        String why = cluster.nameOf(owner) + (cluster.isMaintained(owner) ? " is " : ": ") + ranking.why(owner);
        var reasons = new RefusalReasons(service, cluster);
        boolean live = isMigratable() && !track.hasMigrationFailed()
                && new SightingRules(cluster, service).adopter().isEmpty();
        return next.filter(_ -> live || couldStartAgain()).<Target>map(node -> new Move(node, live, why))
                .orElseGet(() -> new Stop(Stop.Cause.NO_NODE, why + ", and no other member can run it: "
                        + (next.isEmpty() ? reasons.scores() : reasons.dependency())));
    }

    /** A preference is not worth the outage of a VM that cannot be migrated, nor the stop of an unmanaged resource. */
    private Target improvement(Ranking ranking) {
        if (track.hasMigrationFailed()) {
            return STAY;
        }
        var better = better(ranking);
        if (better.isEmpty()) {
            return ranking.ifReady().stream().flatMap(ready -> better(ready).stream())
                    .flatMap(node -> ranking.lack(node).<Target>map(why -> new Wait(Reason.NOT_READY,
                            "the repair of " + cluster.nameOf(node) + ", to move there: " + why)).stream())
                    .findFirst().orElse(STAY);
        }
        var unmanaged = cluster.unmanaged(service);
        if (unmanaged.isPresent()) {
            return new Wait(Reason.FROZEN, unmanaged.get());
        }
        // Work by hand is not over before its pause is, and the probe for a preview must not move the leader.
        var followersHold = PlacementRules.written(cluster).followersMovedByHand(service).stream()
                .flatMap(follower -> targets.hold(follower).stream()).findFirst();
        if (followersHold.isPresent()) {
            return followersHold.get();
        }
        if (!isMigratable() && !couldStartAgain()) {
            return new Wait(Reason.DEPENDENCY, new RefusalReasons(service, cluster).dependency());
        }
        return better.stream().filter(node -> probation(node).isEmpty()).findFirst()
                .<Target>map(node -> new Move(node, isMigratable(), ranking.fit(owner) == Fit.STRANDS_FOLLOWER
                        ? cluster.nameOf(owner) + ": " + ranking.why(owner)
                        : cluster.nameOf(node) + " can take it now and is preferred"))
                .orElseGet(() -> new Wait(Reason.MEMBER, cluster.nameOf(better.getFirst()) + " to stay a member; it"
                        + " keeps failing soon after it joins", probation(better.getFirst())));
    }

    private List<Integer> better(Ranking ranking) {
        return others(ranking).filter(node -> ranking.fit(node) != Fit.FAILED_BEFORE && !track.wasTried(node))
                .filter(node -> ranking.lack(node).isEmpty())
                .filter(node -> freesFollower(ranking, node) || isFailback(ranking, node)).toList();
    }

    /** A working primary does not fail back. */
    private boolean isFailback(Ranking ranking, int node) {
        return track.judged(node) == Fit.BARRED && !cluster.isUnit(service) && ranking.isBetterThanOwner(node);
    }

    /**
     * Whether a follower could run on a node and cannot here, and one of the two is new. A failed start always is,
     * because it can come before the leader is first judged on its new node.
     */
    private boolean freesFollower(Ranking ranking, int node) {
        return ranking.fit(owner) == Fit.STRANDS_FOLLOWER && ranking.fit(node) != Fit.STRANDS_FOLLOWER
                && (track.judged(owner) != Fit.STRANDS_FOLLOWER || track.judged(node) != Fit.SUITS
                        || PlacementRules.written(cluster).hasFollowerFailedOn(service, owner));
    }

    private Optional<Moment> probation(int node) {
        return targets.tracks().arrivals().probation(node, cluster.now())
                .filter(_ -> !cluster.central() && !cluster.isUnit(service));
    }

    /** A service runs on without its soft dependency, but does not start without it. */
    private boolean couldStartAgain() {
        return new StartRule(cluster, service).dependencyMet();
    }

    private boolean isMigratable() {
        return cluster.policy(service).migratable();
    }
}

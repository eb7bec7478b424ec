package org.quorate.rgmanager.core.placement;

import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RecoveryNote;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.placement.Target.MakeRoom;
import org.quorate.rgmanager.core.placement.Target.Reason;
import org.quorate.rgmanager.core.placement.Target.Start;
import org.quorate.rgmanager.core.placement.Target.Stop;
import org.quorate.rgmanager.core.placement.Target.Wait;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.RetrySchedule;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.request.RefusalReasons;
import org.quorate.wording.Phrase;

/** The {@link Target} of a service that nobody runs. */
final class Starts {
    private final Targets targets;
    private final ClusterState cluster;
    private final ServiceName service;
    private final ServiceRecord record;
    private final RecoveryNote note;
    private final RefusalReasons reasons;

    Starts(Targets targets, ServiceName service) {
        this.targets = targets;
        this.service = service;
        cluster = targets.cluster();
        record = cluster.record(service);
        note = cluster.note(service);
        reasons = new RefusalReasons(service, cluster);
    }

    Target target() {
        return obstacle().orElseGet(this::place);
    }

    /** The event master must not leave a service recovering when it cannot start. */
    Target recovery() {
        var target = note.intent() == Intent.STOP ? halted() : targets.hold(service).or(this::dependency)
                .orElseGet(this::place);
        return target instanceof Wait(var reason, var what, _)
                && (reason == Reason.DEPENDENCY || reason == Reason.NO_NODE || reason == Reason.SIGHTING)
                ? new Stop(Stop.Cause.NO_NODE, what) : target;
    }

    /** The wait that comes before any choice of a node. */
    Optional<Target> obstacle() {
        return lastingObstacle().or(this::retry).or(this::joiningMember);
    }

    private Optional<Target> lastingObstacle() {
        boolean halted = record.is(STOPPED) && (note.intent() == Intent.STOP
                || note.startDue() && cluster.policy(service).waitsAfterFailure());
        return targets.hold(service).or(this::dependency).or(() -> halted ? Optional.of(halted()) : Optional.empty())
                .or(this::doubt);
    }

    /** A first start and a retry are in no hurry, so they wait for the end of work by hand. */
    private Optional<Target> doubt() {
        var seen = new SightingRules(cluster, service);
        return hasRun() && note.failedStarts().isEmpty() ? Optional.empty()
                : seen.againstUnaskedStart().or(() -> seen.hung().filter(_ -> !hasRun())).map(Starts::forAdministrator);
    }

    private static Target forAdministrator(String advice) {
        return new Wait(Reason.SIGHTING, "an administrator: " + advice);
    }

    private boolean hasRun() {
        return record.owner() != 0 || record.lastOwner() != 0;
    }

    private Target halted() {
        return new Wait(Reason.HALTED, Phrase.START.mark(service) + ", or a membership change; it does not start by"
                + " itself");
    }

    private Optional<Target> dependency() {
        var rule = new StartRule(cluster, service);
        // The reason names the dependency's state, and one without autostart is about to be disabled.
        return rule.dependency().map(_ -> rule.decisiveDependency().filter(targets::isNotAutomatic).isPresent()
                ? new Wait(Reason.BUSY, "") : new Wait(Reason.DEPENDENCY, reasons.dependency()));
    }

    private Optional<Target> retry() {
        var due = targets.tracks().of(service).since().plus(RetrySchedule.delay(note.rounds()));
        return !note.startDue() || !record.is(STOPPED) || !cluster.now().isBefore(due) ? Optional.empty()
                : Optional.of(new Wait(Reason.RETRY, "the next attempt to start it, in "
                        + cluster.now().until(due).toSeconds() + " s; " + Phrase.START.mark(service)
                        + " tries now, and " + Phrase.STOP_OPTION.mark(service) + " ends the attempts", due));
    }

    /** Without this wait the first manager of a cold start would take all services. */
    Optional<Target> joiningMember() {
        if (hasRun()) {
            return Optional.empty();
        }
        return targets.tracks().arrivals().expectedSince().entrySet().stream().flatMap(expected -> {
            int node = expected.getKey();
            var limit = cluster.mayKnowLaterOrders(node) ? Arrivals.JOINING_WITH_ORDERS : Arrivals.JOINING;
            var due = expected.getValue().plus(limit);
            return cluster.now().isBefore(due) && (cluster.mayKnowLaterOrders(node) || couldGet(node))
                    ? Stream.<Target>of(new Wait(Reason.MEMBER, "rgmanager on " + cluster.nameOf(node)
                            + " to join, for at most " + limit.toSeconds() + " s", due)) : Stream.empty();
        }).findFirst();
    }

    /** Whether a node might be chosen if it were there. Among equal ones, that matters only for several services. */
    private boolean couldGet(int node) {
        var configuration = cluster.configuration();
        var all = Stream.concat(cluster.online().stream(), Stream.of(node))
                .filter(one -> !configuration.maintained().contains(one) && cluster.ban(service, one).isEmpty())
                .toList();
        Predicate<Integer> best = one -> all.contains(one)
                && configuration.score(service, one, all, record) == Score.BEST;
        return best.test(node) && (cluster.declared().size() > 1 || cluster.online().stream().noneMatch(best));
    }

    private Target place() {
        var room = targets.rooms(service).after(claims()).find(service);
        if (room.isEmpty()) {
            return new SightingRules(cluster, service).againstResourceStarts().map(Starts::forAdministrator)
                    .orElseGet(this::nowhere);
        }
        if (room.get().occupants().isEmpty()) {
            return new Start(targets.tracks().planned(service).orElse(room.get().node()), why());
        }
        var others = room.get().toStop(cluster);
        if (others.isEmpty()) {
            return new Wait(Reason.NO_NODE, room.get().occupants().getFirst() + " to give way");
        }
        return cluster.victims().isEmpty()
                ? new MakeRoom(room.get().node(), others, "it gives way to " + service + ", which is more important")
                : new Wait(Reason.FENCING, reasons.away(cluster.victims().getFirst()) + "; see "
                        + Phrase.SHOW_VICTIMS.mark());
    }

    /** The nodes that more important services are about to take. One that fails to start keeps its claim. */
    private SortedMap<ServiceName, Integer> claims() {
        var importance = cluster.configuration().importance();
        var claims = new TreeMap<ServiceName, Integer>();
        for (var other : importance.leading()) {
            if (importance.outranks(other, service) && cluster.record(other).is(STOPPED, RECOVERING)
                    && targets.tracks().planned(other).isEmpty() && !targets.isNotAutomatic(other)
                    && new Starts(targets, other).lastingObstacle().isEmpty()) {
                targets.rooms(other).after(claims).find(other).ifPresent(room -> claims.put(other, room.node()));
            }
        }
        return claims;
    }

    private Target nowhere() {
        var maintained = cluster.online().stream()
                .filter(node -> cluster.isMaintained(node) && cluster.configuration().allows(service, node))
                .findFirst();
        return new Wait(Reason.NO_NODE, maintained.map(node -> "a node that can run it: " + reasons.maintained(node))
                .orElse("a node that its rules allow; it starts as soon as there is one"));
    }

    private String why() {
        if (record.owner() != 0) {
            return "members changed, it ran on " + cluster.nameOf(record.owner());
        }
        if (!note.failedStarts().isEmpty()) {
            return "it failed to start on "
                    + note.failedStarts().keySet().stream().map(cluster::nameOf).collect(Collectors.joining(", "));
        }
        if (record.lastOwner() != 0 && !cluster.online().contains(record.lastOwner())) {
            return "members changed, it ran on " + cluster.nameOf(record.lastOwner());
        }
        var dependency = new StartRule(cluster, service).decisiveDependency();
        if (dependency.isPresent()) {
            return "its dependency " + dependency.get() + " is running";
        }
        return record.lastOwner() == 0 ? "it has not run yet"
                : "it is " + Phrase.STOPPED.mark() + ", and nothing keeps it down";
    }
}

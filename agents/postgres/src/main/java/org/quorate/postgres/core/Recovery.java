package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/**
 * Lets a primary recover where it is after one of its processes has crashed, if that will be quick. That happens within
 * a check, so the node keeps the primary's lock. The timeline, the record and the standbys that commits wait for stay
 * as they were. So its replay must reach all WAL that a replica has, which is checked before the server starts.
 */
final class Recovery {
    /** PostgreSQL replays this in a second or two. */
    private static final long MOST_WAL_BYTES = 128L << 20;
    /** With less, the lack of room may have caused the crash. */
    private static final long LEAST_ROOM_BYTES = 32L << 20;
    private static final Duration LONGEST = Duration.ofSeconds(10);
    /** A crash this soon after a recovery may be the node's fault. */
    private static final Duration REPEATED = Duration.ofMinutes(5);
    /** A check follows a crash at once. A later one ends a pause, in which anything may have been done by hand. */
    private static final Duration FRESH = Duration.ofSeconds(5);
    /** The logging collector outlives its postmaster for a moment. */
    private static final Duration LAST_PROCESSES = Duration.ofSeconds(1);

    private final Shutdown shutdown;
    /** Whether the role was given to this supervisor, and not taken since. Without quorum, the state outlasts it. */
    private boolean promoted;
    /** When the last recovery since the promotion began, or was first seen. */
    private Optional<Moment> began = Optional.empty();
    /** The call in which it was completed. */
    private Optional<Call> completedIn = Optional.empty();

    Recovery(Shutdown shutdown) {
        this.shutdown = shutdown;
    }

    void begin(Call call) {
        if (!keepsRole(call)) {
            promoted = call.action() == Call.Action.PROMOTE;
            began = Optional.empty();
        }
    }

    private static boolean keepsRole(Call call) {
        return call.action() == Call.Action.STATUS || call.action() == Call.Action.CHANGED;
    }

    /** Adds the next steps, and returns whether they are all. Otherwise the call goes on as usual. */
    boolean tend(Round round) {
        var server = round.server();
        if (!keepsRole(round.call) || round.facts.view().isEmpty() || !round.isRecordsPrimary()
                || !round.view().hasPrimary() || !server.ours() || server.silent() || shutdown.isUnderWay()) {
            return false;
        }
        if (server.hasCrashed()) {
            return server.sinceCrash().filter(age -> promoted && start(round, age)).isPresent();
        }
        if (round.data().mark().equals(Optional.of(mark(round, Mark.Phase.PROMOTING))) && !server.is(Phase.STOPPING)) {
            watch(round);
            return true;
        }
        // The replicas are just connecting again, and a report would send their readers away.
        if (completedIn.equals(Optional.of(round.call)) && Primary.isOpen(round)) {
            round.then(new Step.Answer(Step.Result.PRIMARY, ""));
            return true;
        }
        return false;
    }

    private boolean start(Round round, Duration age) {
        var obstacle = obstacle(round, age);
        if (obstacle.isPresent()) {
            // No snapshot is put back under a running server, so the disk has lost the end of the WAL.
            boolean shortened = age.compareTo(FRESH) <= 0
                    && Copy.of(round).flaw().filter(flaw -> flaw.kind() == Flaw.Kind.REPLACED).isPresent();
            return decline(shortened ? round.then(Quarantine.markDamaged(round)) : round, obstacle.get());
        }
        var evidence = round.facts.evidence();
        var replicas = round.view().online().stream()
                .filter(node -> round.view().state(node).equals(NodeState.REPLICA)).toList();
        if (!round.call.isCheck()) {
            round.succeed();
        } else if (round.server().is(Phase.ORPHANS) || evidence.scanning()) {
            round.await();
        } else if (evidence.received().isEmpty() && !replicas.isEmpty()) {
            round.then(new Step.AskReplicas(round.record(), replicas));
        } else {
            var doubt = replicas.stream().flatMap(node -> doubt(round, node).stream()).findFirst();
            if (doubt.isPresent()) {
                return decline(round, doubt.get());
            }
            began = Optional.of(round.now);
            var wiring = round.server().wiring();
            // The mark excuses the missing standby.signal, and tells the next supervisor of the recovery.
            round.then(new Step.WriteMark(mark(round, Mark.Phase.PROMOTING)))
                    .then(new Step.RecoverServer(Wiring.sending(wiring.standbys(), wiring.awaitedSlots())))
                    .warn("a process of the server has crashed, and it recovers in place; see " + round.options.log());
        }
        return true;
    }

    private boolean decline(Round round, String why) {
        promoted = false;
        round.warn("the server is not recovered in place, because " + why);
        return false;
    }

    /** Why the replay may not reach the WAL of a replica. If it will not, this adds the step that marks the copy. */
    private static Optional<String> doubt(Round round, String replica) {
        var evidence = round.facts.evidence();
        Long position = evidence.received().orElseThrow().get(replica);
        if (position == null || evidence.scan().isEmpty()) {
            return Optional.of("its WAL could not be compared with that of " + replica)
                    .filter(_ -> round.record().members().contains(replica));
        }
        if (position <= evidence.scan().get().reach()) {
            return Optional.empty();
        }
        round.then(Quarantine.markDamaged(round));
        return Optional.of(Flaw.damage(round, evidence.scan().get().end(),
                replica + " has received " + Flaw.lsn(position)).text());
    }

    private Optional<String> obstacle(Round round, Duration age) {
        if (!round.view().quorate()) {
            return Optional.of("the cluster is not quorate");
        }
        if (round.data().mark().equals(Optional.of(mark(round, Mark.Phase.PROMOTING)))) {
            return Optional.of("its recovery has failed");
        }
        if (!isAsItRan(round) || ManualPrimary.elsewhere(round.view()).isPresent()) {
            return Copy.of(round).flaw().map(Flaw::text)
                    .or(() -> Optional.of("its data may no longer match the cluster's record"));
        }
        if (age.compareTo(FRESH) > 0) {
            return Optional.of("it crashed " + age.toSeconds() + " s ago");
        }
        if (round.server().is(Phase.ORPHANS) && age.compareTo(LAST_PROCESSES) > 0) {
            return Optional.of("some of its processes do not end");
        }
        if (began.filter(last -> !round.hasLasted(last, REPEATED)).isPresent()) {
            return Optional.of("it has crashed twice within " + REPEATED.toMinutes() + " minutes");
        }
        var inventory = round.facts.inventory();
        if (inventory.parts().stream().anyMatch(part -> part.freeBytes() < LEAST_ROOM_BYTES)) {
            return Optional.of("its disk is full");
        }
        long walBytes = inventory.walEnd() - round.data().control().redo();
        return Optional.of("it has " + (walBytes >> 20) + " MB of WAL to replay")
                .filter(_ -> walBytes > MOST_WAL_BYTES);
    }

    private static boolean isAsItRan(Round round) {
        var data = round.data();
        return Copy.of(round).isListed() && data.mark().equals(Optional.of(mark(round, Mark.Phase.FOLLOWING)))
                && data.flags().equals(List.of(Data.Flag.STANDBY_SIGNAL))
                && data.control().state() == Control.State.IN_PRODUCTION
                && data.timeline() == round.record().timeline();
    }

    private void watch(Round round) {
        began = began.or(() -> Optional.of(round.now));
        var record = round.record();
        if (round.server().is(Phase.PRIMARY)) {
            // The start has applied the settings that waited for one.
            if (round.server().port() != record.port()) {
                round.then(new Step.Store(record.at(record.timeline(), round.server().port())));
            }
            completedIn = Optional.of(round.call);
            round.then(new Step.WriteMark(mark(round, Mark.Phase.FOLLOWING))).say("the server has recovered after "
                    + began.get().until(round.now).toMillis() + " ms");
        } else if (!round.view().quorate() || round.hasLasted(began.get(), LONGEST)) {
            Instance.resign(shutdown.kill(round)).fail(!round.view().quorate() ? "the cluster is not quorate"
                    : "the server has not recovered within " + LONGEST.toSeconds() + " s");
        } else if (round.call.isCheck()) {
            round.await();
        } else {
            round.succeed();
        }
    }

    private static Mark mark(Round round, Mark.Phase phase) {
        return Mark.of(round.record().generation(), phase);
    }
}

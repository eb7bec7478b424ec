package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Source;
import org.quorate.postgres.core.fact.Wiring;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** The checks of a standby while another node is the primary, and the diagnosis when it receives nothing. */
final class Following {
    /** A check waits this long for a new connection, since that shows at once whether the copy has diverged. */
    private static final Duration CONNECTING = Duration.ofSeconds(1);
    /** The archive is asked only after this, because PostgreSQL would ask it before each connection. */
    private static final Duration BEFORE_ARCHIVE = Duration.ofSeconds(3);
    private static final Duration BEFORE_ASKING = Duration.ofSeconds(15);
    /** After this, a standby that gets nothing from a reachable primary is restarted, and the next time cloned. */
    private static final Duration BEFORE_REMEDY = Duration.ofSeconds(60);

    private final Shutdown shutdown;
    private final Repairs repairs;
    private final Findings findings;
    private final Stall stall = new Stall();
    /** Since when the server has had a primary and has not streamed from it. */
    private Optional<Moment> silentSince = Optional.empty();
    /** Whether it has streamed since it was told to follow this primary. */
    private boolean streamed;
    /** Whether it has been restarted for a stall since it last streamed. */
    private boolean restarted;
    /** The call in which the primary was asked for this server. An earlier answer is about the copy before a clone. */
    private Optional<Call> askedIn = Optional.empty();
    /** The same for the comparison of its WAL. */
    private Optional<Call> comparedIn = Optional.empty();

    Following(Shutdown shutdown, Repairs repairs, Findings findings) {
        this.shutdown = shutdown;
        this.repairs = repairs;
        this.findings = findings;
    }

    /** The server is new, or has no primary. */
    void reset() {
        stall.reset();
        silentSince = Optional.empty();
        streamed = false;
        askedIn = Optional.empty();
        comparedIn = Optional.empty();
    }

    Round next(Round round, Copy copy) {
        if (copy.isNamed() && !copy.isListed()) {
            return Repairs.awaitRelease(round);
        }
        boolean asked = askedIn.equals(Optional.of(round.call));
        if (asked && round.facts.source().filter(Source::contradicts).isPresent()) {
            return round.then(new Step.WriteMark(Mark.of(round.record().generation(), Mark.Phase.DIVERGED)));
        }
        if (!asked && round.data().timeline() == round.record().timeline()
                && round.server().wiring().upstream().isEmpty()) {
            // PostgreSQL takes two copies on one timeline for the same history, and would stream over the difference.
            return ask(round);
        }
        if (copy.kind() == Copy.Kind.OURS && !copy.isListed() && round.data().timeline() < round.record().timeline()
                && round.server().wiring().upstream().isEmpty()) {
            var examined = asked ? examine(round, copy) : Optional.of(ask(round));
            if (examined.isPresent()) {
                return examined.get();
            }
        }
        var upstream = Slots.upstream(round);
        boolean streams = round.server().helpers().receiver() == Server.Receiver.STREAMING && round.server().wiring()
                .upstream().filter(used -> used.node().equals(upstream.node())).isPresent();
        silentSince = streams ? Optional.empty() : silentSince.or(() -> Optional.of(round.now));
        boolean archive = silentSince.filter(since -> round.hasLasted(since, BEFORE_ARCHIVE)).isPresent();
        // A published position must stay the end of the WAL, so it is withdrawn first.
        round.publish(copy.kind() == Copy.Kind.OURS ? NodeState.REPLICA : NodeState.NONE)
                .configure(Wiring.receiving(upstream, archive ? Wiring.Archive.WAL : Wiring.Archive.OFF));
        var unfit = findings.trouble(round);
        var troubles = unfit.map(why -> List.of(Trouble.plain(why)))
                .orElseGet(() -> streams || streamed ? Trouble.ofTrials(round, false) : List.of());
        boolean impaired = round.call.isCheck() ? Trouble.reaches(troubles, Trouble.Grade.SWITCHOVER)
                : Findings.has(round.view(), round.self(), Trouble.Grade.SWITCHOVER);
        round.score(round.options.rulesOut(round.self()) ? Scores.NEVER
                : copy.isListed() && unfit.isEmpty() ? Scores.ofMember(round.server(), impaired) : Scores.UNFIT);
        if (!round.call.isCheck()) {
            return round.succeed();
        }
        if (!round.isEmpty()) {
            return round;
        }
        findings.publish(round.put(Attribute.SLOTS, ""), troubles, List.of(upstream.node()));
        return streams ? keepUp(round, copy, troubles) : diagnose(round, copy);
    }

    /**
     * An earlier timeline may be another history under the same number too. Empty if the server may follow. It may also
     * if the primary has no connection to spare, since the commits that use them all may be waiting for this replica.
     */
    private Optional<Round> examine(Round round, Copy copy) {
        var source = round.facts.source().orElseThrow();
        if (source.oldestWal() > 0 && !comparedIn.equals(Optional.of(round.call))) {
            comparedIn = Optional.of(round.call);
            return Optional.of(round.then(new Step.CompareWal(round.record())));
        }
        if (source.obstacle().equals(Source.COMPARING)) {
            return Optional.of(round.standBy(NodeState.REPLICA, Source.COMPARING).succeed());
        }
        return source.comparison().filter(Comparison::hidden)
                .map(_ -> repair(round, copy, Job.Kind.CLONE, "has another history than " + round.record().primary()));
    }

    private Round ask(Round round) {
        askedIn = Optional.of(round.call);
        return round.then(new Step.AskSource(round.record()));
    }

    private Round keepUp(Round round, Copy copy, List<Trouble> troubles) {
        stall.reset();
        streamed = true;
        restarted = false;
        repairs.succeeded();
        if (copy.kind() == Copy.Kind.UNMARKED && round.data().timeline() == round.record().timeline()) {
            return round.then(new Step.WriteMark(copy.currentMark()));
        }
        if (round.view().value(round.self(), Attribute.LAG).isEmpty() && troubles.isEmpty()) {
            round.note("catching up with " + round.record().primary());
        }
        round.upkeep().filter(_ -> !Trouble.reaches(troubles, Trouble.Grade.STALLED) || Room.isUsedUp(round))
                .ifPresent(upkeep -> Slots.tendReplica(round, upkeep));
        return round.succeed();
    }

    private Round diagnose(Round round, Copy copy) {
        String primary = round.record().primary();
        if (hasDiverged(round)) {
            return repair(round, copy, Job.Kind.REWIND, "has diverged from " + primary);
        }
        if (!streamed && !round.hasLasted(silentSince.orElseThrow(), CONNECTING) && round.isPatient()) {
            return round.await();
        }
        var stalled = stall.at(WalEnd.replayed(round), round.now);
        if (stalled.compareTo(BEFORE_ASKING) < 0 || WalEnd.isBusy(round)) {
            return waiting(round, stalled.compareTo(BEFORE_ARCHIVE) < 0 || WalEnd.isBusy(round)
                    ? "replaying its WAL, and not connected to " + primary : silence(round));
        }
        if (round.facts.source().isEmpty()) {
            return ask(round);
        }
        var source = round.facts.source().get();
        if (!source.obstacle().isEmpty()) {
            return waiting(round, source.obstacle());
        }
        if (source.oldestWal() > WalEnd.replayed(round)) {
            return repair(round, copy, Job.Kind.CLONE, "needs WAL that " + primary + " no longer has");
        }
        if (stalled.compareTo(BEFORE_REMEDY) < 0) {
            return waiting(round, silence(round));
        }
        if (restarted) {
            return repair(round, copy, Job.Kind.CLONE, "cannot follow " + primary);
        }
        restarted = true;
        return shutdown.advance(round.warn("restarting the server, which " + silence(round)));
    }

    private static String silence(Round round) {
        return "receives no WAL from " + round.record().primary() + "; see " + round.options.log();
    }

    private Round waiting(Round round, String note) {
        var fullDisk = Room.of(round).filter(_ -> Room.isUsedUp(round)).flatMap(Room::trouble)
                .map(trouble -> "receives no WAL, because " + trouble.text());
        return round.note(findings.trouble(round).or(() -> fullDisk).orElse(note)).put(Attribute.LAG, "").succeed();
    }

    /** The WAL receiver fetches the primary's history before it finds that it cannot follow. */
    private static boolean hasDiverged(Round round) {
        var data = round.data();
        return data.timeline() < round.record().timeline() && !data.forks().isEmpty()
                && data.control().state() == Control.State.ARCHIVE_RECOVERY
                && Math.max(WalEnd.replayed(round), data.control().reached())
                        > data.forks().getOrDefault(data.timeline(), -1L);
    }

    private Round repair(Round round, Copy copy, Job.Kind kind, String why) {
        String finding = round.options.data() + " " + why;
        if (copy.kind() == Copy.Kind.UNMARKED) {
            return waiting(round, finding + "; move its content away to make this node a replica");
        }
        repairs.need(round, kind);
        return round.say(finding);
    }
}

package org.quorate.postgres.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.postgres.WatermarkDate;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Job;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.step.Step;
import org.quorate.time.Moment;

/** Keeps this node's {@link Watermark} up to date, in checks and at a stop. No failover or switchover waits for it. */
final class Watermarks {
    /** Each write goes to the disks of all nodes, so only every second check makes one. */
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The last one that was observed; empty once a clone or rewind has begun. */
    private Optional<Watermark> latest = Optional.empty();
    /** The generation of the last write, which may have failed. */
    private int generation;
    /** When that write was made. */
    private Moment written = Moment.START;

    /** To be called with each observation. */
    void observe(Round round) {
        if (round.facts.job().state() != Job.State.NONE) {
            latest = Optional.empty();
        } else if (round.facts.view().isPresent()) {
            latest = position(round).map(position -> new Watermark(round.record().generation(),
                    round.data().timeline(), position, round.isRecordsPrimary())).or(() -> latest);
        }
    }

    private static Optional<Long> position(Round round) {
        var data = round.data();
        var copy = Copy.of(round);
        if (copy.kind() != Copy.Kind.OURS || !copy.mark().equals(copy.currentMark())
                || data.timeline() != round.record().timeline()) {
            return Optional.empty();
        }
        if (round.server().is(Server.Phase.ABSENT)) {
            return Optional.of(data.control().reached()).filter(_ -> copy.isResumable());
        }
        boolean onTimeline = round.server().is(Server.Phase.PRIMARY) || WalEnd.hasPassedForks(round);
        return round.server().session().filter(_ -> round.server().ours() && onTimeline && copy.flaw().isEmpty())
                .map(session -> Math.max(session.flushed(), WalEnd.reached(round)));
    }

    /** The steps of a round. If they end the call well, a write that is due comes first, since another may fail. */
    List<Step> addTo(Round round) {
        var steps = round.steps();
        boolean ends = steps.stream().anyMatch(step -> step instanceof Step.Answer(var result, _)
                && result != Step.Result.FAILURE);
        return ends ? Stream.concat(due(round).stream(), steps.stream()).toList() : steps;
    }

    private Optional<Step> due(Round round) {
        if (round.facts.view().filter(ClusterView::quorate).isEmpty()) {
            return Optional.empty();
        }
        var next = latest.filter(one -> one.generation() == round.record().generation()
                && !Watermark.of(round.view()).equals(latest)
                && (round.call.action() == Call.Action.STOP || round.call.isCheck() && round.view().hasPrimary()
                        && (one.generation() != generation || round.hasLasted(written, INTERVAL))));
        next.ifPresent(one -> {
            generation = one.generation();
            written = round.now;
        });
        return next.map(one -> isLive(round) ? new Step.DateWatermark(one)
                : write(round, one.text(WatermarkDate.in(round.view().value(round.self(), Attribute.WATERMARK)))));
    }

    /** Any other copy may have got its last WAL long ago, and so keeps the date that it has. */
    private static boolean isLive(Round round) {
        return round.server().is(Server.Phase.PRIMARY)
                || round.server().helpers().receiver() == Server.Receiver.STREAMING;
    }

    /** The watermark of a former primary would keep a backup or clone, which may be older, from following. */
    static Round forgetReplaced(Round round, Copy copy) {
        boolean ofPrimary = Watermark.of(round.view()).filter(Watermark::primary).isPresent();
        return ofPrimary && round.data().has(Data.Flag.BACKUP) && !copy.isNamed()
                ? round.then(write(round, "")) : round;
    }

    static Step write(Round round, String text) {
        return new Step.Put(new ClusterView.Value(round.self(), Attribute.WATERMARK, text));
    }
}

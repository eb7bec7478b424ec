package org.quorate.postgres.core;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Upkeep;

/** Notices a primary that answers, but cannot write. */
final class CommitWatch {
    private static final Duration BEFORE_WARNING = Duration.ofSeconds(5);

    /** For how long the end of the WAL has stood still. */
    private final Stall flush = new Stall();
    /** For how long processes have waited for the WAL at that position. */
    private final Stall waiting = new Stall();
    /** The end of the WAL when the server last told it. */
    private long flushed;
    /** For how long it could not write, as of the last check. */
    private Duration stalled = Duration.ZERO;

    /** For each check. A slow disk under a primary whose WAL grows is no stall. */
    void observe(Round round) {
        flushed = round.server().session().map(Session::flushed).orElse(flushed);
        if (round.upkeep().filter(Upkeep::awaitsWal).isEmpty()) {
            waiting.reset();
        }
        stalled = Collections.min(List.of(flush.at(flushed, round.now),
                Collections.max(List.of(waiting.at(flushed, round.now), round.facts.trials().diskWait()))));
    }

    Optional<String> trouble() {
        return Optional.of("cannot commit, because its disk takes no writes")
                .filter(_ -> stalled.compareTo(BEFORE_WARNING) >= 0);
    }

    /** Without a replica that does better, as on one stalled array, the end of this primary would only add harm. */
    boolean callsForFailover(Round round) {
        var limit = round.options.stallTimeout();
        var view = round.view();
        var members = round.record().members();
        return !limit.isZero() && trouble().isPresent() && stalled.compareTo(limit) >= 0
                && members.stream().allMatch(node -> view.state(node).hasCopy())
                && members.stream().anyMatch(node -> view.value(node, Attribute.SCORE).matches("[0-9]+")
                        && !Findings.has(view, node, Trouble.Grade.STALLED));
    }
}

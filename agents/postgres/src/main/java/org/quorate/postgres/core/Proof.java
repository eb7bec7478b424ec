package org.quorate.postgres.core;

import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.proof.Comparison;
import org.quorate.postgres.core.step.Step;

/**
 * The last line of defence before a rewind or a clone: the proof that it destroys no acknowledged commit. It goes by
 * the two copies alone, so it holds even if the election or a stored value was wrong.
 */
final class Proof {
    static final String CLONE = "'quorate postgres clone' replaces this copy";
    static final String REMEDY = "save what you need, and then " + CLONE;

    private Proof() {}

    /** The step that brings the comparison of a stopped copy nearer; empty once this call has it, or cannot get it. */
    static Optional<Step> question(Round round) {
        if (round.facts.source().isEmpty()) {
            return Optional.of(new Step.AskSource(round.record()));
        }
        return round.facts.source().filter(source -> source.obstacle().isEmpty() && source.comparison().isEmpty())
                .map(_ -> new Step.CompareWal(round.record()));
    }

    /** Why the copy must be kept; empty if the primary may replace it. */
    static Optional<String> objection(Round round, Comparison comparison) {
        var confirmations = round.facts.evidence().confirmations();
        boolean confirmsNothing = round.options.neverSynchronous().contains(round.self());
        boolean harmless = comparison.own().stream().allMatch(tail -> tail.isUnconfirmed(confirmations)
                || confirmsNothing && !confirmations.positions().containsKey(tail.timeline()));
        return harmless || wasGivenUp(comparison) ? Optional.empty()
                : Optional.of(verdict(round) + bothSides(round, comparison) + "; " + REMEDY);
    }

    /** Whether the instance has said that its copy is kept. */
    static boolean hasObjected(Round round) {
        return round.view().value(round.self(), Attribute.NOTE).startsWith(verdict(round));
    }

    private static String verdict(Round round) {
        return round.options.data() + " is kept, because it may have acknowledged commits that the primary lacks: ";
    }

    /** An order gives up what the other copies had by then, and nothing that they have committed since. */
    private static boolean wasGivenUp(Comparison comparison) {
        return comparison.order().filter(order -> comparison.fork() <= order.position()
                && comparison.ownCommits().last().isBefore(order.time())).isPresent();
    }

    static String bothSides(Round round, Comparison comparison) {
        boolean readable = comparison.own().stream().allMatch(Comparison.Tail::readable);
        return "after the fork at " + Flaw.lsn(comparison.fork()) + ", " + round.self() + " has "
                + comparison.ownCommits().text() + (readable ? "" : " and WAL that cannot be read") + ", and "
                + round.record().primary() + " has " + comparison.theirs().text()
                + (comparison.allCounted() ? "" : " and WAL that was not read");
    }
}

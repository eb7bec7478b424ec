package org.quorate.cman.group;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The word of one of two members that it no longer hears the other, and has gone on alone. If packets still pass in one
 * direction, the other would notice that a token timeout later, and their turns in a fence race would overlap.
 *
 * <p>All times are those of {@link System#nanoTime}. Any thread may use it.
 *
 * @param <A> a member's address
 */
final class Farewell<A> {
    /** The other member, while the view has exactly two. */
    private Optional<Word<A>> partner = Optional.empty();
    /** As {@link #owed}. */
    private Optional<Word<A>> left = Optional.empty();
    /** The last sign that this process runs: a beat, or a view, since a member that is alone does not beat. */
    private long beatAt;
    /** When this process last resumed after it had stood still; empty if it never has. */
    private Optional<Long> resumedAt = Optional.empty();

    /** The other member of a view of two, and the number of that view. */
    record Word<A>(A member, long view) {}

    /** A partner that is removed for another reason than silence is not told, because it must not start a race. */
    synchronized void viewInstalled(long number, List<A> others, Predicate<A> silent, long now) {
        left = partner.filter(old -> others.isEmpty() && silent.test(old.member()));
        partner = others.size() == 1 ? Optional.of(new Word<>(others.getFirst(), number)) : Optional.empty();
        beatAt = now;
    }

    /** Whom this member has left, and in which view; empty unless it is alone since its partner fell silent. */
    synchronized Optional<Word<A>> owed() {
        return left;
    }

    synchronized void beat(long now, long token) {
        if (now - beatAt > token / 2) {
            resumedAt = Optional.of(now);
        }
        beatAt = now;
    }

    /**
     * Whether a farewell ends the present view. One that has waited while this process stood still does not: the
     * sender's turns have begun long ago, and the two can merge instead.
     */
    synchronized boolean ends(Word<A> word, long now, long token) {
        boolean stoodStill = now - beatAt > token / 2 || resumedAt.filter(then -> now - then < 2 * token).isPresent();
        return partner.equals(Optional.of(word)) && !stoodStill;
    }
}

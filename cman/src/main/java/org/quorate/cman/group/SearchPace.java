package org.quorate.cman.group;

/** The choice of the rounds in which {@link PartitionSearch} announces its view. Thread-safe. */
final class SearchPace {
    /** The rounds at the full pace after a new view, or after hearing of another one. */
    private static final int ALERT_ROUNDS = 5;
    /** At rest, one of so many rounds is made, in case two views that differ both have all nodes. */
    private static final int RESTING_ROUNDS = 30;

    /** The rounds since the last reason to be alert. */
    private long calm;

    /** Counts a round, and returns whether to make it. {@code complete} says whether the view has all nodes. */
    synchronized boolean next(boolean complete) {
        calm = complete ? calm + 1 : 0;
        return calm <= ALERT_ROUNDS || calm % RESTING_ROUNDS == 0;
    }

    /** Returns to the full pace, and says whether a round is to be made at once, because the search has rested. */
    synchronized boolean alert() {
        boolean rested = calm > ALERT_ROUNDS;
        calm = 0;
        return rested;
    }
}

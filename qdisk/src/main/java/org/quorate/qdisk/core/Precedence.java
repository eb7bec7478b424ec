package org.quorate.qdisk.core;

/**
 * The facts about a node, besides score and votes, by which the disk's votes are given.
 *
 * @param services   the number of services that run on it; far below zero while it has no network
 * @param failedTurn the number of the last turn in which its partition had the votes and could not fence; 0 for none
 * @param watchdog   whether its cluster.conf has a watchdog
 */
public record Precedence(int services, int failedTurn, boolean watchdog) {
    /** The facts that change no decision. */
    static final Precedence NONE = new Precedence(0, 0, false);
    /** More than the services of a cluster. A lower count needs no new field, so release 0.4.0 ranks alike. */
    static final int WITHOUT_CARRIER = 1_000_000;
}

package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.quorum.Settings;

/**
 * The pace at which a member asks for missing reports. In a large view, everybody asking everybody would bury the
 * reports that are on their way, and healthy members would look silent.
 */
final class Reminders {
    /** Up to so many peers are all asked at every retry. */
    private static final int FEW = 8;

    /** The number of peers that were missing at the last retry, or when the round began. */
    private int missingBefore;
    /** Counts the questions that went to changing peers. */
    private int turn;

    /** The time between two retries: longer with more peers, but at most a quarter of the token timeout. */
    static Duration interval(Settings settings, int peers) {
        long most = Math.max(1, settings.silence().dividedBy(4).dividedBy(settings.exchangeRetry()));
        return settings.exchangeRetry().multipliedBy(Math.min(1 + peers / FEW, most));
    }

    void roundBegan(int missing) {
        missingBefore = missing;
    }

    /** Whether reports of a large view have arrived since the last retry: then this node may merely be behind. */
    boolean isCatchingUp(int missing, int peers) {
        boolean fewer = missing < missingBefore;
        missingBefore = missing;
        return fewer && peers > FEW;
    }

    /**
     * The peers to ask now. Half are always the same, so that they can tell when this node is deaf.
     *
     * @param missing sorted
     */
    List<Peer> choose(List<Peer> missing, Peer self) {
        if (missing.size() <= FEW) {
            return missing;
        }
        var afterSelf = new ArrayList<>(missing);
        Collections.rotate(afterSelf, (int) missing.stream().filter(peer -> peer.compareTo(self) > 0).count());
        var chosen = new ArrayList<>(afterSelf.subList(0, FEW / 2));
        while (chosen.size() < FEW) {
            chosen.add(afterSelf.get(FEW / 2 + Math.floorMod(turn++, missing.size() - FEW / 2)));
        }
        return chosen;
    }
}

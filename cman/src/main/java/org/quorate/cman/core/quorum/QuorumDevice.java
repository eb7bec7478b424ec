package org.quorate.cman.core.quorum;

import java.time.Duration;
import java.util.Optional;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.time.Moment;

/** The quorum device (quorum disk) as its daemon on this node reports it. */
public final class QuorumDevice {
    /** Empty exactly while no device is registered. */
    private String name = "";
    /** The registered votes; they count only while {@link #alive}. */
    private int votes;
    /** Whether the last poll reported it available and has not expired; false while unregistered. */
    private boolean alive;
    /** The moment of the last poll. */
    private Moment heard = Moment.START;
    /** The records on it; empty unless this node is its master and can store one there. */
    private Optional<VotingHistory> records = Optional.empty();

    public boolean registered() {
        return !name.isEmpty();
    }

    public String name() {
        return name;
    }

    public boolean alive() {
        return alive;
    }

    /** Votes that it gives now; -1 when there is none or it is lost. */
    public int votes() {
        return alive ? votes : -1;
    }

    public Optional<VotingHistory> records() {
        return records.filter(_ -> votes() > 0);
    }

    public void holds(Optional<VotingHistory> read) {
        records = read;
    }

    public void register(String newName, int newVotes) {
        name = newName;
        votes = newVotes;
    }

    public void unregister() {
        name = "";
        alive = false;
        records = Optional.empty();
    }

    /** Whether its state changed. */
    public boolean poll(boolean isAlive, Moment now) {
        boolean changed = alive != isAlive;
        alive = isAlive;
        heard = now;
        return changed;
    }

    /** Whether it is lost by now, having been silent for so long. */
    public boolean lost(Moment now, Duration limit) {
        return alive && !now.isBefore(heard.plus(limit));
    }

    public Moment heard() {
        return heard;
    }
}

package org.quorate.simulation.model;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cman.core.message.FailureRecord;
import org.quorate.cman.core.voting.Holder;
import org.quorate.cman.core.voting.Start;
import org.quorate.cman.core.voting.VotingHistory;
import org.quorate.cman.core.voting.VotingRecord;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;

/** A node of the model, or its witness, with its records in cmand's own classes. */
final class ModelNode {
    private final int place;
    /** The entries that it has fenced since its start. */
    private final List<Holder> news = new ArrayList<>();
    private long incarnation = 1;
    /** The records that it reports. */
    private VotingHistory history = VotingHistory.BLANK;
    /** The records that it has stored, without the formed mark of the one that it has installed since. */
    private VotingHistory file = VotingHistory.BLANK;
    private boolean installed;

    ModelNode(int place) {
        this.place = place;
    }

    /** Whether it is in a set of the model, which is a bit mask. */
    boolean isIn(int set) {
        return (set >> place & 1) != 0;
    }

    NodeId id() {
        return new NodeId(place + 1);
    }

    NodeName name() {
        return new NodeName(Character.toString('A' + place));
    }

    Start start() {
        return new Start(id(), name(), incarnation);
    }

    Holder entry(long since) {
        return new Holder(id(), name(), incarnation, since);
    }

    /** The model removes the entries of an incarnation as it ends, as if all had its goodbye. */
    FailureRecord goodbyes() {
        return FailureRecord.unknown(id(), name()).leave(incarnation - 1, false);
    }

    List<Holder> news() {
        return news;
    }

    VotingHistory history() {
        return history;
    }

    VotingHistory file() {
        return file;
    }

    boolean hasInstalled() {
        return installed;
    }

    void store(VotingHistory records) {
        history = records;
        file = records;
    }

    void install(VotingRecord record) {
        history = VotingHistory.of(record);
        installed = true;
    }

    void restart(boolean losesMark) {
        store(losesMark ? file : history);
        incarnation++;
        installed = false;
        news.clear();
    }
}

package org.quorate.qdisk.core;

/** The state of a node on the quorum disk. The ordinal is stored in its status block. */
public enum DiskState {
    /** qdiskd has never run, or was stopped cleanly. */
    STOPPED("None"),
    /** Started, and watching the others before it takes part. */
    INITIALIZING("Initializing"),
    /** Alive, but may not hold the votes, for example because its score is too low. */
    UNFIT("None"),
    /** May become master. */
    RUNNING("Running"),
    /** Holds the disk's votes for its partition. */
    MASTER("Master");

    private final String word;

    DiskState(String word) {
        this.word = word;
    }

    /** Its name in the status file and in {@code mkqdisk -d}. */
    public String word() {
        return word;
    }

    boolean isFit() {
        return this == RUNNING || this == MASTER;
    }
}

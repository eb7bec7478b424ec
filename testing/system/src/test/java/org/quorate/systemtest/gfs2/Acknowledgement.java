package org.quorate.systemtest.gfs2;

import java.time.Instant;

/**
 * A writer's word that a record is on the disk.
 *
 * @param file   {@code flock}, {@code fcntl} or {@code own}
 * @param writer its node's name, a dot, and a name for this run of it
 */
record Acknowledgement(Instant at, String file, String writer, long number) {
    /** Reads a line of {@code records} that has passed {@code machine stamp}. */
    static Acknowledgement parse(String line) {
        String[] words = line.split(" ", -1);
        return new Acknowledgement(Instant.ofEpochMilli(Long.parseLong(words[0])), words[1], words[2],
                Long.parseLong(words[3]));
    }

    /** The record's line in its file. */
    String line() {
        return writer + " " + number;
    }

    boolean isFrom(String node) {
        return writer.startsWith(node + ".");
    }
}

package org.quorate.postgres.data;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * A copy's notes on the records with which its timelines begin. Two promotions at one position make two timelines of
 * the same name, and the times in these records tell them apart when the WAL is gone. Clones and rewinds bring the file
 * along. Format 1 has a line for each timeline: that number, the timeline, its start, and the record's checksum.
 */
record Promotions(List<String> lines) {
    static final String FILE = "quorate.timelines";

    static Promotions parse(String text) {
        return new Promotions(text.lines().toList());
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    /** The line of one of the copy's timelines, from the notes or else from its WAL. The first timeline has none. */
    Optional<String> of(int timeline, WalStream wal) throws IOException {
        long start = wal.timelines.startOf(timeline);
        String key = "1 " + timeline + " " + start + " ";
        var noted = lines.stream().filter(line -> line.startsWith(key)).findFirst();
        return noted.isPresent() || start == 0 ? noted
                : new WalReader(wal).promotion(start).map(entry -> key + Integer.toUnsignedString(entry.checksum()));
    }

    /** With the lines that the WAL still has. */
    Promotions completedFrom(WalStream wal) throws IOException {
        var all = new LinkedHashSet<>(lines);
        for (int timeline : wal.timelines.newestFirst().reversed()) {
            of(timeline, wal).ifPresent(all::add);
        }
        return new Promotions(List.copyOf(all));
    }
}

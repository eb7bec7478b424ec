package org.quorate.systemtest.gfs2;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * The lines of a file that the program {@code records} writes, as one node reads them.
 *
 * @param file {@code flock}, {@code fcntl}, or {@code own} for all own files
 */
record Records(String file, List<String> lines) {
    static final List<String> FILES = List.of("flock", "fcntl", "own");

    /** The broken rules, given what had been acknowledged before the lines were read. */
    List<String> violations(List<Acknowledgement> acknowledged) {
        var found = new ArrayList<String>();
        var present = new HashSet<>(lines);
        var lost = acknowledged.stream().filter(one -> one.file().equals(file)).map(Acknowledgement::line)
                .filter(line -> !present.contains(line)).toList();
        if (!lost.isEmpty()) {
            found.add(file + " has lost the records " + lost);
        }
        // A holder that is killed leaves a beginning without a record.
        String previous = "";
        for (String line : lines) {
            if (!line.matches("node\\d\\.\\w+ (begins|\\d+)")) {
                found.add(file + " has the damaged line \"" + line + "\"");
            } else if (!file.equals("own") && !line.endsWith(" begins")
                    && !previous.equals(line.replaceFirst("\\d+$", "begins"))) {
                found.add(file + " had two holders: \"" + line + "\" follows \"" + previous + "\"");
            }
            previous = line;
        }
        return found;
    }
}

package org.quorate.tools.admin.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.system.FileNames;

/** The files that {@code collect.sh} gathered on one node, by their path in the report. They still hold credentials. */
record NodeReport(SortedMap<String, byte[]> files) {
    private static final Pattern FILE = Pattern.compile(
            "file (config|history|log|settings|state) ([A-Za-z0-9+/]++={0,2}) ([A-Za-z0-9+/]*+={0,2})");
    /** What could leave the directory or upset a terminal, and what this locale may not have. */
    private static final Pattern UNUSUAL = Pattern.compile("[^\\w.:%~-]");
    private static final int LONGEST_NAME_BYTES = 255;

    /** Skips lines of other origin, such as those of a login script. */
    static NodeReport parse(String output) {
        var files = new TreeMap<String, byte[]>();
        output.lines().map(FILE::matcher).filter(Matcher::matches)
                .forEach(line -> files.put(line.group(1) + "/" + name(line.group(2)),
                        Base64.getDecoder().decode(line.group(3))));
        return new NodeReport(files);
    }

    private static String name(String encoded) {
        String name = UNUSUAL.matcher(new String(Base64.getDecoder().decode(encoded), UTF_8))
                .replaceAll(letter -> FileNames.of(letter.group()));
        return FileNames.within(LONGEST_NAME_BYTES, name.replaceFirst("^\\.", "%2E"));
    }

    static boolean isConfiguration(String path) {
        return path.startsWith("config/") || path.startsWith("history/");
    }
}

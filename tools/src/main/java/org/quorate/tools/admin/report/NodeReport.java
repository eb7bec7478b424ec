package org.quorate.tools.admin.report;

import java.util.Base64;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The files that {@code collect.sh} gathered on one node, by their path in the report. They still hold credentials. */
record NodeReport(SortedMap<String, byte[]> files) {
    private static final Pattern FILE =
            Pattern.compile("file ((?:config|history|log|settings|state)/\\w[\\w.:-]*) ([A-Za-z0-9+/]*+={0,2})");

    /** Skips lines of other origin, such as those of a login script. */
    static NodeReport parse(String output) {
        var files = new TreeMap<String, byte[]>();
        output.lines().map(FILE::matcher).filter(Matcher::matches)
                .forEach(line -> files.put(line.group(1), Base64.getDecoder().decode(line.group(2))));
        return new NodeReport(files);
    }

    static boolean isConfiguration(String path) {
        return path.startsWith("config/") || path.startsWith("history/");
    }
}

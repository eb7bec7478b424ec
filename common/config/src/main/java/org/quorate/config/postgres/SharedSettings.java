package org.quorate.config.postgres;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The attributes {@code settings} and {@code hba} of {@code <postgres>}. Each has lines of one of PostgreSQL's files,
 * with semicolons between them.
 */
public record SharedSettings(List<String> settings, List<String> rules) {
    /** Neither attribute is set. */
    public static final SharedSettings NONE = new SharedSettings(List.of(), List.of());

    private static final Pattern NAME = Pattern.compile("[^\\s=]*");
    private static final Pattern BARE = Pattern.compile("-?[0-9]+[A-Za-z]*|[0-9]+\\.[0-9]+|[A-Za-z_]\\w*");

    public SharedSettings {
        settings = List.copyOf(settings);
        rules = List.copyOf(rules);
    }

    /** Reads the two attributes. */
    public static SharedSettings parse(String settings, String hba) {
        return new SharedSettings(split(settings, '\''), split(hba, '"'));
    }

    /** A semicolon between quotes belongs to its line. Only postgresql.conf has escapes with a backslash. */
    private static List<String> split(String text, char quote) {
        var lines = new ArrayList<String>();
        boolean quoted = false;
        boolean escaped = false;
        int start = 0;
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next == ';' && !quoted) {
                lines.add(text.substring(start, at));
                start = at + 1;
            }
            quoted ^= next == quote && !escaped;
            escaped = quoted && quote == '\'' && next == '\\' && !escaped;
        }
        lines.add(text.substring(start));
        return lines.stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
    }

    /** The value of an attribute with these lines. */
    public static String attribute(List<String> lines) {
        return String.join("; ", lines);
    }

    /** The name of the setting in a line, in lower case. */
    public static String nameOf(String line) {
        return NAME.matcher(line).results().findFirst().orElseThrow().group().toLowerCase(Locale.ROOT);
    }

    /** A value as postgresql.conf has it. */
    public static String quoted(String value) {
        return "'" + value.replaceAll("['\\\\]", "$0$0").replace("\n", "\\n") + "'";
    }

    /** The same with this setting. An empty value removes it, and a value that has its quotes keeps them. */
    public SharedSettings with(String name, String value) {
        boolean literal = BARE.matcher(value).matches() || value.matches("'[^'\\\\\n]*+'");
        var lines = new LinkedHashMap<String, String>();
        settings.forEach(line -> lines.put(nameOf(line), line));
        lines.compute(nameOf(name), (key, _) -> value.isEmpty() ? null : key + "=" + (literal ? value : quoted(value)));
        return new SharedSettings(List.copyOf(lines.values()), rules);
    }
}

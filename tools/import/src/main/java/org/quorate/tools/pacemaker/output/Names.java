package org.quorate.tools.pacemaker.output;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Hands out names that cluster.conf accepts: short, without blanks or punctuation, and unique whatever their case. */
public final class Names {
    private final int longest;
    /** The names in use, in lower case, each with the last number that was appended to it. */
    private final Map<String, Integer> taken = new HashMap<>();

    /** Names of at most so many bytes. */
    public Names(int longest) {
        this.longest = longest;
    }

    /** The wanted name, or one like it. */
    public String claim(String wanted) {
        String plain = wanted.isEmpty() ? "unnamed" : cut(wanted.replaceAll("[^A-Za-z0-9_.-]", "_"), longest);
        String key = plain.toLowerCase(Locale.ROOT);
        String name = plain;
        while (taken.putIfAbsent(name.toLowerCase(Locale.ROOT), 1) != null) {
            String suffix = "-" + taken.merge(key, 1, Integer::sum);
            name = cut(plain, longest - suffix.length()) + suffix;
        }
        return name;
    }

    /** The id of an element as a name; a change is noted. */
    public String claim(Origin origin, Notes notes) {
        String name = claim(origin.id());
        if (!name.equals(origin.id())) {
            notes.approximated(origin, "renamed to " + name + ", because its name is taken, too long or has special"
                    + " characters");
        }
        return name;
    }

    private static String cut(String name, int length) {
        return name.substring(0, Math.min(name.length(), length));
    }
}

package org.quorate.config.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a copy's inventory that the WAL does not carry to other nodes. Each instance publishes its own, which
 * outlasts a stop. Any local user can read these names.
 *
 * @param sole     the primary's slots that no replica copies
 * @param copied   the primary's other slots, less the cluster's own; on a replica, those of them that it has
 * @param unlogged the primary's unlogged sequences and tables with rows, each with its database and schema
 */
public record Holdings(List<String> sole, List<String> copied, List<String> unlogged) {
    /** Nothing would be lost. */
    public static final Holdings NONE = new Holdings(List.of(), List.of(), List.of());

    /** An attribute has at most 1024 characters, with its name. */
    private static final int LONGEST = 900;
    /** Each list leaves this much to each later one. */
    private static final int SHORTEST_LIST = 150;
    private static final int ROOM_FOR_COUNT = 24;
    private static final String QUESTION = " asked";
    private static final Pattern FORM = Pattern.compile("1 sole=(\\S*) copied=(\\S*) unlogged=(\\S*)( .*)?");

    public Holdings {
        sole = List.copyOf(sole);
        copied = List.copyOf(copied);
        unlogged = List.copyOf(unlogged);
    }

    /** The attribute of a node that has them for this resource. */
    public static String attribute(String resource) {
        return "postgres-" + resource + "-holdings";
    }

    /** Empty for a missing or damaged text. */
    public static Optional<Holdings> parse(String text) {
        var parts = FORM.matcher(text);
        try {
            return !parts.matches() ? Optional.empty()
                    : Optional.of(new Holdings(names(parts.group(1)), names(parts.group(2)), names(parts.group(3))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static List<String> names(String list) {
        return Stream.of(list.split(",")).filter(word -> !word.isEmpty())
                .map(word -> URLDecoder.decode(word, UTF_8).replaceAll("\\p{Cc}", "?")).toList();
    }

    /** As the attribute has it. A list of losses that does not fit ends with the number of those left out. */
    public String text() {
        String first = list(sole, LONGEST - 2 * SHORTEST_LIST, true);
        String second = list(copied, LONGEST - SHORTEST_LIST - first.length(), false);
        return "1 sole=" + first + " copied=" + second + " unlogged="
                + list(unlogged, LONGEST - first.length() - second.length(), true);
    }

    private static String list(List<String> names, int room, boolean counts) {
        var words = new ArrayList<>(names.stream().limit(room).map(Holdings::encoded).toList());
        int length = String.join(",", words).length();
        if (length > room) {
            while (length > room - ROOM_FOR_COUNT) {
                length -= words.removeLast().length() + 1;
            }
            if (counts) {
                words.add(encoded("(" + (names.size() - words.size()) + " more)"));
            }
        }
        return String.join(",", words);
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, UTF_8).replace("*", "%2A");
    }

    /** The slots that the replicas are to copy, and that this one lacks. */
    public List<String> missingIn(Holdings replica) {
        return copied.stream().filter(slot -> !replica.copied.contains(slot)).toList();
    }

    /** An attribute's text with a mark that the instance's next check removes. That shows the text to be fresh. */
    public static String questioned(String text) {
        return isQuestioned(text) ? text : text + QUESTION;
    }

    /** Whether a text has that mark. */
    public static boolean isQuestioned(String text) {
        return text.endsWith(QUESTION);
    }
}

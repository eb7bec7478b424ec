package org.quorate.wording;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Text for people in which the commands are known, so that a screen can keep each one on a line. */
public record Prose(List<Part> parts) {
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
    private static final Pattern SAFE_WORD = Pattern.compile("[\\p{L}\\p{N}_@%+=:,./-]+");

    /** Words, or a command to type. */
    public record Part(String text, boolean command) {}

    public Prose {
        parts = List.copyOf(parts);
    }

    /** Text in which no command is known, such as the words of an agent. */
    public static Prose plain(String text) {
        return new Prose(List.of(new Part(text, false)));
    }

    /**
     * Fills a pattern that has its commands in backticks, and {@code {0}} in the place of the first name. In a command,
     * a name is written as the shell and {@code quorate} need it.
     */
    public static Prose of(String pattern, List<String> names) {
        var parts = new ArrayList<Part>();
        for (String piece : pattern.split("`", -1)) {
            boolean command = parts.size() % 2 == 1;
            parts.add(new Part(filled(piece, names, command ? Prose::typeable : name -> name), command));
        }
        return new Prose(parts);
    }

    /** As {@link #of(String, List)}. */
    public static Prose of(String pattern, String... names) {
        return of(pattern, List.of(names));
    }

    /** The pattern with the names as they are, and without the marks of its commands. */
    public static String filled(String pattern, List<String> names) {
        return filled(pattern.replace("`", ""), names, name -> name);
    }

    private static String filled(String pattern, List<String> names, UnaryOperator<String> form) {
        return PLACE.matcher(pattern)
                .replaceAll(place -> Matcher.quoteReplacement(form.apply(names.get(Integer.parseInt(place.group(1))))));
    }

    /** A name as an argument of {@code quorate}. Only a service's can begin like an option. */
    public static String argument(String name) {
        return name.startsWith("-") ? "service:" + name : name;
    }

    private static String typeable(String name) {
        return SAFE_WORD.matcher(name).matches() ? argument(name) : "'" + argument(name).replace("'", "'\\''") + "'";
    }

    /** This text, a blank, and the next. */
    public Prose then(Prose next) {
        return new Prose(Stream.of(parts, plain(" ").parts, next.parts).flatMap(List::stream).toList());
    }

    /** All of it on one line. */
    public String text() {
        return parts.stream().map(Part::text).collect(Collectors.joining());
    }
}

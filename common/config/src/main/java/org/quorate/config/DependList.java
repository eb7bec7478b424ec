package org.quorate.config;

import java.util.List;
import java.util.regex.Pattern;

/** The attribute {@code depend} of a service or VM, such as {@code service:db vm:queue}. */
public final class DependList {
    /** A name may contain blanks, so only the next type ends it. */
    private static final Pattern BETWEEN = Pattern.compile("(?<=\\S)\\s++(?=(?:service|vm):)");

    private DependList() {}

    /** The names in it, each once. */
    public static List<String> of(String value) {
        return value.isEmpty() ? List.of() : BETWEEN.splitAsStream(value).distinct().toList();
    }
}

package org.quorate.conga.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The descriptions of an API's fields. They are in a file, because some of its records belong to other modules.
 *
 * <p>A schema's name stands at the margin, and below it {@code field: text} or {@code field [values]: text}. Deeper
 * lines continue the one before.
 */
public final class FieldTexts {
    private static final Pattern FIELD = Pattern.compile(" {2}(\\w+)(?: \\[(.+?)])?: (.+)");

    private final Map<String, Map<String, Object>> keywords = new HashMap<>();

    /** Reads a resource beside a class. */
    public FieldTexts(Class<?> owner, String resource) throws IOException {
        try (var in = owner.getResourceAsStream(resource)) {
            String schema = "";
            for (String line : new String(in.readAllBytes(), UTF_8).replaceAll("\n {3,}", " ").lines().toList()) {
                var field = FIELD.matcher(line);
                if (!field.matches()) {
                    schema = line;
                } else {
                    keywords.put(schema + "." + field.group(1), field.group(2) == null
                            ? Map.of("description", field.group(3))
                            : Map.of("description", field.group(3), "enum", List.of(field.group(2).split(" "))));
                }
            }
        }
    }

    /** The keywords of JSON Schema that describe a field; none if the file lacks it. */
    Map<String, Object> of(String schema, String field) {
        return keywords.getOrDefault(schema + "." + field, Map.of());
    }
}

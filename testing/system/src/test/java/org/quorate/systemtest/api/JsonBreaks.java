package org.quorate.systemtest.api;

import java.util.Comparator;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The fields of a command's earlier output that a later one lacks, or has with another type. */
public final class JsonBreaks {
    private static final ObjectMapper JSON = new ObjectMapper();

    private JsonBreaks() {}

    /** One line for each. A null and an empty list depend on the cluster's state, and fit any content. */
    public static List<String> between(String before, String after) throws JacksonException {
        return between("$", JSON.readTree(before), JSON.readTree(after));
    }

    private static List<String> between(String path, JsonNode before, JsonNode after) {
        if (!after.isMissingNode() && (before.isNull() || after.isNull())) {
            return List.of();
        }
        if (before.getNodeType() != after.getNodeType()) {
            return List.of(path + " was " + before.getNodeType() + " and is " + after.getNodeType());
        }
        if (before.isArray()) {
            // Elements may have optional fields, so each is compared with the one that fits it best.
            return before.valueStream().flatMap(old -> after.valueStream().map(now -> between(path + "[]", old, now))
                    .min(Comparator.comparingInt(List::size)).orElse(List.of()).stream()).distinct().toList();
        }
        return before.propertyStream().flatMap(field ->
                between(path + "." + field.getKey(), field.getValue(), after.path(field.getKey())).stream()).toList();
    }
}

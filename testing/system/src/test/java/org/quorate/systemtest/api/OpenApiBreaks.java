package org.quorate.systemtest.api;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The changes between two OpenAPI 3.1 documents that break a script or a generated client. The library openapi-diff
 * does not serve: in our document it misses renamed schemas, renamed properties and changed types.
 */
final class OpenApiBreaks {
    /** The keywords of a schema that bind nobody. */
    private static final Set<String> REMARKS = Set.of("description", "title", "deprecated", "example", "examples");
    /** The keywords that have a rule of their own. Any other must keep its value. */
    private static final Set<String> RULED = Set.of("properties", "required", "enum", "items", "additionalProperties");

    private final JsonNode before;
    private final JsonNode after;
    private final SortedSet<String> lines = new TreeSet<>();
    /** The pairs of named schemas that are done, for each use. A schema may contain itself. */
    private final Set<List<Object>> compared = new HashSet<>();

    /** Who writes a value. What is required of it matters in opposite ways. */
    private enum Use { INPUT, OUTPUT, NAME_ONLY }

    private OpenApiBreaks(JsonNode before, JsonNode after) {
        this.before = before;
        this.after = after;
    }

    /** One line for each break, which begins with its route or schema. */
    static List<String> between(JsonNode before, JsonNode after) {
        var breaks = new OpenApiBreaks(before, after);
        breaks.each("route", before.path("paths"), after.path("paths"), (route, old, now) ->
                breaks.each(route, old, now, breaks::operation));
        // A generated client has a type for each name, whether or not a route uses it.
        breaks.each("schema", before.at("/components/schemas"), after.at("/components/schemas"),
                (place, old, now) -> breaks.schema(place, old, now, Use.NAME_ONLY));
        breaks.each("security scheme", before.at("/components/securitySchemes"),
                after.at("/components/securitySchemes"), breaks::keywords);
        return List.copyOf(breaks.lines);
    }

    private interface Comparison {
        void compare(String place, JsonNode old, JsonNode now);
    }

    /** Every member of an object must still be there. */
    private void each(String place, JsonNode old, JsonNode now, Comparison comparison) {
        old.forEachEntry((name, member) -> kept(place + " " + name, member, now.path(name), comparison));
    }

    private void kept(String place, JsonNode old, JsonNode now, Comparison comparison) {
        if (now.isMissingNode()) {
            lines.add(place + ": removed or renamed");
        } else {
            comparison.compare(place, old, now);
        }
    }

    private void operation(String place, JsonNode old, JsonNode now) {
        if (old.has("operationId")) {
            same(place, "operationId", old, now);
        }
        var oldInputs = inputs(old);
        var inputs = inputs(now);
        each(place, oldInputs, inputs, (input, was, is) -> carrier(input, was, is, Use.INPUT));
        inputs.forEachEntry((name, input) -> {
            if (input.path("required").asBoolean() && !oldInputs.path(name).path("required").asBoolean()) {
                lines.add(place + " " + name + ": now required");
            }
        });
        each(place + " response", old.path("responses"), now.path("responses"),
                (response, was, is) -> carrier(response, was, is, Use.OUTPUT));
        var ways = values(now.path("security"));
        if (!ways.isEmpty() && (old.path("security").isEmpty() || !ways.containsAll(values(old.path("security"))))) {
            lines.add(place + ": needs other credentials, " + ways);
        }
    }

    /** The parameters and the body, each under a name that says which it is. */
    private static JsonNode inputs(JsonNode operation) {
        var inputs = JsonNodeFactory.instance.objectNode();
        operation.path("parameters").forEach(one ->
                inputs.set(one.path("in").asString() + " parameter " + one.path("name").asString(), one));
        operation.optional("requestBody").ifPresent(body -> inputs.set("body", body));
        return inputs;
    }

    /** A parameter, body or response: it has a schema, or one for each media type. */
    private void carrier(String place, JsonNode old, JsonNode now, Use use) {
        schema(place, old.path("schema"), now.path("schema"), use);
        each(place, old.path("content"), now.path("content"), (type, was, is) -> carrier(type, was, is, use));
        each(place + " header", old.path("headers"), now.path("headers"),
                (header, was, is) -> carrier(header, was, is, use));
    }

    private void schema(String place, JsonNode old, JsonNode now, Use use) {
        if (old.has("$ref") || now.has("$ref")) {
            named(place, old, now, use);
        } else if (!old.isMissingNode()) {
            keywords(place, old, now);
            each(place, old.path("properties"), now.path("properties"), (one, was, is) -> schema(one, was, is, use));
            constraints(place, old, now, use);
            for (String part : List.of("items", "additionalProperties")) {
                if (old.path(part).isObject()) {
                    kept(place + " " + part, old.get(part), now.path(part), (at, was, is) -> schema(at, was, is, use));
                } else {
                    same(place, part, old, now);
                }
            }
        }
    }

    /** A reference may lead to another name, if the schema there is compatible. */
    private void named(String place, JsonNode old, JsonNode now, Use use) {
        String from = old.path("$ref").asString();
        String to = now.path("$ref").asString();
        if (from.isEmpty() || to.isEmpty() || compared.add(List.of(from, to, use))) {
            kept(from.equals(to) ? "schema " + from.replaceAll(".*/", "") : place,
                    from.isEmpty() ? old : before.at(from.substring(1)), to.isEmpty() ? now : after.at(to.substring(1)),
                    (at, was, is) -> schema(at, was, is, use));
        }
    }

    private void keywords(String place, JsonNode old, JsonNode now) {
        Stream.concat(old.propertyStream(), now.propertyStream()).map(Map.Entry::getKey)
                .filter(keyword -> !REMARKS.contains(keyword) && !RULED.contains(keyword))
                .forEach(keyword -> same(place, keyword, old, now));
    }

    private void same(String place, String keyword, JsonNode old, JsonNode now) {
        if (!old.path(keyword).equals(now.path(keyword))) {
            lines.add("%s: %s was %s and is %s".formatted(place, keyword, old.get(keyword), now.get(keyword)));
        }
    }

    private void constraints(String place, JsonNode old, JsonNode now, Use use) {
        lacking(place, old.path("enum"), now.path("enum"), "no longer has the value");
        if (use == Use.INPUT) {
            lacking(place, now.path("required"), old.path("required"), "now requires the input");
            if (now.has("enum") && !old.has("enum")) {
                lines.add(place + ": now takes only " + now.get("enum"));
            }
        } else if (use == Use.OUTPUT) {
            lacking(place, old.path("required"), now.path("required"), "may now omit the output");
        }
    }

    private void lacking(String place, JsonNode wanted, JsonNode present, String problem) {
        wanted.valueStream().filter(value -> !values(present).contains(value))
                .forEach(value -> lines.add(place + ": " + problem + " " + value));
    }

    private static List<JsonNode> values(JsonNode array) {
        return array.valueStream().toList();
    }
}

package org.quorate.conga.http;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.system.Version;

/** Derives an OpenAPI 3.1 document from a router and the records that its routes take and return. */
public final class OpenApi {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

    private final Map<String, Map<String, Object>> schemas = new TreeMap<>();
    private final FieldTexts texts;

    private OpenApi(FieldTexts texts) {
        this.texts = texts;
    }

    /**
     * The document, as maps and lists.
     *
     * @param open    the access rule of routes that need no credentials
     * @param schemes the security schemes, any of which opens the other routes
     */
    public static <A> Map<String, Object> of(String title, Router<A> router, A open, Map<String, Object> schemes,
            FieldTexts texts) {
        var api = new OpenApi(texts);
        var paths = new TreeMap<String, Map<String, Object>>();
        var security = schemes.keySet().stream().sorted().map(name -> Map.of(name, List.of())).toList();
        for (var route : router.routes()) {
            var operation = api.operation(route);
            operation.put("security", route.access().equals(open) ? List.of() : security);
            paths.computeIfAbsent(route.path(), _ -> new TreeMap<>())
                    .put(route.method().toLowerCase(Locale.ROOT), operation);
        }
        return Map.of("openapi", "3.1.0", "info", Map.of("title", title, "version", Version.NUMBER), "paths", paths,
                "components", Map.of("schemas", api.schemas, "securitySchemes", schemes));
    }

    private Map<String, Object> operation(Router.Route<?> route) {
        var about = route.description();
        var operation = new LinkedHashMap<String, Object>();
        operation.put("summary", about.summary);
        operation.put("x-permission", route.access());
        operation.put("parameters", Stream.concat(
                VARIABLE.matcher(route.path()).results().map(found -> parameter(found.group(1), "path")),
                about.query.stream().map(name -> parameter(name, "query"))).toList());
        // A write needs the media type even if it has nothing to say.
        if (!route.method().equals("GET")) {
            var body = body("Missing fields count as empty", List.of("application/json"),
                    about.request.orElse(Object.class));
            body.put("required", true);
            operation.put("requestBody", body);
        }
        operation.put("responses", Map.of("200", body("Success", about.mediaTypes, about.response),
                "default", body("Refused or failed", List.of("application/problem+json"), WebServer.Problem.class)));
        return operation;
    }

    private Object parameter(String name, String place) {
        var parameter = new TreeMap<>(texts.of("parameters", name));
        parameter.putAll(
                Map.of("name", name, "in", place, "required", place.equals("path"), "schema", schema(String.class)));
        return parameter;
    }

    private Map<String, Object> body(String description, List<String> mediaTypes, Type type) {
        return new TreeMap<>(Map.of("description", description, "content",
                mediaTypes.stream().collect(Collectors.toMap(name -> name, _ -> Map.of("schema", schema(type))))));
    }

    private Map<String, ?> schema(Type type) {
        return switch (type) {
            case ParameterizedType map when map.getRawType() == Map.class ->
                Map.of("type", "object", "additionalProperties", schema(map.getActualTypeArguments()[1]));
            case ParameterizedType list -> Map.of("type", "array", "items", schema(list.getActualTypeArguments()[0]));
            case Class<?> array when array.isArray() -> Map.of("type", "array", "items", schema(array.componentType()));
            case Class<?> choice when choice.isEnum() -> Map.of("type", "string", "enum", choice.getEnumConstants());
            case Class<?> fields when fields.isRecord() -> Map.of("$ref", "#/components/schemas/" + define(fields));
            default -> switch (type.getTypeName()) {
                case "java.lang.String" -> Map.of("type", "string");
                case "boolean" -> Map.of("type", "boolean");
                case "int", "java.lang.Integer", "long" -> Map.of("type", "integer", "format", "int64");
                case "java.lang.Object" -> Map.of("type", "object");
                default -> throw new IllegalArgumentException("no schema for " + type);
            };
        };
    }

    private String define(Class<?> type) {
        String name = type.getName().replaceAll(".*\\.|(Api)?\\$", "");
        var properties = new LinkedHashMap<String, Object>();
        // Registered before its fields, because a record may contain itself.
        if (schemas.putIfAbsent(name, Map.of("type", "object", "properties", properties)) == null) {
            for (var field : type.getRecordComponents()) {
                var property = new TreeMap<String, Object>(schema(field.getGenericType()));
                property.putAll(texts.of(name, field.getName()));
                properties.put(field.getName(), property);
            }
        }
        return name;
    }
}

package org.quorate.tools.cli;

import java.io.StringWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** JSON of maps, lists, texts, numbers and truths; an object's fields keep their order. */
public final class JsonText {
    private JsonText() {}

    /** An object of names and values in turn; a value may be {@code null}. */
    public static Map<String, Object> object(Object... namesAndValues) {
        var object = new LinkedHashMap<String, Object>();
        for (int at = 0; at < namesAndValues.length; at += 2) {
            object.put((String) namesAndValues[at], namesAndValues[at + 1]);
        }
        return Collections.unmodifiableMap(object);
    }

    /** The text of a value, on lines of their own, with a newline at the end. */
    public static String of(Object value) {
        var text = new StringWriter();
        var layout = new ObjectWriteContext.Base() {
            @Override
            public PrettyPrinter getPrettyPrinter() {
                var lines = new DefaultIndenter("  ", "\n");
                return new DefaultPrettyPrinter().withObjectIndenter(lines).withArrayIndenter(lines);
            }
        };
        try (var out = new JsonFactory().createGenerator(layout, text)) {
            write(value, out);
        }
        return text + "\n";
    }

    /** Writes such a value into a document that is being written. */
    public static void write(Object value, JsonGenerator out) {
        // Not a pattern switch, which generates a class in each run.
        if (value == null) {
            out.writeNull();
        } else if (value instanceof String text) {
            out.writeString(text);
        } else if (value instanceof Integer || value instanceof Long) {
            out.writeNumber(((Number) value).longValue());
        } else if (value instanceof Boolean is) {
            out.writeBoolean(is);
        } else if (value instanceof List<?> list) {
            out.writeStartArray();
            for (Object element : list) {
                write(element, out);
            }
            out.writeEndArray();
        } else if (value instanceof Map<?, ?> object) {
            out.writeStartObject();
            for (var field : object.entrySet()) {
                out.writeName((String) field.getKey());
                write(field.getValue(), out);
            }
            out.writeEndObject();
        } else {
            throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass());
        }
    }
}

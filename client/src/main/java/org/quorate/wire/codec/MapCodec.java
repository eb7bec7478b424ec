package org.quorate.wire.codec;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;

/** Maps with texts or numbers for keys. What was read is in the order of its keys. */
final class MapCodec extends Codec<Map<?, ?>> {
    private final Function<String, Comparable<?>> keys;
    private final Codec<?> values;

    MapCodec(Class<?> key, Codec<?> values) {
        super(null);
        this.values = values;
        if (key == String.class) {
            keys = text -> text;
        } else if (key == Integer.class) {
            keys = Integer::valueOf;
        } else {
            throw new IllegalArgumentException("messages cannot have keys that are " + key.getTypeName());
        }
    }

    @Override
    void write(Map<?, ?> value, JsonGenerator out) {
        out.writeStartObject(value);
        for (Map.Entry<?, ?> entry : value.entrySet()) {
            if (entry.getKey() instanceof Integer number) {
                out.writePropertyId(number);
            } else {
                out.writeName((String) entry.getKey());
            }
            values.put(entry.getValue(), out);
        }
        out.writeEndObject();
    }

    @Override
    Map<?, ?> read(CborReader in) throws IOException {
        var map = new TreeMap<Comparable<?>, Object>();
        for (var entries = in.beginMap(); entries.next();) {
            map.put(keys.apply(in.readKey()), values.take(in));
        }
        return map;
    }
}

package org.quorate.wire.codec;

import java.io.IOException;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/** Constants travel by their names. */
final class EnumCodec extends Codec<Enum<?>> {
    private final Class<?> type;
    private final TreeMap<String, Enum<?>> constants = new TreeMap<>();

    EnumCodec(Class<?> type) {
        super(null);
        this.type = type;
        for (Object constant : type.getEnumConstants()) {
            constants.put(((Enum<?>) constant).name(), (Enum<?>) constant);
        }
    }

    @Override
    void write(Enum<?> value, JsonGenerator out) {
        out.writeString(value.name());
    }

    @Override
    Enum<?> read(CborReader in) throws IOException {
        var constant = constants.get(in.readText());
        if (constant == null) {
            throw new InvalidValueException("found a text but expected a " + type.getSimpleName());
        }
        return constant;
    }
}

package org.quorate.wire.codec;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.core.JsonGenerator;

/** Writes and reads values with one cached codec per type. Thread-safe. */
public final class Codecs {
    private final Map<Type, Codec<?>> cache = new ConcurrentHashMap<>();
    private final Class<?> bare;
    private final Class<?> positional;

    /**
     * Records are written as maps, unless they implement one of these marker interfaces.
     *
     * @param bare marks records that are written as their only component
     * @param positional marks records that are written as a list
     */
    public Codecs(Class<?> bare, Class<?> positional) {
        this.bare = bare;
        this.positional = positional;
    }

    /** Writes a value, which must not be null. */
    public void write(Object value, JsonGenerator out) {
        of(value.getClass()).put(value, out);
    }

    /** Reads the value at the start of these bytes. */
    public <T> T read(byte[] bytes, Class<T> type) throws IOException {
        return type.cast(of(type).read(new CborReader(bytes)));
    }

    /** Reads one number of the map at the start of these bytes. */
    public static OptionalLong numberIn(byte[] bytes, String key) throws IOException {
        var in = new CborReader(bytes);
        for (var entries = in.beginMap(); entries.next(); in.skip()) {
            if (in.readKey().equals(key)) {
                return OptionalLong.of(in.readLong());
            }
        }
        return OptionalLong.empty();
    }

    boolean isBare(Class<?> type) {
        return bare.isAssignableFrom(type);
    }

    boolean isPositional(Class<?> type) {
        return positional.isAssignableFrom(type);
    }

    /** The codec of a type that records are made of. */
    Codec<?> of(Type type) {
        var known = cache.get(type);
        if (known == null) {
            known = make(type);
            cache.put(type, known);
        }
        return known;
    }

    private Codec<?> make(Type type) {
        if (type instanceof ParameterizedType parameterized) {
            var arguments = parameterized.getActualTypeArguments();
            if (parameterized.getRawType() == List.class) {
                return new ListCodec(of(arguments[0]));
            }
            if (parameterized.getRawType() == Map.class || parameterized.getRawType() == SortedMap.class) {
                return new MapCodec((Class<?>) arguments[0], of(arguments[1]));
            }
        }
        if (type instanceof Class<?> plain) {
            if (plain.isRecord()) {
                return RecordCodec.of(plain, this);
            }
            if (plain.isEnum()) {
                return new EnumCodec(plain);
            }
            var scalar = Scalars.of(plain);
            if (scalar != null) {
                return scalar;
            }
        }
        throw new IllegalArgumentException("messages cannot hold a " + type.getTypeName());
    }
}

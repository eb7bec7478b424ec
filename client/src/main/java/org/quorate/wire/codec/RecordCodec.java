package org.quorate.wire.codec;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;

/** Records: by the names of their components, or bare or positional if they are marked so. */
abstract class RecordCodec extends Codec<Object> {
    private final String type;
    private final Constructor<?> constructor;
    final Component[] components;

    /** One component of a record. */
    static final class Component {
        final String name;
        private final Method accessor;
        private final Codec<?> codec;

        private Component(RecordComponent component, Codecs codecs) {
            name = component.getName();
            accessor = component.getAccessor();
            // The record may be private to its package.
            accessor.setAccessible(true);
            codec = codecs.of(component.getGenericType());
        }

        void put(Object whole, JsonGenerator out) {
            try {
                codec.put(accessor.invoke(whole), out);
            } catch (IllegalAccessException | InvocationTargetException broken) {
                throw new IllegalStateException(broken);
            }
        }
    }

    private RecordCodec(Class<?> type, Codecs codecs) {
        super(null);
        this.type = type.getSimpleName();
        var described = type.getRecordComponents();
        components = new Component[described.length];
        var types = new Class<?>[described.length];
        for (int i = 0; i < described.length; i++) {
            components[i] = new Component(described[i], codecs);
            types[i] = described[i].getType();
        }
        try {
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    static RecordCodec of(Class<?> type, Codecs codecs) {
        if (codecs.isBare(type)) {
            return new Alone(type, codecs);
        }
        return codecs.isPositional(type) ? new Listed(type, codecs) : new Named(type, codecs);
    }

    /** What the components are of which nothing is said. */
    final Object[] nothing() {
        var values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = components[i].codec.missing();
        }
        return values;
    }

    final Object make(Object[] values) throws InvalidValueException {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException refused) {
            // A record's constructor refuses nonsense with an exception of its own: that is the sender's fault.
            var why = refused.getCause();
            throw new InvalidValueException("no " + type + ": " + why.getMessage(), why);
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException(broken);
        }
    }

    private static final class Named extends RecordCodec {
        private final Map<String, Integer> places = new HashMap<>();

        Named(Class<?> type, Codecs codecs) {
            super(type, codecs);
            for (int i = 0; i < components.length; i++) {
                places.put(components[i].name, i);
            }
        }

        @Override
        void write(Object value, JsonGenerator out) {
            out.writeStartObject();
            for (var component : components) {
                out.writeName(component.name);
                component.put(value, out);
            }
            out.writeEndObject();
        }

        @Override
        Object read(CborReader in) throws IOException {
            var values = nothing();
            for (var entries = in.beginMap(); entries.next();) {
                var place = places.get(in.readKey());
                if (place == null) {
                    in.skip();
                } else {
                    values[place] = components[place].codec.take(in);
                }
            }
            return make(values);
        }
    }

    private static final class Listed extends RecordCodec {
        Listed(Class<?> type, Codecs codecs) {
            super(type, codecs);
        }

        @Override
        void write(Object value, JsonGenerator out) {
            out.writeStartArray();
            for (var component : components) {
                component.put(value, out);
            }
            out.writeEndArray();
        }

        @Override
        Object read(CborReader in) throws IOException {
            var values = nothing();
            var elements = in.beginList();
            for (int place = 0; elements.next(); place++) {
                if (place < values.length) {
                    values[place] = components[place].codec.take(in);
                } else {
                    in.skip();
                }
            }
            return make(values);
        }
    }

    private static final class Alone extends RecordCodec {
        Alone(Class<?> type, Codecs codecs) {
            super(type, codecs);
        }

        @Override
        void write(Object value, JsonGenerator out) {
            components[0].put(value, out);
        }

        @Override
        Object read(CborReader in) throws IOException {
            return make(new Object[] {components[0].codec.take(in)});
        }
    }
}

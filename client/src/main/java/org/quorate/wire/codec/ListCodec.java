package org.quorate.wire.codec;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;

/** Lists of whatever a message may hold. */
final class ListCodec extends Codec<List<?>> {
    private final Codec<?> elements;

    ListCodec(Codec<?> elements) {
        super(null);
        this.elements = elements;
    }

    @Override
    void write(List<?> value, JsonGenerator out) {
        out.writeStartArray(value, value.size());
        for (Object element : value) {
            elements.put(element, out);
        }
        out.writeEndArray();
    }

    @Override
    List<?> read(CborReader in) throws IOException {
        // It grows with what is there: the length that a stranger claims must not cost memory.
        var list = new ArrayList<Object>();
        for (var items = in.beginList(); items.next();) {
            list.add(elements.take(in));
        }
        return list;
    }
}

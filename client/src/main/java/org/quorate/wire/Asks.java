package org.quorate.wire;

import java.lang.reflect.ParameterizedType;

/**
 * A request with the type of its reply. A message that is only told is none.
 *
 * @param <A> the reply
 */
public interface Asks<A> {
    /** The type of the reply. */
    @SuppressWarnings("unchecked")
    default Class<A> replyType() {
        return (Class<A>) replyOf(getClass());
    }

    private static Class<?> replyOf(Class<?> request) {
        for (var type : request.getGenericInterfaces()) {
            if (type instanceof ParameterizedType asks && asks.getRawType() == Asks.class) {
                return (Class<?>) asks.getActualTypeArguments()[0];
            }
        }
        return replyOf(request.getInterfaces()[0]);
    }
}

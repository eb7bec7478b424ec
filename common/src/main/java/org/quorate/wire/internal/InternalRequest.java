package org.quorate.wire.internal;

/** A request that is no API. A daemon takes it on the same sockets as the requests of its own protocol. */
public sealed interface InternalRequest {
    /** Asks cmand for {@link InternalReply.Exclusions}. */
    record ExclusionsQuery() implements InternalRequest {}
}

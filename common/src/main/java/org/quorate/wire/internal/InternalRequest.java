package org.quorate.wire.internal;

import org.quorate.api.rgmanager.ServiceOrder;

/** A request that is no API. A daemon takes it on the same sockets as the requests of its own protocol. */
public sealed interface InternalRequest {
    /** Asks cmand for {@link InternalReply.Exclusions}. */
    record ExclusionsQuery() implements InternalRequest {}

    /** An order of the client library for rgmanager. It travels by its own number, and gets an ordinary reply. */
    record Order(ServiceOrder order) implements InternalRequest {}
}

package org.quorate.protocol.rgmanager;

/** An event that rgmanager sends to subscribers. */
public sealed interface RgEvent {
    /** Something was written of a service. */
    record ServiceChanged(ServiceRecord record) implements RgEvent {}
}

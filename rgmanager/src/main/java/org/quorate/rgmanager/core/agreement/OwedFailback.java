package org.quorate.rgmanager.core.agreement;

import org.quorate.protocol.rgmanager.ServiceName;

/** A node that counts as new for a running service: the service fails back to it, if it prefers that node. */
public record OwedFailback(ServiceName service, int node) {}

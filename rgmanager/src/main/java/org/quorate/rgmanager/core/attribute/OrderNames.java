package org.quorate.rgmanager.core.attribute;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;

/** The attributes of the whole cluster that hold the administrator's orders. Those below are 1 or 0. */
public final class OrderNames {
    /** Whether starts are locked. */
    public static final String LOCKED = "#order-locked";
    public static final String YES = "1";
    public static final String NO = "0";
    private static final String ORDER = "#order-";
    private static final String ENABLED = ORDER + "enabled-";
    private static final String FROZEN = ORDER + "frozen-";

    private OrderNames() {}

    /** Whether a service is enabled or disabled. Without this order, {@code autostart} decides. */
    public static String enabled(ServiceName service) {
        return ENABLED + service;
    }

    /** Whether a service is frozen. */
    public static String frozen(ServiceName service) {
        return FROZEN + service;
    }

    public static boolean isOrder(NodeAttribute attribute) {
        return attribute.node() == 0 && attribute.name().startsWith(ORDER);
    }

    /** The service that an order is about, if any. */
    public static Optional<ServiceName> serviceOf(String name) {
        return Stream.of(ENABLED, FROZEN).filter(name::startsWith).findFirst()
                .map(prefix -> new ServiceName(name.substring(prefix.length())));
    }
}

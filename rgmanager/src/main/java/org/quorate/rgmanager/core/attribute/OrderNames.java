package org.quorate.rgmanager.core.attribute;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceName;

/** The attributes of the whole cluster that hold the administrator's orders. They are 1 or 0, unless stated. */
public final class OrderNames {
    /** Whether starts are locked. */
    public static final String LOCKED = "#order-locked";
    public static final String YES = "1";
    public static final String NO = "0";
    private static final String ORDER = "#order-";
    private static final String ENABLED = ORDER + "enabled-";
    private static final String FROZEN = ORDER + "frozen-";
    private static final String BAN = ORDER + "ban-";
    private static final String UNMANAGED = ORDER + "unmanaged-";
    private static final String HANDS_OFF = ORDER + "hands-off-";
    private static final String LASTS = ORDER + "lasts-";
    private static final String NOTE = ORDER + "note-";

    private OrderNames() {}

    /** A ban. Its value is its end in seconds since 1970, or {@link #YES} if it has none. */
    public record Ban(ServiceName service, int node) {
        public String name() {
            return BAN + node + "-" + service;
        }

        /** The ban that has a name, if that is one. */
        public static Optional<Ban> of(String name) {
            return Optional.of(name).filter(_ -> name.startsWith(BAN))
                    .map(_ -> name.substring(BAN.length()).split("-", 2))
                    .map(words -> new Ban(new ServiceName(words[1]), Integer.parseInt(words[0])));
        }

        /** The end that a value gives it. */
        public static Optional<Long> end(String value) {
            return value.isEmpty() || value.equals(YES) ? Optional.empty() : Optional.of(Long.valueOf(value));
        }
    }

    /** Set while the resource at this path of a tree is unmanaged. */
    public static String unmanaged(String path) {
        return UNMANAGED + path;
    }

    /** The path of the resource that an order is about, if any. */
    public static Optional<String> resourceOf(String name) {
        return name.startsWith(UNMANAGED) ? Optional.of(name.substring(UNMANAGED.length())) : Optional.empty();
    }

    /** {@link #YES} while a node is hands-off; {@link #NO} if that ended with the word that the node is off. */
    public static String handsOff(int node) {
        return HANDS_OFF + node;
    }

    /** The node that an order of {@link #handsOff} is about. */
    public static Optional<Integer> nodeOf(String name) {
        return Optional.of(name).filter(_ -> name.startsWith(HANDS_OFF))
                .map(_ -> Integer.valueOf(name.substring(HANDS_OFF.length())));
    }

    /** Whether a service is enabled or disabled. Without this order, {@code autostart} decides. */
    public static String enabled(ServiceName service) {
        return ENABLED + service;
    }

    /** Whether a service is frozen. */
    public static String frozen(ServiceName service) {
        return FROZEN + service;
    }

    /** The mark by which an order outlasts a stop of all nodes, as long as both have the same value. */
    public static String lasts(String order) {
        return LASTS + order.substring(ORDER.length());
    }

    /** The order that a mark of {@link #lasts} is about. */
    public static Optional<String> markedBy(String name) {
        return name.startsWith(LASTS) ? Optional.of(ORDER + name.substring(LASTS.length())) : Optional.empty();
    }

    /** The {@link PauseNote} of an order of {@link #frozen} or {@link #unmanaged}. */
    public static String note(String pause) {
        return NOTE + pause.substring(ORDER.length());
    }

    /** The pause that an order of {@link #note} is about. */
    public static Optional<String> notedBy(String name) {
        return name.startsWith(NOTE) ? Optional.of(ORDER + name.substring(NOTE.length())) : Optional.empty();
    }

    /** The name that an order about one service would have for another; empty if it is not about the first. */
    public static Optional<String> renamed(String name, ServiceName from, ServiceName to) {
        return markedBy(name).flatMap(order -> renamed(order, from, to)).map(OrderNames::lasts)
                .or(() -> notedBy(name).flatMap(pause -> renamed(pause, from, to)).map(OrderNames::note))
                .or(() -> serviceOf(name).filter(from::equals)
                        .map(_ -> name.startsWith(ENABLED) ? enabled(to) : frozen(to)))
                .or(() -> Ban.of(name).filter(ban -> ban.service().equals(from))
                        .map(ban -> new Ban(to, ban.node()).name()))
                .or(() -> resourceOf(name).filter(path -> path.startsWith(from + "/"))
                        .map(path -> unmanaged(to + path.substring(from.text().length()))));
    }

    /** The name that a ban from one node would have for another node; empty if it is no ban from the first. */
    public static Optional<String> renamed(String name, int from, int to) {
        return Ban.of(name).filter(ban -> ban.node() == from).map(ban -> new Ban(ban.service(), to).name());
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

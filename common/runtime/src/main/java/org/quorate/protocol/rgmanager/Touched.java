package org.quorate.protocol.rgmanager;

import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a cluster that a change concerns.
 *
 * @param all   whether that may be any service
 * @param nodes node ids; the services that they hold are concerned too
 */
public record Touched(boolean all, List<ServiceName> services, List<Integer> nodes) {
    /** No service. */
    public static final Touched NOTHING = new Touched(false, List.of(), List.of());
    /** Every service. */
    public static final Touched ALL = new Touched(true, List.of(), List.of());

    public Touched {
        services = List.copyOf(services);
        nodes = List.copyOf(nodes);
    }

    /** These services. */
    public static Touched ofServices(List<ServiceName> services) {
        return new Touched(false, services, List.of());
    }

    /** The services that these nodes hold. */
    public static Touched ofNodes(List<Integer> nodes) {
        return new Touched(false, List.of(), nodes);
    }

    /** Both parts. */
    public Touched and(Touched other) {
        return new Touched(all || other.all, Stream.concat(services.stream(), other.services.stream()).distinct()
                .toList(), Stream.concat(nodes.stream(), other.nodes.stream()).distinct().toList());
    }
}

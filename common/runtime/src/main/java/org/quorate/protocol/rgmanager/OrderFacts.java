package org.quorate.protocol.rgmanager;

import java.util.List;

/** The standing orders that no service record shows, and what pauses have left undone. Nodes are given by their ids. */
public record OrderFacts(List<PausedResource> pausedResources, List<Ban> bans, List<PendingUpdate> pendingUpdates,
        List<Abandoned> abandoned, List<Reserved> reserved, List<PauseNote> notes) {

    /** There are none, or rgmanager does not tell. */
    public static final OrderFacts NONE = new OrderFacts(List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of());

    public OrderFacts {
        pausedResources = List.copyOf(pausedResources);
        bans = List.copyOf(bans);
        pendingUpdates = List.copyOf(pendingUpdates);
        abandoned = List.copyOf(abandoned);
        reserved = List.copyOf(reserved);
        notes = notes == null ? List.of() : List.copyOf(notes);
    }

    /**
     * The reason and the end of a pause.
     *
     * @param path  as in {@link PausedResource}; empty for the whole service
     * @param until in seconds since 1970; 0 for no end
     */
    public record PauseNote(ServiceName service, String path, long until, String reason) {}

    /** A resource that is not checked, with its path below the service. */
    public record PausedResource(ServiceName service, String path) {}

    /** A ban, with its end in seconds since 1970, or 0 if it has none. */
    public record Ban(ServiceName service, int node, long until) {}

    /** A service, or its instance on a node, that runs by this older version of cluster.conf. */
    public record PendingUpdate(ServiceName service, int node, int version) {}

    /**
     * Something that may run on a node, although cluster.conf no longer has it.
     *
     * @param unit the record of the service, or of one of its instances
     */
    public record Abandoned(ServiceName service, ServiceRecord unit) {}

    /**
     * A service that takes no orders until a node is resumed.
     *
     * @param isOff whether fencing has proved that the node runs nothing
     */
    public record Reserved(ServiceName service, int node, boolean isOff) {}

    /** What runs of a removed service. */
    public List<ServiceRecord> abandonedUnits(ServiceName service) {
        return abandoned.stream().filter(one -> one.service().equals(service)).map(Abandoned::unit).toList();
    }
}

package org.quorate.rgmanager.core.policy;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The setting {@code stop_failure} of a service, or else of {@code rm}. It is no parameter of the service's agent, so
 * adding it to a running service restarts nothing.
 */
final class StopFailure {
    private static final String ATTRIBUTE = "stop_failure";

    /** The setting of {@code rm}. */
    private final Optional<String> general;
    /** By the name of a service with its type, its own setting; fixed after construction. */
    private final SortedMap<String, String> own = new TreeMap<>();

    StopFailure(Element cluster) {
        general = cluster.child("rm").flatMap(rm -> rm.attribute(ATTRIBUTE));
        cluster.child("rm").stream().flatMap(rm -> Stream.concat(Stream.of(rm), rm.children("resources")))
                .flatMap(parent -> parent.children().stream())
                .forEach(element -> element.attribute(ATTRIBUTE).ifPresent(word ->
                        own.putIfAbsent(element.name() + ":" + element.attribute("name", ""), word)));
    }

    /** Whether a failed stop of this service leads to fencing; {@code byDefault} where neither says. */
    boolean fences(ServiceName service, boolean byDefault) {
        return Optional.ofNullable(own.get(service.text())).or(() -> general).map("fence"::equalsIgnoreCase)
                .orElse(byDefault);
    }
}

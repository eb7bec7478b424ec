package org.quorate.rgmanager.core.policy;

import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.config.xml.Element;

/**
 * The setting {@code stop_failure} of a service, or else of {@code rm}. It is no parameter of the service's agent, so
 * adding it to a running service restarts nothing.
 */
final class StopFailure {
    private static final String ATTRIBUTE = "stop_failure";

    private StopFailure() {}

    /** Whether a failed stop of this service leads to fencing; {@code byDefault} where neither says. */
    static boolean fences(Element cluster, ServiceName service, boolean byDefault) {
        return cluster.child("rm").flatMap(rm -> own(rm, service).or(() -> rm.attribute(ATTRIBUTE)))
                .map("fence"::equalsIgnoreCase).orElse(byDefault);
    }

    private static Optional<String> own(Element rm, ServiceName service) {
        return Stream.concat(Stream.of(rm), rm.children("resources")).flatMap(parent -> parent.children().stream())
                .filter(element -> service.text().equals(element.name() + ":" + element.attribute("name", "")))
                .flatMap(element -> element.attribute(ATTRIBUTE).stream()).findFirst();
    }
}

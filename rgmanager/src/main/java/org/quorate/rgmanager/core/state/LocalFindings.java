package org.quorate.rgmanager.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.rgmanager.ServiceName;

/** The results of this node's probes that only its own starts and stops need. */
public final class LocalFindings {
    /** By service, the paths of the resources that its last probe found active, until their starts. */
    private final SortedMap<ServiceName, List<String>> active = new TreeMap<>();
    /** The services of which the probe for an update has left no doubt, until that update is applied. */
    private final SortedSet<ServiceName> certain = new TreeSet<>();

    public void active(ServiceName service, List<String> resources) {
        active.compute(service, (_, _) -> resources.isEmpty() ? null : new ArrayList<>(resources));
    }

    /** Whether a resource was active before the cluster started it, and may need no start; true only once. */
    public boolean takeActive(ServiceName service, String resource) {
        return active.containsKey(service) && active.get(service).remove(resource);
    }

    public void certain(ServiceName service) {
        certain.add(service);
    }

    /** Whether a new service can do without the precautionary stop; true once for each probe. */
    public boolean takeCertain(ServiceName service) {
        return certain.remove(service);
    }
}

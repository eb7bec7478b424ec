package org.quorate.conga.luci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.conga.client.RicciClient;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;

/** A cluster as luci stores it: its name, and the agent of each connected node. */
record Registration(String name, Map<String, RicciClient.Address> agents) {
    Registration {
        ApiException.require(name, "(?![.*]+$)[^/\\\\%\\p{Cntrl}]{1,64}",
                "the console cannot manage a cluster with this name; use letters, digits, . _ and -");
    }

    static Registration load(Path folder, String name) throws IOException {
        var empty = new Registration(name, Map.of());
        return Json.load(empty.file(folder), Registration.class).orElse(empty);
    }

    /** Sets or removes the agent of a node. */
    Registration with(String node, Optional<RicciClient.Address> agent) {
        var next = new TreeMap<>(agents);
        next.compute(node, (_, _) -> agent.orElse(null));
        return new Registration(name, next);
    }

    void store(Path folder) throws IOException {
        Json.store(file(folder), this);
    }

    Path file(Path folder) {
        return folder.resolve("clusters").resolve(name + ".json");
    }

    /** The folder of the cluster's drafts and events. */
    Path data(Path folder) {
        return folder.resolve("clusters").resolve(name + ".d");
    }
}

package org.quorate.config.validation;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;

/** The rule against an update that gives the device of a cluster file system to one node. */
public final class ClusterDeviceChange {
    private ClusterDeviceChange() {}

    /** A line for each such device. A cluster file system takes no lock, and stays mounted when its service leaves. */
    public static List<String> dangers(ClusterConfig now, ClusterConfig next) {
        var shared = used(now).flatMap(one -> ExclusiveObject.clusterDevice(one.name(), name -> one.attribute(name, ""))
                .stream()).collect(Collectors.toSet());
        if (shared.isEmpty()) {
            return List.of();
        }
        return used(next).flatMap(one -> ExclusiveObject.of(one.name(), "", name -> one.attribute(name, "")).stream())
                .filter(shared::contains).distinct().map(device -> "device " + Problem.quoted(device.value())
                        + " may still be mounted on other nodes as a cluster file system; remove that resource by one"
                        + " update, unmount it on all nodes, then add the new one").toList();
    }

    /** The definitions of the resources that the services have. */
    private static Stream<Element> used(ClusterConfig config) {
        var definitions = new Definitions(config.root());
        return config.root().children("rm").flatMap(rm -> rm.children().stream())
                .filter(one -> !one.name().equals("resources")).flatMap(ServiceSettings::subtree).map(definitions::of);
    }
}

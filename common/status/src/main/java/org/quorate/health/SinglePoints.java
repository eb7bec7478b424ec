package org.quorate.health;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;

/** The notices of a link or a fence device that cluster.conf gives no alternative. */
record SinglePoints(ClusterConfig config) {
    Stream<HealthProblem> all() {
        if (config.nodes().size() < 2) {
            return Stream.empty();
        }
        var link = Stream.of(ProblemKind.SINGLE_LINK.ofCluster())
                .filter(_ -> config.nodes().stream().anyMatch(node -> node.altName().isEmpty()));
        return Stream.concat(fencing(), link);
    }

    private Stream<HealthProblem> fencing() {
        boolean watchdog = WatchdogConfig.of(config).isPresent();
        var dependents = new TreeMap<String, List<String>>();
        for (var node : config.nodes()) {
            if (watchdog && node.storageMethods().isEmpty()) {
                continue;
            }
            var methods = node.methods().stream().filter(FenceMethod::isAutomatic)
                    .filter(method -> watchdog || !node.isLeftRunningBy(method))
                    .map(method -> method.devices().stream().map(FenceDevice::name).toList()).toList();
            methods.stream().limit(1).flatMap(List::stream).distinct()
                    .filter(device -> methods.stream().allMatch(method -> method.contains(device)))
                    .forEach(device -> dependents.computeIfAbsent(device, _ -> new ArrayList<>()).add(node.name()));
        }
        return dependents.entrySet().stream()
                .map(one -> ProblemKind.SINGLE_FENCE_DEVICE.ofCluster(one.getKey(), String.join(", ", one.getValue())));
    }
}

package org.quorate.health;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.WatchdogConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.fence.FenceMethod;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;

/** The reasons in cluster.conf why the cluster would not survive the next failure. */
record Readiness(ClusterConfig config, List<ClusterStatus.Node> nodes, List<ClusterStatus.Service> services,
        MemberFindings members) {
    Stream<HealthProblem> all() {
        if (config.nodes().size() < 2) {
            return Stream.empty();
        }
        var link = Stream.of(ProblemKind.SINGLE_LINK.ofCluster())
                .filter(_ -> config.nodes().stream().anyMatch(node -> node.altName().isEmpty()));
        return Stream.of(fencing(), secondNodes(), link).flatMap(some -> some);
    }

    private Stream<HealthProblem> fencing() {
        if (WatchdogConfig.of(config).isPresent()) {
            return Stream.empty();
        }
        var problems = new ArrayList<HealthProblem>();
        var dependents = new TreeMap<String, List<String>>();
        for (var node : config.nodes()) {
            var methods = node.methods().stream().filter(FenceMethod::isAutomatic)
                    .map(method -> method.devices().stream().map(FenceDevice::name).toList()).toList();
            if (methods.isEmpty()) {
                problems.add(ProblemKind.NO_FENCING.ofNode(node.name()));
                continue;
            }
            methods.getFirst().stream().distinct()
                    .filter(device -> methods.stream().allMatch(method -> method.contains(device)))
                    .forEach(device -> dependents.computeIfAbsent(device, _ -> new ArrayList<>()).add(node.name()));
        }
        dependents.forEach((device, names) ->
                problems.add(ProblemKind.SINGLE_FENCE_DEVICE.ofCluster(device, String.join(", ", names))));
        return problems.stream();
    }

    /** A service that may run anywhere lacks a second node only if the nodes have problems of their own. */
    private Stream<HealthProblem> secondNodes() {
        var settings = ServiceSettings.allOf(config.root());
        var restricted = restrictedDomains();
        var available = nodes.stream().filter(node -> node.member() && node.rgmanager() && !node.maintenance())
                .map(ClusterStatus.Node::name).toList();
        var problems = new ArrayList<HealthProblem>();
        var lacking = members.lacking();
        for (var service : services) {
            if (!service.state().equals("started") || service.owner().isEmpty()) {
                continue;
            }
            var own = settings.get(service.name());
            String domain = own == null ? "" : own.definition().attribute("domain", "");
            var others = restricted.getOrDefault(domain, available).stream()
                    .filter(node -> available.contains(node) && !node.equals(service.owner())).toList();
            if (others.isEmpty() && restricted.containsKey(domain)) {
                problems.add(ProblemKind.NO_SECOND_NODE.ofService(service.name(), service.owner(), domain));
            } else if (!others.isEmpty() && lacking.getOrDefault(service.name(), Set.of()).containsAll(others)) {
                problems.add(ProblemKind.NO_READY_NODE.ofService(service.name(), service.owner(),
                        String.join(", ", others)));
            }
        }
        return problems.stream();
    }

    private Map<String, List<String>> restrictedDomains() {
        var domains = new HashMap<String, List<String>>();
        config.root().children("rm").flatMap(rm -> rm.children("failoverdomains"))
                .flatMap(all -> all.children("failoverdomain")).filter(Readiness::isRestricted)
                .forEach(domain -> domains.putIfAbsent(domain.attribute("name", ""),
                        domain.children("failoverdomainnode").map(node -> node.attribute("name", "")).toList()));
        return domains;
    }

    private static boolean isRestricted(Element domain) {
        return LeadingNumber.of(domain.attribute("restricted", "0")) != 0;
    }
}

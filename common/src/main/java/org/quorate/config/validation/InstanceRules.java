package org.quorate.config.validation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.config.ClusterConfig;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;
import org.quorate.config.xml.Section;

/** Validation rules for {@code instances} and {@code primary}. */
final class InstanceRules {
    private static final Set<String> ONE_NODE_TYPES = Set.of("ip", "fs", "lvm", "vm");
    private static final Set<String> ONE_NODE_AGENTS =
            Set.of("IPaddr", "IPaddr2", "IPv6addr", "LVM", "VirtualDomain", "Xen", "ZFS");
    private static final Set<String> SHARED_FILE_SYSTEMS = Set.of("nfs", "nfs4", "cifs", "smbfs", "ceph", "cvfs",
            "gfs2", "glusterfs", "gpfs", "lustre", "ocfs2", "tmpfs", "none");

    private final Section rm;
    private final Problems problems;
    private final Map<String, ServiceSettings> services;
    private final ClusterConfig config;
    /** The OCF resources that references can mean, by name. */
    private final Map<String, Element> sharedOcf = new HashMap<>();

    InstanceRules(Section rm, ClusterConfig config, Map<String, ServiceSettings> services) {
        this.rm = rm;
        this.config = config;
        this.services = services;
        problems = rm.problems();
        config.root().children("rm").flatMap(all -> all.children("resources")).flatMap(all -> all.children("ocf"))
                .forEach(ocf -> sharedOcf.putIfAbsent(ocf.attribute("name", ""), ocf));
    }

    void check() {
        rm.element().stream().flatMap(all -> all.children("resources"))
                .flatMap(all -> all.children(ServiceSettings.PRIMARY)).forEach(this::misplaced);
        services.values().forEach(this::check);
    }

    private void check(ServiceSettings service) {
        var section = Section.of(service.definition(), problems);
        if (!service.hasInstances() && service.use().name().equals("service")) {
            section.text("instances").filter(value -> !value.isEmpty()).ifPresent(value -> section.error("instances",
                    "instances " + Problem.quoted(value) + " of " + section.subject() + " is not all",
                    "write all, and restrict its failover domain for fewer"));
        }
        var primary = service.use().child(ServiceSettings.PRIMARY).filter(_ -> service.hasInstances());
        var replicated = service.instanceElements().filter(_ -> service.hasPrimary()).toList();
        ServiceSettings.subtree(service.use()).forEach(element -> {
            if (element.name().equals(ServiceSettings.PRIMARY) && primary.filter(element::equals).isEmpty()) {
                misplaced(element);
            } else if (element.name().equals("postgres") && !replicated.contains(element)) {
                problems.error(element, "primary-missing", "postgres runs only as an instance beside a primary",
                        "give the service instances=\"all\" and a <primary/> next to postgres");
            }
        });
        if (service.hasInstances()) {
            checkInstances(service, section);
        }
    }

    private void misplaced(Element primary) {
        problems.error(primary, "primary-misplaced", "primary is not allowed here",
                "a service with instances=\"all\" may have one, as its direct child");
    }

    private void checkInstances(ServiceSettings service, Section section) {
        service.instanceElements().filter(this::belongsOnOneNode).forEach(element -> problems.error(element,
                "instance-exclusive", element.name() + " " + Problem.quoted(ResourceNaming.nameOf(element))
                        + " would run on all nodes at once", "move it into <primary>"));
        for (String attribute : List.of("exclusive", "apart", "needs")) {
            if (section.text(attribute).filter(value -> !value.matches("|0|no")).isPresent()) {
                section.error("instance-setting", section.subject() + " has instances, so " + attribute
                        + " cannot apply to it", "remove " + attribute + ", or restrict its failover domain");
            }
        }
        var names = config.nodes().stream().map(node -> ServiceSettings.instanceName(service.name(), node.id()))
                .toList();
        names.stream().filter(services::containsKey).forEach(name -> problems.error(services.get(name).use(),
                "instance-name", Problem.cut(name) + " is also the name of an instance of " + section.subject()
                        + " (line " + section.line() + ")", "rename it"));
        names.stream().filter(ParameterRules::isTooLong).findFirst().ifPresent(name -> section.error("instance-name",
                "the name of its instance " + Problem.cut(name) + " is too long", "shorten the service's name"));
    }

    private boolean belongsOnOneNode(Element use) {
        if (!use.name().equals("ocf")) {
            return ONE_NODE_TYPES.contains(use.name());
        }
        var ocf = use.attribute("ref").map(sharedOcf::get).orElse(use);
        String agent = ocf.attribute("type", "");
        // The real servers behind a load balancer all have its address, on their loopback interfaces.
        boolean loopback = ocf.attribute("nic", "").equals("lo");
        boolean shared = SHARED_FILE_SYSTEMS.contains(ocf.attribute("fstype", ""))
                || ocf.attribute("device", "").matches("[^/]+:/.*|//.+");
        return ONE_NODE_AGENTS.contains(agent) && !loopback || agent.equals("Filesystem") && !shared;
    }
}

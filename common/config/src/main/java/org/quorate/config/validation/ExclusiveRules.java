package org.quorate.config.validation;

import static java.util.stream.Collectors.toSet;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.exclusive.ExclusiveObject;
import org.quorate.config.exclusive.Mounts;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Problems;

/**
 * Validation rules against an {@link ExclusiveObject} on several nodes: through instances, through two services, or
 * through a type of resource that takes no lock. Like rgmanager, they accept a type in any letter case.
 */
final class ExclusiveRules {
    private final Element cluster;
    private final Problems problems;
    private final Definitions definitions;

    /** A place where a service has an object. */
    private record Use(String service, Element element, Element definition, ExclusiveObject object) {}

    ExclusiveRules(Problems problems, Element cluster) {
        this.problems = problems;
        this.cluster = cluster;
        definitions = new Definitions(cluster);
    }

    void check(Collection<ServiceSettings> services) {
        cluster.children("rm").flatMap(ServiceSettings::subtree).filter(one -> one.attribute("ref").isEmpty())
                .forEach(this::checkMount);
        services.forEach(service -> uses(service, service.instanceElements()).forEach(use -> problems.error(
                use.element(), "instance-exclusive", subject(use.element()) + " would run on all nodes at once",
                "move it into <primary>")));
        var uses = services.stream().flatMap(service -> uses(service, ServiceSettings.subtree(service.use()))).toList();
        checkAcross(uses);
        checkClusterDevices(services, uses);
    }

    private void checkMount(Element mount) {
        if (Definitions.typeOf(mount).equals("clusterfs")) {
            checkType(mount, Mounts.CLUSTER_TYPES, "a cluster file system");
            Mounts.optionWithoutLocks(mount.attribute("options", "")).ifPresent(option -> problems.error(mount,
                    "mount-unlocked", "option " + Problem.quoted(option) + " of " + subject(mount)
                            + " bypasses the cluster locks", "remove it, or mount on one node with <fs>"));
        } else if (Definitions.typeOf(mount).equals("netfs")) {
            checkType(mount, Mounts.NETWORK_TYPES, "a file system that netfs mounts");
        }
    }

    private void checkType(Element mount, List<String> allowed, String what) {
        mount.attribute("fstype").filter(type -> !type.isEmpty() && !allowed.contains(type)).ifPresent(type ->
                problems.error(mount, "mount-type", "fstype " + Problem.quoted(type) + " of " + subject(mount)
                        + " is not " + what, "use one of " + String.join(", ", allowed)
                        + ", or mount on one node with <fs>"));
    }

    /** Reports each use of an object that an earlier service has, as a whole or in part. */
    private void checkAcross(List<Use> uses) {
        // A resource that repeats a unique value, or one that can be used only once, has its error already.
        var refused = problems.inOrder().stream().filter(Problem::isError).map(Problem::at).collect(toSet());
        var first = new HashMap<ExclusiveObject, Use>();
        var firstVolume = new HashMap<ExclusiveObject, Use>();
        for (var use : uses) {
            if (refused.contains(use.element().at()) || refused.contains(use.definition().at())) {
                continue;
            }
            var object = use.object();
            Stream.of(Optional.ofNullable(first.get(object)), Optional.ofNullable(firstVolume.get(object)),
                            object.group().map(first::get)).flatMap(Optional::stream)
                    .filter(other -> !other.service().equals(use.service())).findFirst()
                    .ifPresent(other -> problems.error(use.element(), "exclusive-shared", subject(use.element())
                            + " needs " + object.kind() + " " + Problem.quoted(object.value()) + ", which belongs on"
                            + " one node and is also in " + Problem.cut(other.service()) + " (line "
                            + other.element().at().line() + ")", "keep it in one service, and give the other"
                            + " with=\"NAME\""));
            first.putIfAbsent(object, use);
            object.group().ifPresent(group -> firstVolume.putIfAbsent(group, use));
        }
    }

    /** One service is no safer than two: a cluster file system stays mounted on the nodes that its service has left. */
    private void checkClusterDevices(Collection<ServiceSettings> services, List<Use> uses) {
        var mounts = new HashMap<ExclusiveObject, Element>();
        services.stream().flatMap(service -> ServiceSettings.subtree(service.use())).forEach(element ->
                ExclusiveObject.clusterDevice(element.name(), name -> definitions.of(element).attribute(name, ""))
                        .ifPresent(device -> mounts.putIfAbsent(device, element)));
        for (var use : uses) {
            Optional.ofNullable(mounts.get(use.object())).ifPresent(mount -> problems.error(use.element(),
                    "exclusive-shared", subject(use.element()) + " needs device " + Problem.quoted(use.object().value())
                            + " on one node, but " + subject(mount) + " (line " + mount.at().line()
                            + ") mounts it on several", "mount it with <clusterfs> in both places"));
        }
    }

    private Stream<Use> uses(ServiceSettings service, Stream<Element> elements) {
        return elements.flatMap(element -> {
            var definition = definitions.of(element);
            return ExclusiveObject.of(element.name(), ResourceNaming.nameOf(element),
                            parameter -> definition.attribute(parameter, ""))
                    .map(object -> new Use(service.name(), element, definition, object)).stream();
        });
    }

    private static String subject(Element resource) {
        return resource.name() + " " + Problem.quoted(ResourceNaming.nameOf(resource));
    }
}

package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.health.read.VisibleConfig;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.system.Paths;

/** The nodes and services of a cluster.conf, by the names that people type. */
public record Names(Element root) {
    /** The advice for a name that does not exist. */
    public static final String LISTED = "'quorate status' lists them";

    /** Those of the active file, as far as this user may see it. */
    public static Names ofActive(Paths paths) throws IOException {
        return new Names(ClusterFile.parse(VisibleConfig.document(paths, "quorate")).root()
                .orElseThrow(() -> new IOException("cluster.conf is damaged; run ccs_config_validate")));
    }

    /** In the order of the file. */
    public List<String> nodes() {
        return nodeElements().map(node -> node.attribute("name", "")).toList();
    }

    /** Without {@code service:}, in the order of the file. */
    public List<String> services() {
        return serviceElements().map(service -> shortName(nameOf(service).text())).toList();
    }

    /** A service's name as people type it. */
    public static String shortName(String service) {
        String prefix = ServiceName.DEFAULT_TYPE + ":";
        return service.startsWith(prefix) ? service.substring(prefix.length()) : service;
    }

    /** The element of a node. */
    public Element node(String name) throws WrongInput {
        return nodeElements().filter(node -> node.attribute("name", "").equals(name)).findFirst()
                .orElseThrow(() -> WrongInput.unknown("node", name, nodes(), LISTED));
    }

    /** The element of a service. A VM needs its {@code vm:} only if a service has the same name. */
    public Element service(String name) throws WrongInput {
        return findService(name).orElseThrow(() -> WrongInput.unknown("service", name, services(), LISTED));
    }

    /** As {@link #service}, but empty if there is none. */
    public Optional<Element> findService(String name) {
        return meanings(name)
                .flatMap(full -> serviceElements().filter(service -> nameOf(service).text().equals(full))).findFirst();
    }

    /** The full names that a typed one may stand for, the likeliest first. */
    public static Stream<String> meanings(String typed) {
        return Stream.of(typed, ServiceName.DEFAULT_TYPE + ":" + typed, "vm:" + typed);
    }

    /** The full name of a service's element. */
    public static ServiceName nameOf(Element service) {
        return new ServiceName(service.name() + ":" + service.attribute("name", service.attribute("ref", "")));
    }

    /** All elements {@code clusternode}. */
    public Stream<Element> nodeElements() {
        return root.children("clusternodes").flatMap(all -> all.children("clusternode"));
    }

    /** All elements {@code service} and {@code vm}. */
    public Stream<Element> serviceElements() {
        return root.children("rm").flatMap(rm -> rm.children().stream())
                .filter(child -> List.of(ServiceName.DEFAULT_TYPE, "vm").contains(child.name()));
    }

    /** The full names of the services that this file has and another lacks. */
    public List<String> servicesMissingFrom(Names other) {
        var kept = other.serviceElements().map(Names::nameOf).collect(Collectors.toSet());
        return serviceElements().map(Names::nameOf).filter(one -> !kept.contains(one)).map(ServiceName::text).toList();
    }

    /** All elements {@code failoverdomain}. */
    public Stream<Element> domains() {
        return root.children("rm").flatMap(rm -> rm.children("failoverdomains"))
                .flatMap(all -> all.children("failoverdomain"));
    }
}

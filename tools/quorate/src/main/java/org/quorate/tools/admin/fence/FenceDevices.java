package org.quorate.tools.admin.fence;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.Secrets;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.Element;
import org.quorate.fencing.OldSpellings;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;

/** The fence devices of a cluster.conf, with their uses by the nodes. */
record FenceDevices(Names names) {
    /** An element {@code device}. Its method is {@code unfence} if it lets the node in again. */
    record Use(String node, String method, Element element) {}

    List<Element> all() {
        return names.root().children("fencedevices").flatMap(all -> all.children("fencedevice")).toList();
    }

    static String nameOf(Element element) {
        return element.attribute("name", "");
    }

    List<Use> uses(String device) {
        return names.nodeElements().flatMap(node -> Stream.concat(
                        node.children("fence").flatMap(fence -> fence.children("method")), node.children("unfence"))
                .flatMap(method -> method.children("device").filter(use -> nameOf(use).equals(device))
                        .map(use -> new Use(nameOf(node), method.attribute("name", method.name()), use)))).toList();
    }

    /** The parameters of a device or use. {@code described} are those that agents call credentials. */
    static Map<String, String> withoutSecrets(Element element, Set<String> described) {
        var settings = new LinkedHashMap<String, String>();
        element.attributes().stream().filter(one -> !List.of("name", "agent").contains(one.name()))
                .forEach(one -> settings.put(one.name(),
                        Secrets.holdsSecret(one.name(), one.value(), described) ? "(hidden)" : one.value()));
        return settings;
    }

    /** Sets a parameter of a device, or of one node's uses of it, in the file's spelling. An empty value removes it. */
    void set(ClusterEdit edit, String name, Optional<String> node, String key, String value) throws WrongInput {
        var device = all().stream().filter(one -> nameOf(one).equals(name)).findFirst().orElseThrow(() ->
                WrongInput.unknown("fence device", name, all().stream().map(FenceDevices::nameOf).toList(),
                        "'quorate fence list' lists them"));
        if (key.equals("name")) {
            throw new WrongInput("the nodes refer to " + name + " by its name; rename it with 'quorate config edit'");
        }
        // The device's own value would win over those of the nodes.
        if (!value.isEmpty() && node.isPresent() == spelling(device, key).isPresent() && (node.isPresent()
                || uses(name).stream().anyMatch(use -> spelling(use.element(), key).isPresent()))) {
            throw new WrongInput(key + " of " + name + (node.isPresent() ? " is set for all nodes; leave out the node"
                    : " is set for each node; name the node after the device"));
        }
        for (var element : node.isPresent() ? usesBy(node.get(), name, key) : List.of(device)) {
            String attribute = spelling(element, key).orElse(key);
            if (value.isEmpty()) {
                edit.remove(element, attribute);
            } else {
                edit.set(element, attribute, value);
            }
        }
    }

    /** One value for two outlets would leave the second power supply on. */
    private List<Element> usesBy(String node, String device, String key) throws WrongInput {
        names.node(node);
        var uses = uses(device).stream().filter(use -> use.node().equals(node)).map(Use::element).toList();
        if (uses.stream().map(use -> spelling(use, key).flatMap(use::attribute)).distinct().count() != 1) {
            throw new WrongInput(node + (uses.isEmpty() ? " does not use " : " has several values of " + key + " for ")
                    + device + "; change that with 'quorate config edit'");
        }
        return uses;
    }

    private static Optional<String> spelling(Element element, String key) {
        return element.attribute(key).map(_ -> key).or(() -> element.attributes().stream().map(Element.Attribute::name)
                .filter(name -> OldSpellings.current(name).equals(OldSpellings.current(key))).findFirst());
    }
}

package org.quorate.tools.admin.node;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Setting;
import org.quorate.tools.admin.change.WrongInput;

/**
 * The fence methods that all nodes have in common, as the pattern for a new one. A parameter in which the nodes differ
 * selects the machine, such as its plug, so the user must give it: a copy would switch off another node.
 */
record FencePattern(List<Element> nodes) {
    private static final List<String> SECTIONS = List.of("fence", "unfence");
    private static final List<String> NEVER_OWN = List.of("name", "action", "option");

    /**
     * The elements {@code fence} and {@code unfence} of a new node.
     *
     * @param given by {@code KEY}, or by {@code DEVICE:KEY} if devices need different values
     */
    List<NewElement> sectionsFor(Map<String, String> given) throws WrongInput {
        var pattern = nodes.getLast();
        var devices = devices(pattern).toList();
        if (nodes.stream().map(node -> devices(node).map(FencePattern::nameOf).toList()).distinct().count() > 1) {
            throw new WrongInput("the nodes have different fence devices; add the new node and its device with"
                    + " 'quorate config edit', and then run this command again");
        }
        var copies = new IdentityHashMap<Element, NewElement>();
        var unused = new TreeSet<>(given.keySet());
        for (int at = 0; at < devices.size(); at++) {
            int position = at;
            var peers = nodes.stream().map(node -> devices(node).toList().get(position)).toList();
            copies.put(devices.get(at), device(peers, given, unused));
        }
        if (!unused.isEmpty()) {
            throw new WrongInput("no other node has the fence parameter " + Problem.quoted(unused.first())
                    + "; 'quorate config show' shows theirs");
        }
        return SECTIONS.stream().flatMap(pattern::children).map(section -> copy(section, copies)).toList();
    }

    private static NewElement device(List<Element> peers, Map<String, String> given, Set<String> unused)
            throws WrongInput {
        var device = NewElement.of("device");
        String name = nameOf(peers.getLast());
        for (String key : peers.stream().flatMap(peer -> peer.attributes().stream()).map(Element.Attribute::name)
                .distinct().toList()) {
            var word = Stream.of(name + ":" + key, key).filter(given::containsKey).findFirst();
            boolean own = !NEVER_OWN.contains(key) && (peers.size() == 1
                    || peers.stream().map(peer -> peer.attribute(key)).distinct().count() > 1);
            if (own && word.isEmpty()) {
                throw new WrongInput("the fence device " + name + " needs " + key + "=VALUE for the new node");
            }
            word.ifPresent(unused::remove);
            device = device.with(key, word.map(given::get).orElse(peers.getLast().attribute(key, "")));
        }
        return device;
    }

    private static NewElement copy(Element element, Map<Element, NewElement> devices) {
        return devices.containsKey(element) ? devices.get(element) : new NewElement(element.name(),
                element.attributes().stream().map(one -> new Setting(one.name(), one.value())).toList(),
                element.children().stream().map(child -> copy(child, devices)).toList());
    }

    private static Stream<Element> devices(Element node) {
        return Stream.concat(node.children("fence").flatMap(fence -> fence.children("method")),
                node.children("unfence")).flatMap(holder -> holder.children("device"));
    }

    private static String nameOf(Element device) {
        return device.attribute("name", "");
    }
}

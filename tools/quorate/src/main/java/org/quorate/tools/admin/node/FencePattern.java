package org.quorate.tools.admin.node;

import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.config.xml.Setting;
import org.quorate.fencing.AgentMetadata;
import org.quorate.fencing.FenceTarget;
import org.quorate.fencing.OldSpellings;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;

/**
 * The fence methods that all nodes have in common, as the pattern for a new one. The user must give each parameter
 * that {@linkplain FenceTarget#selectsBy selects the machine}, such as its plug: a copy would switch off another node.
 */
record FencePattern(Names names, Function<String, Optional<AgentMetadata>> agents) {
    private static final List<String> SECTIONS = List.of("fence", "unfence");
    private static final List<String> NEVER_OWN = List.of("name", "action");

    /**
     * The elements {@code fence} and {@code unfence} of a new node.
     *
     * @param given by {@code KEY}, or by {@code DEVICE:KEY} if devices need different values
     */
    List<NewElement> sectionsFor(Map<String, String> given) throws WrongInput {
        var nodes = names.nodeElements().toList();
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

    private NewElement device(List<Element> peers, Map<String, String> given, Set<String> unused) throws WrongInput {
        var device = NewElement.of("device");
        String name = nameOf(peers.getLast());
        var spellings = new LinkedHashMap<String, String>();
        peers.reversed().stream().flatMap(peer -> peer.attributes().stream()).map(Element.Attribute::name)
                .forEach(key -> spellings.putIfAbsent(OldSpellings.current(key), key));
        for (String key : spellings.values()) {
            var word = wordFor(name, key, given.keySet());
            var values = peers.stream().map(peer -> valueOf(peer, key)).distinct().toList();
            if (word.isEmpty() && mustBeGiven(key, values, peers.size())) {
                throw new WrongInput("the fence device " + name + " needs " + key + "=VALUE for the new node");
            }
            word.ifPresent(unused::remove);
            // A setting that only some nodes have, such as the delay of one node of a pair, is left out.
            var value = word.map(given::get).or(() -> values.contains(Optional.<String>empty())
                    && !NEVER_OWN.contains(key) ? Optional.empty() : values.getLast());
            if (value.isPresent()) {
                device = device.with(key, value.get());
            }
        }
        for (String key : parametersOf(name)) {
            var word = Stream.of(name + ":" + key, key).filter(given::containsKey).findFirst();
            // Without a device's name, a word that other nodes have for some device is meant for that one.
            if (word.isPresent() && !spellings.containsKey(OldSpellings.current(key))
                    && (word.get().contains(":") || !isUsed(key))) {
                unused.remove(word.get());
                device = device.with(key, given.get(word.get()));
            }
        }
        return device;
    }

    private static boolean mustBeGiven(String key, List<Optional<String>> values, int nodes) {
        if (NEVER_OWN.contains(OldSpellings.current(key))) {
            return false;
        }
        return FenceTarget.selectsBy(key) ? nodes == 1 || values.size() > 1
                : values.size() > 1 && !values.contains(Optional.<String>empty());
    }

    /** The user's word for a parameter: one with the device's name first, and then one in the file's spelling. */
    private static Optional<String> wordFor(String device, String key, Set<String> words) {
        return Stream.of(device + ":", "").flatMap(prefix -> Stream.concat(Stream.of(prefix + key), words.stream()
                        .filter(word -> word.startsWith(prefix) && isAlike(word.substring(prefix.length()), key))))
                .filter(words::contains).findFirst();
    }

    private static Optional<String> valueOf(Element device, String key) {
        return device.attributes().stream().filter(one -> isAlike(one.name(), key)).map(Element.Attribute::value)
                .findFirst();
    }

    private static boolean isAlike(String key, String other) {
        return OldSpellings.current(key).equals(OldSpellings.current(other));
    }

    private boolean isUsed(String key) {
        return names.nodeElements().flatMap(FencePattern::devices).anyMatch(use -> valueOf(use, key).isPresent());
    }

    /** The parameters that a device's agent understands, and that the device does not set for all nodes. */
    private List<String> parametersOf(String device) {
        return names.root().children("fencedevices").flatMap(all -> all.children("fencedevice"))
                .filter(one -> nameOf(one).equals(device)).limit(1)
                .flatMap(one -> agents.apply(one.attribute("agent", "")).stream()
                        .flatMap(agent -> agent.arguments().stream()).filter(key -> valueOf(one, key).isEmpty()))
                .toList();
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

package org.quorate.conga.config;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.edit.NodeList;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.conga.http.ApiException;

/**
 * One change that a form makes.
 *
 * @param op         {@code set}, {@code add}, {@code remove}, {@code move}, or {@code up} to swap with the one before;
 *                   or one of {@link NodeList}: {@code add-node}, {@code remove-node} or {@code fit-votes}
 * @param path       the element, as child indexes from the root
 * @param name       the name of the child to add, or of the node
 * @param attributes the attributes to set, or those of the new child; an empty value removes one
 * @param to         where it moves: the path of the new parent, then the index of the child before which it goes
 */
public record Edit(String op, List<Integer> path, String name, Map<String, String> attributes, List<Integer> to) {
    private static final int DEEPEST = 50;
    private static final int MOST_ATTRIBUTES = 200;

    public ConfigText applyTo(ConfigText text) {
        return switch (op) {
            case "add-node" -> ofNodes(text, file -> NodeList.add(file, name, node -> node.with("votes", "1")));
            case "remove-node" -> ofNodes(text, file -> NodeList.remove(file, name));
            case "fit-votes" -> ofNodes(text, NodeList::fitVotes);
            default -> ofElement(text);
        };
    }

    private static ConfigText ofNodes(ConfigText text, UnaryOperator<byte[]> change) {
        ApiException.require(text.root().name(), "cluster", "the root element must be <cluster>");
        try {
            return ConfigText.of(change.apply(text.bytes()));
        } catch (IllegalArgumentException refused) {
            throw ApiException.invalid(refused.getMessage());
        }
    }

    private ConfigText ofElement(ConfigText text) {
        return text.edit(edit -> {
            var element = find(edit.root(), path);
            if (path.size() > DEEPEST || element.attributes().size() + attributes.size() > MOST_ATTRIBUTES) {
                throw ApiException.invalid("the element is too deep or has too many attributes; edit the XML");
            }
            switch (op) {
                case "set" -> attributes.forEach((key, value) -> {
                    if (value.isEmpty()) {
                        edit.remove(element, key);
                    } else {
                        edit.set(element, key, value);
                    }
                });
                case "add" -> edit.append(element, new NewElement(name, attributes.entrySet().stream()
                        .filter(one -> !one.getValue().isEmpty())
                        .map(one -> new Setting(one.getKey(), one.getValue())).toList(), List.of()));
                case "remove" -> edit.remove(sibling(edit.root(), 0));
                case "up" -> edit.swap(sibling(edit.root(), -1), element);
                case "move" -> move(edit, sibling(edit.root(), 0));
                default -> throw ApiException.invalid(
                        "op must be set, add, remove, move, up, add-node, remove-node or fit-votes");
            }
        });
    }

    private void move(ClusterEdit edit, Element element) {
        if (to.isEmpty() || to.size() > DEEPEST || to.getLast() < 0
                || to.size() > path.size() && to.subList(0, path.size()).equals(path)) {
            throw ApiException.invalid("to must be a place outside the element");
        }
        edit.insert(find(edit.root(), to.subList(0, to.size() - 1)), to.getLast(), edit, element);
        edit.remove(element);
    }

    private Element sibling(Element root, int offset) {
        if (path.isEmpty()) {
            throw ApiException.invalid("the root element cannot be moved or removed");
        }
        return find(find(root, path.subList(0, path.size() - 1)), List.of(path.getLast() + offset));
    }

    private static Element find(Element from, List<Integer> path) {
        var element = from;
        for (int index : path) {
            if (index < 0 || index >= element.children().size()) {
                throw ApiException.notFound("element at " + path);
            }
            element = element.children().get(index);
        }
        return element;
    }
}

package org.quorate.tools.ccs.edit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;

/** The XPath by which a person would name an element. */
final class ElementPath {
    private static final List<String> KEYS = List.of("name", "ref", "address", "device", "option", "nodeid", "addr");

    private ElementPath() {}

    /** The path of an element below a root. */
    static String of(Element root, Element element) {
        return below("", List.of(root), element).orElseThrow();
    }

    private static Optional<String> below(String path, List<Element> siblings, Element wanted) {
        for (Element sibling : siblings) {
            if (sibling == wanted) {
                return Optional.of(path + step(sibling, siblings));
            }
        }
        return siblings.stream().flatMap(sibling ->
                below(path + step(sibling, siblings), sibling.children(), wanted).stream()).findFirst();
    }

    /** A name alone where that is enough, else with what tells it from its siblings. */
    private static String step(Element element, List<Element> siblings) {
        var alike = siblings.stream().filter(sibling -> sibling.name().equals(element.name())).toList();
        if (alike.size() == 1) {
            return "/" + element.name();
        }
        return "/" + element.name() + Stream.concat(KEYS.stream(), element.attributes().stream()
                        .map(Element.Attribute::name))
                .filter(key -> tells(key, element, alike))
                .map(key -> "[@" + key + "=\"" + element.attribute(key, "") + "\"]").findFirst()
                .orElseGet(() -> "[" + (alike.indexOf(element) + 1) + "]");
    }

    private static boolean tells(String key, Element element, List<Element> alike) {
        var value = element.attribute(key);
        return value.isPresent() && !value.get().contains("\"") && !value.get().contains("'")
                && alike.stream().filter(other -> other.attribute(key).equals(value)).count() == 1;
    }
}

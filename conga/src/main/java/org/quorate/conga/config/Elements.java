package org.quorate.conga.config;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.Element;

/** Identifies and compares elements across versions of a cluster.conf. */
public final class Elements {

    private Elements() {}

    /** The attributes by name, without config_version. */
    public static SortedMap<String, String> settings(Element element) {
        var settings = new TreeMap<String, String>();
        element.attributes().forEach(one -> settings.put(one.name(), one.value()));
        settings.remove("config_version");
        return settings;
    }

    /** The element and all below it, in document order. */
    public static Stream<Element> descendants(Element element) {
        return Stream.concat(Stream.of(element), element.children().stream().flatMap(Elements::descendants));
    }

    /** The type, and the name if there is one: {@code ip:10.0.0.1}. */
    static String label(Element element) {
        return element.name() + Stream.of("ref", "name", "address", "InstanceName", "SID")
                .flatMap(key -> element.attribute(key).stream()).findFirst().map(name -> ":" + name).orElse("");
    }

    /** The names of the attributes that differ, in the order of the first element, without config_version. */
    static List<String> differing(Element one, Element other) {
        return Stream.concat(one.attributes().stream(), other.attributes().stream()).map(Element.Attribute::name)
                .filter(name -> !name.equals("config_version") && !one.attribute(name).equals(other.attribute(name)))
                .distinct().toList();
    }

    static void assign(ClusterEdit edit, Element element, String name, Optional<String> value) {
        value.ifPresentOrElse(text -> edit.set(element, name, text), () -> edit.remove(element, name));
    }
}

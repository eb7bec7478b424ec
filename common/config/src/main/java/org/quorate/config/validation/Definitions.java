package org.quorate.config.validation;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.quorate.config.xml.Element;

/** The resources that references can mean. Like rgmanager, it accepts a type in any letter case. */
final class Definitions {
    /** By type and name. */
    private final Map<String, Element> shared = new HashMap<>();

    Definitions(Element cluster) {
        cluster.children("rm").flatMap(rm -> rm.children("resources")).flatMap(all -> all.children().stream())
                .forEach(one -> shared.putIfAbsent(typeOf(one) + ":" + ResourceNaming.nameOf(one), one));
    }

    /** What a reference names; any other element itself. */
    Element of(Element resource) {
        return resource.attribute("ref").map(name -> shared.get(typeOf(resource) + ":" + name)).orElse(resource);
    }

    static String typeOf(Element resource) {
        return resource.name().toLowerCase(Locale.ROOT);
    }
}

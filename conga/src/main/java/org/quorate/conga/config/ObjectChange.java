package org.quorate.conga.config;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.xml.Element;
import org.quorate.conga.http.ApiException;

/**
 * A node, device, domain, resource, service or section that differs between two configurations.
 *
 * @param path   identifies it, such as {@code cluster/rm/service:web}
 * @param object its type and name
 * @param kind   {@code added}, {@code changed} or {@code removed}
 */
public record ObjectChange(String path, String object, String kind) {

    /** Their children are objects of their own. */
    private static final Set<String> SECTIONS =
            Set.of("cluster", "clusternodes", "fencedevices", "rm", "failoverdomains", "resources");

    private record Place(Element element, String parent, int index) {}

    /** Layout, comments, the order of objects and config_version do not count. Empty if a text is malformed. */
    public static List<ObjectChange> between(ConfigText older, ConfigText newer) {
        return older.parse().root().flatMap(before -> newer.parse().root()
                .map(after -> between(places(before), places(after)))).orElse(List.of());
    }

    private static List<ObjectChange> between(Map<String, Place> before, Map<String, Place> after) {
        var changes = new ArrayList<ObjectChange>();
        after.forEach((path, place) -> {
            var old = before.get(path);
            if (old == null || !content(old.element()).equals(content(place.element()))) {
                changes.add(new ObjectChange(path, Elements.label(place.element()), old == null ? "added" : "changed"));
            }
        });
        before.forEach((path, place) -> {
            if (!after.containsKey(path) && after.containsKey(place.parent())) {
                changes.add(new ObjectChange(path, Elements.label(place.element()), "removed"));
            }
        });
        return changes;
    }

    /** The newer text with one object as it is in the older. */
    public static ConfigText revert(String path, ConfigText older, ConfigText newer) {
        var change = between(older, newer).stream().filter(one -> one.path().equals(path)).findFirst()
                .orElseThrow(() -> ApiException.notFound("change of " + path));
        var source = ClusterEdit.of(older.bytes()).orElseThrow();
        var old = places(source.root()).get(path);
        return newer.edit(edit -> {
            var places = places(edit.root());
            switch (change.kind()) {
                case "added" -> edit.remove(places.get(path).element());
                case "removed" -> edit.insert(places.get(old.parent()).element(), old.index(), source, old.element());
                default -> restore(edit, places.get(path).element(), source, old.element());
            }
        });
    }

    private static void restore(ClusterEdit edit, Element element, ClusterEdit source, Element old) {
        if (SECTIONS.contains(element.name())) {
            Elements.differing(old, element).forEach(name -> Elements.assign(edit, element, name, old.attribute(name)));
        } else {
            edit.replace(element, source, old);
        }
    }

    private static Map<String, Place> places(Element root) {
        var places = new LinkedHashMap<String, Place>();
        collect("cluster", new Place(root, "", 0), places);
        return places;
    }

    private static void collect(String path, Place place, Map<String, Place> places) {
        places.put(path, place);
        var children = SECTIONS.contains(place.element().name()) ? place.element().children() : List.<Element>of();
        var counts = new HashMap<String, Integer>();
        for (int i = 0; i < children.size(); i++) {
            String label = Elements.label(children.get(i));
            int count = counts.merge(label, 1, Integer::sum);
            collect(path + "/" + label + (count > 1 ? "#" + count : ""), new Place(children.get(i), path, i), places);
        }
    }

    private static List<Object> content(Element element) {
        return List.of(element.name(), Elements.settings(element), SECTIONS.contains(element.name()) ? List.of()
                : element.children().stream().map(ObjectChange::content).toList());
    }
}

package org.quorate.tools.ccs;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Element;

/** How much of a running cluster an update can concern, by the two files alone. */
public enum UpdateScope {
    /** No service and no vote. */
    NOTHING,
    /** It only appends services that have no rules about others. Ties of the running ones may still concern them. */
    PLAIN_ADDITIONS,
    ANYTHING;

    private static final List<String> OF_VOTES = List.of("clusternodes", "cman", "quorumd");
    private static final Set<String> PLAIN =
            Set.of("name", "domain", "autostart", "recovery", "max_restarts", "restart_expire_time");

    static UpdateScope of(ClusterConfig now, ClusterConfig next) {
        if (changes(now.root(), next.root(), OF_VOTES)) {
            return ANYTHING;
        }
        var before = now.root().children("rm").toList();
        var after = next.root().children("rm").toList();
        if (contents(before.stream()).equals(contents(after.stream()))) {
            return NOTHING;
        }
        return before.size() == 1 && after.size() == 1 && appendsPlainServices(before.getFirst(), after.getFirst())
                ? PLAIN_ADDITIONS : ANYTHING;
    }

    /** Whether two files differ in more than the layout of these sections. */
    public static boolean changes(Element now, Element next, Collection<String> sections) {
        return !sections.stream().allMatch(one -> contents(now.children(one)).equals(contents(next.children(one))));
    }

    /** Of two services that claim one resource, the earlier keeps it. So the new ones must come last. */
    private static boolean appendsPlainServices(Element before, Element after) {
        int kept = before.children().size();
        return attributes(before).equals(attributes(after))
                && contents(before.children().stream()).equals(contents(after.children().stream().limit(kept)))
                && after.children().stream().skip(kept).allMatch(added -> added.name().equals("service")
                        && added.attributes().stream().allMatch(one -> PLAIN.contains(one.name())));
    }

    /** Elements without their places in the file. */
    private static List<Object> contents(Stream<Element> elements) {
        return elements.<Object>map(one -> List.of(one.name(), attributes(one), contents(one.children().stream())))
                .toList();
    }

    private static List<List<String>> attributes(Element element) {
        return element.attributes().stream().map(one -> List.of(one.name(), one.value())).toList();
    }
}

package org.quorate.tools.admin.config;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.xml.Element;
import org.quorate.protocol.ccs.Change;

/** The changes that cluster.conf has had since a copy was made, which applying the copy must not undo unasked. */
record LaterChanges(List<Change> history, Versions versions) {
    /** The files of the history. */
    @FunctionalInterface
    interface Versions {
        Element root(int version) throws IOException;
    }

    /**
     * The reason not to apply a copy, if there is one.
     *
     * @param copied the version that the copy names
     * @param isOwn  whether a version was made by applying the same file, which may then be edited further
     */
    Optional<String> undoneBy(Element copy, long copied, Predicate<Change> isOwn, ClusterConfig active)
            throws IOException {
        var wanted = settings(copy);
        var present = settings(active.root());
        if (copied == active.version() || wanted.equals(present)) {
            return Optional.empty();
        }
        var base = history.stream().filter(one -> one.version() == copied || isOwn.test(one))
                .mapToInt(Change::version).max();
        if (base.isEmpty()) {
            return Optional.of("is a copy of version " + copied + ", which this node does not have, and may undo"
                    + " later changes; edit a new copy from 'quorate config show'");
        }
        var before = settings(versions.root(base.getAsInt()));
        if (Stream.concat(before.keySet().stream(), present.keySet().stream())
                .filter(key -> !Objects.equals(before.get(key), present.get(key)))
                .allMatch(key -> Objects.equals(wanted.get(key), present.get(key)))) {
            return Optional.empty();
        }
        return Optional.of("is a copy of version " + base.getAsInt() + ", and would undo later changes, which"
                + " 'quorate config diff " + base.getAsInt() + "' shows; edit a new copy from 'quorate config show'");
    }

    /** Each attribute, and each element's text and predecessor, by its path. The order of resources has a meaning. */
    private static Map<String, String> settings(Element root) {
        var settings = new HashMap<String, String>();
        collect("", root, settings);
        settings.remove("@config_version");
        return settings;
    }

    private static void collect(String path, Element element, Map<String, String> settings) {
        element.attributes().forEach(one -> settings.put(path + "@" + one.name(), one.value()));
        var counts = new HashMap<String, Integer>();
        String previous = "";
        for (var child : element.children()) {
            String label = child.name() + " " + child.attribute("name", child.attribute("ref", ""));
            String own = path + "/" + label + " " + counts.merge(label, 1, Integer::sum);
            settings.put(own, previous + " " + child.text());
            collect(own, child, settings);
            previous = label;
        }
    }
}

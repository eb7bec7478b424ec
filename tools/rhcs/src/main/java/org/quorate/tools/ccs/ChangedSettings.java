package org.quorate.tools.ccs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.agents.SecretParameters;
import org.quorate.config.Secrets;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.Live;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.XmlText;
import org.quorate.system.Paths;

/** The settings that differ between two configurations, and when each takes effect. */
public final class ChangedSettings {
    private static final List<String> KEYS = List.of("name", "nodeid", "ref", "device", "option", "addr", "ip");
    private static final String NODE = "clusternode";

    private final List<Changed> found = new ArrayList<>();
    private final Set<String> described;

    private ChangedSettings(Set<String> described) {
        this.described = described;
    }

    /**
     * One difference.
     *
     * @param where the elements from the root on
     * @param what  has changed
     * @param live  when it takes effect; empty where the schema does not know it
     */
    record Changed(String where, String what, Optional<Live> live) {
        String line() {
            return where + ": " + what + " [" + live.map(Live::toString).orElse("unknown") + "]";
        }
    }

    /** A line for each difference between two well-formed files. */
    public static List<String> lines(Paths paths, byte[] before, byte[] after) {
        return of(paths, before, after).map(Changed::line).toList();
    }

    /** The same without a word on the restarts of resources, which the preview of the services knows better. */
    public static List<String> besidePreview(Paths paths, byte[] before, byte[] after) {
        return of(paths, before, after).map(one -> one.live().orElse(Live.RESOURCE) == Live.RESOURCE
                ? one.where() + ": " + one.what() : one.line()).map(line -> line.replaceFirst("^rm, ", "")).toList();
    }

    private static Stream<Changed> of(Paths paths, byte[] before, byte[] after) {
        return between(ClusterFile.parse(before).root().orElseThrow(), ClusterFile.parse(after).root().orElseThrow(),
                SecretParameters.of(paths).in(XmlText.readable(before) + XmlText.readable(after))).stream();
    }

    /** The differences without credentials, which include the parameters that agents have described as such. */
    static List<Changed> between(Element before, Element after, Set<String> described) {
        var changes = new ChangedSettings(described);
        changes.compare("", Optional.of(Schema.cluster()), before, after);
        return changes.found;
    }

    private void compare(String path, Optional<ElementRule> rule, Element before, Element after) {
        var names = Stream.concat(before.attributes().stream(), after.attributes().stream())
                .map(Element.Attribute::name).distinct().filter(name -> !name.equals("config_version")).toList();
        for (String name : names) {
            var was = before.attribute(name);
            var is = after.attribute(name);
            if (!was.equals(is)) {
                add(path.isEmpty() ? "cluster" : path, name + " " + words(name, was) + " -> " + words(name, is),
                        live(rule, after.name(), name));
            }
        }
        var left = new ArrayList<>(after.children());
        for (var old : before.children()) {
            var same = left.stream().filter(one -> isSame(one, old)).findFirst();
            same.ifPresentOrElse(left::remove, () -> found.add(whole(path, rule, old, after, "removed")));
            same.ifPresent(now -> compare(join(path, now), rule.flatMap(r -> r.child(now.name())), old, now));
        }
        left.forEach(fresh -> found.add(whole(path, rule, fresh, before, "added")));
    }

    private void add(String where, String what, Optional<Live> live) {
        found.add(new Changed(where, what, live));
    }

    /** An element that only one file has; {@code other} is its parent in the other file. */
    private static Changed whole(String path, Optional<ElementRule> parent, Element element, Element other,
            String what) {
        // Nodes come and go while the cluster runs. Only an id that passes to another name needs a restart.
        if (element.name().equals(NODE) && other.children(NODE).map(node -> node.attribute("nodeid"))
                .noneMatch(id -> id.isPresent() && id.equals(element.attribute("nodeid")))) {
            return new Changed(join(path, element), what, Optional.of(Live.NOW));
        }
        var rule = parent.flatMap(one -> one.child(element.name()));
        // What takes longest of its settings is when all of it is in effect.
        var all = lives(rule, element).toList();
        var live = all.stream().filter(one -> one != Live.NEVER).max(Comparator.naturalOrder())
                .or(() -> all.stream().findFirst());
        return new Changed(join(path, element), what, live);
    }

    private static Stream<Live> lives(Optional<ElementRule> rule, Element element) {
        return Stream.concat(
                element.attributes().stream().flatMap(one -> live(rule, element.name(), one.name()).stream()),
                element.children().stream().flatMap(child -> lives(rule.flatMap(r -> r.child(child.name())), child)));
    }

    private static boolean isSame(Element one, Element other) {
        return one.name().equals(other.name()) && key(one).equals(key(other));
    }

    private static Optional<String> key(Element element) {
        return KEYS.stream().flatMap(name -> element.attribute(name).stream()).findFirst();
    }

    private static String join(String path, Element element) {
        var name = element.name() + key(element).map(key -> " " + key).orElse("");
        return path.isEmpty() ? name : path + ", " + name;
    }

    private String words(String name, Optional<String> value) {
        return value.map(text -> Secrets.holdsSecret(name, text, described) ? "..." : '"' + text + '"')
                .orElse("(absent)");
    }

    private static Optional<Live> live(Optional<ElementRule> rule, String element, String attribute) {
        return rule.flatMap(one -> one.attribute(attribute))
                .or(() -> Schema.type(element).flatMap(type -> type.parameter(attribute)))
                .or(() -> Schema.ofAnyResource(attribute))
                .map(AttributeRule::live);
    }
}

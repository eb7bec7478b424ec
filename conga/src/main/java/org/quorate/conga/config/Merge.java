package org.quorate.conga.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.conga.http.ApiException;

/** A three-way merge of a draft with a newer configuration: first by attribute, then by line. */
public record Merge(ConfigText base, ConfigText mine, ConfigText theirs) {
    private static final int MOST_NAMED = 3;

    /** An attribute to which both sides gave different values. A missing one is empty. */
    public record Conflict(String path, String base, String mine, String theirs) {}

    /** An attribute that they changed, of an element that all three have. */
    private record Setting(String element, String name, Optional<String> base, Optional<String> mine,
            Optional<String> theirs) {

        String path() {
            return element + "/@" + name;
        }

        boolean conflicts() {
            return !mine.equals(base) && !mine.equals(theirs);
        }
    }

    public List<Conflict> conflicts() {
        return theirSettings().stream().filter(Setting::conflicts).map(one -> new Conflict(one.path(),
                one.base().orElse(""), one.mine().orElse(""), one.theirs().orElse(""))).toList();
    }

    /**
     * The merged text.
     *
     * @param choices {@code mine} or {@code theirs} for the path of each conflict
     */
    public ConfigText result(Map<String, String> choices) {
        var settings = theirSettings();
        var taken = settings.stream().filter(one -> !one.conflicts() || takesTheirs(one, choices)).toList();
        return byLine(lines(with(base, settings)), lines(with(mine, taken)));
    }

    private static boolean takesTheirs(Setting conflict, Map<String, String> choices) {
        return switch (choices.getOrDefault(conflict.path(), "")) {
            case "mine" -> false;
            case "theirs" -> true;
            default -> throw ApiException.conflict(conflict.path() + " was changed by both; choose a value");
        };
    }

    private List<Setting> theirSettings() {
        var before = byPath(base.root());
        var own = byPath(mine.root());
        var settings = new ArrayList<Setting>();
        byPath(theirs.root()).forEach((path, element) -> {
            if (before.containsKey(path) && own.containsKey(path)) {
                Elements.differing(element, before.get(path)).forEach(name -> settings.add(new Setting(path, name,
                        before.get(path).attribute(name), own.get(path).attribute(name), element.attribute(name))));
            }
        });
        return settings;
    }

    private ConfigText with(ConfigText text, List<Setting> settings) {
        return text.withVersion(theirs.version()).edit(edit -> {
            var elements = byPath(edit.root());
            settings.forEach(one -> Elements.assign(edit, elements.get(one.element()), one.name(), one.theirs()));
        });
    }

    private static Map<String, Element> byPath(Element root) {
        var elements = new TreeMap<String, Element>();
        collect("cluster", root, elements);
        return elements;
    }

    /** Siblings with the same label cannot be told apart, and are left to the merge by line. */
    private static void collect(String path, Element element, Map<String, Element> elements) {
        elements.put(path, element);
        element.children().stream().collect(Collectors.groupingBy(Elements::label)).forEach((label, alike) -> {
            if (alike.size() == 1) {
                collect(path + "/" + label, alike.getFirst(), elements);
            }
        });
    }

    private ConfigText byLine(List<String> original, List<String> own) {
        var deltas = Stream.of(own, lines(theirs))
                .flatMap(side -> ConfigText.compare(original, side).getDeltas().stream())
                .sorted(Comparator.comparingInt(delta -> delta.getSource().getPosition())).toList();
        var merged = new ArrayList<String>();
        int done = 0;
        for (var delta : deltas) {
            int start = delta.getSource().getPosition();
            if (start < done) {
                throw ApiException.conflict(clash(start + 1));
            }
            merged.addAll(original.subList(done, start));
            merged.addAll(delta.getTarget().getLines());
            done = start + delta.getSource().size();
        }
        merged.addAll(original.subList(done, original.size()));
        return new ConfigText(String.join("\n", merged)).wellFormed();
    }

    /** Names the objects that both have changed, or else all that the other change has touched. */
    private String clash(int line) {
        var own = ObjectChange.between(base, mine).stream().map(ObjectChange::path).toList();
        var other = ObjectChange.between(base, theirs);
        var shared = other.stream().filter(one -> own.contains(one.path())).toList();
        String changes = (shared.isEmpty() ? other : shared).stream().limit(MOST_NAMED)
                .map(one -> one.kind() + " " + one.object()).collect(Collectors.joining(", "));
        return "line " + line + " was changed by both" + (changes.isEmpty() ? ""
                : ": the update to version " + theirs.version() + " has " + changes) + "; revert your change there";
    }

    private static List<String> lines(ConfigText config) {
        return List.of(config.text().split("\n", -1));
    }
}

package org.quorate.conga.ccs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Setting;
import org.quorate.conga.cli.Program;
import org.quorate.conga.http.ApiException;

/** A cluster.conf during one edit. The changes refer to the tree as it was read. */
final class Document {
    private static final Pattern STEP = Pattern.compile("(.*?)(?:\\[(\\d{1,6})])?", Pattern.DOTALL);

    private final ClusterEdit edit;
    private final List<String> messages;

    /** The messages are printed once the result is stored. */
    Document(ClusterEdit edit, List<String> messages) {
        this.edit = edit;
        this.messages = messages;
    }

    ClusterEdit edit() {
        return edit;
    }

    Element root() {
        return edit.root();
    }

    void say(String format, Object... values) {
        messages.add(format.formatted(values));
    }

    static Supplier<ApiException> failure(String format, Object... values) {
        return () -> ApiException.invalid(format.formatted(values));
    }

    static Stream<Element> descendants(Element from) {
        return from.children().stream().flatMap(child -> Stream.concat(Stream.of(child), descendants(child)));
    }

    /** The elements at a path such as {@code rm/resources}, where a star is any name, that have these attributes. */
    static List<Element> select(Element from, String path, Map<String, String> attributes) {
        var found = Stream.of(from);
        for (String step : path.split("/")) {
            found = found.flatMap(one -> step.equals("*") ? one.children().stream() : one.children(step));
        }
        return found.filter(one -> attributes.entrySet().stream()
                .allMatch(wanted -> one.attribute(wanted.getKey(), "").equals(wanted.getValue()))).toList();
    }

    static Optional<Element> named(Element from, String path, String name) {
        return select(from, path, Map.of("name", name)).stream().findFirst();
    }

    /** An element by its name. The message for a missing one has a %s for that name. */
    Element require(String path, String name, String message) {
        return named(root(), path, name).orElseThrow(failure(message, name));
    }

    static void requireAbsent(Element from, String path, String name, String message) {
        if (named(from, path, name).isPresent()) {
            throw failure(message, name).get();
        }
    }

    /** Follows a location such as {@code fs[1]:nfsexport}; the indexes begin at 0. */
    static Element locate(Element from, String location, String message) {
        var element = from;
        for (String step : location.isEmpty() ? new String[0] : location.split(":", -1)) {
            var parts = STEP.matcher(step);
            int index = parts.matches() && parts.group(2) != null ? Integer.parseInt(parts.group(2)) : 0;
            element = element.children(parts.group(1)).skip(index).findFirst().orElseThrow(failure(message, location));
        }
        return element;
    }

    /** Adds an element at a path, with any parents that are missing. */
    void add(Element from, String path, Map<String, String> attributes) {
        var steps = path.split("/", 2);
        var parent = from.child(steps[0]);
        if (steps.length == 2 && parent.isPresent()) {
            add(parent.get(), steps[1], attributes);
        } else {
            edit.append(from, build(path, attributes));
        }
    }

    private static NewElement build(String path, Map<String, String> attributes) {
        var steps = path.split("/", 2);
        return steps.length == 2 ? NewElement.of(steps[0]).with(build(steps[1], attributes)) : new NewElement(path,
                attributes.entrySet().stream().map(one -> new Setting(one.getKey(), one.getValue())).toList(),
                List.of());
    }

    /** Gives the element that matches exactly these attributes, or adds one. Its children stay. */
    void put(Element from, String path, Map<String, String> match, Map<String, String> attributes) {
        select(from, path, match).stream().findFirst().ifPresentOrElse(element -> {
            element.attributes().stream().filter(old -> !attributes.containsKey(old.name()))
                    .forEach(old -> edit.remove(element, old.name()));
            attributes.forEach((name, value) -> edit.set(element, name, value));
        }, () -> add(from, path, attributes));
    }

    void remove(Element element) {
        if (element == root()) {
            throw Program.usage("ccs: <cluster> cannot be removed; name an element below it");
        }
        edit.remove(element);
    }

    void removeAll(List<Element> elements, Supplier<ApiException> ifNone) {
        if (elements.isEmpty()) {
            throw ifNone.get();
        }
        elements.forEach(this::remove);
    }

    /** Removes the first element with these attributes. Without any, only an element that has none matches. */
    void removeMatch(String path, Arguments args, int from, String what) {
        var wanted = args.pairs(from);
        remove(select(root(), path, wanted).stream().filter(one -> !wanted.isEmpty() || one.attributes().isEmpty())
                .findFirst().orElseThrow(failure("Unable to find matching %s %s", what,
                        args.words().stream().skip(from).map(word -> "'" + word + "'").toList())));
    }
}

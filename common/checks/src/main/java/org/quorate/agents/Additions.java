package org.quorate.agents;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.xml.Element;

/**
 * The new and changed resources of the services that run on a node. The usual tests excuse whatever an earlier resource
 * may supply. Here the earlier ones have started, so an address or a file that is missing now stays missing.
 */
public record Additions(Element active, Element draft) {
    /** The draft with only those resources, in services without rules. Empty if there are none. */
    public Optional<Element> of(Predicate<String> runsHere) {
        var before = ServiceSettings.allOf(active);
        var after = ServiceSettings.allOf(draft);
        var oldIndex = new RmIndex(active.child("rm").orElse(active));
        var newIndex = new RmIndex(draft.child("rm").orElse(draft));
        Function<String, List<Element>> added = name -> added(after.get(name).use(), newIndex,
                oldIndex.parts(before.get(name).use()).stream().map(Additions::content).collect(Collectors.toSet()));
        Predicate<String> stays = name -> before.containsKey(name) && after.containsKey(name);
        var services = after.values().stream().filter(one -> runsHere.test(one.name()) && stays.test(one.name()))
                // A new or changed dependency may supply something too.
                .filter(one -> before.get(one.name()).after().containsAll(one.after())
                        && one.after().stream().filter(stays).map(added).allMatch(List::isEmpty))
                .map(one -> withoutRules(one.definition(), added.apply(one.name())))
                .filter(service -> !service.children().isEmpty()).toList();
        return draft.child("rm").filter(_ -> !services.isEmpty()).map(rm -> with(draft,
                draft.children().stream().map(one -> one.name().equals("rm") ? with(rm, services) : one).toList()));
    }

    private static List<Element> added(Element parent, RmIndex index, Set<List<String>> started) {
        return parent.children().stream().filter(use -> !use.name().equals("action")).flatMap(use -> {
            var below = added(use, index, started);
            var resource = index.definition(use);
            return use.name().equals(ServiceSettings.PRIMARY) || started.contains(content(resource)) ? below.stream()
                    : Stream.of(with(resource, below));
        }).toList();
    }

    /** An element's name and attributes, without their places in the file. */
    public static List<String> content(Element element) {
        return Stream.concat(Stream.of(element.name()),
                element.attributes().stream().map(one -> one.name() + "=" + one.value()).sorted()).toList();
    }

    private static Element withoutRules(Element service, List<Element> resources) {
        return new Element(service.name(), service.attributes().stream()
                .filter(one -> !List.of("depend", "with", "domain").contains(one.name())).toList(), resources, "",
                service.at());
    }

    private static Element with(Element element, List<Element> children) {
        return new Element(element.name(), element.attributes(), children, element.text(), element.at());
    }
}

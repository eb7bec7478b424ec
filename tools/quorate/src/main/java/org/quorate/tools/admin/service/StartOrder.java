package org.quorate.tools.admin.service;

import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.quorate.config.edit.ClusterEdit;
import org.quorate.config.edit.NewElement;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.xml.Element;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.tools.admin.change.Draft;
import org.quorate.tools.admin.change.WrongInput;

/** The order in which the resources of one service start, and the edit that puts a new one into it. */
record StartOrder(Draft file, String service) {
    private static final int WITHOUT_LEVEL = 1000;

    /** The service's own element, and then all below it. */
    List<Element> elements() throws WrongInput {
        return flat(file.names().service(service)).toList();
    }

    private static Stream<Element> flat(Element parent) {
        return Stream.concat(Stream.of(parent), children(parent).stream().flatMap(StartOrder::flat));
    }

    private static List<Element> children(Element parent) {
        return parent.children().stream().filter(child -> !child.name().equals("action"))
                .sorted(Comparator.comparingInt(child -> level(parent, child.name()))).toList();
    }

    /** The types to which the parent gives a level start first, and the primary's part starts last. */
    private static int level(Element parent, String type) {
        return type.equals(ServiceSettings.PRIMARY) ? WITHOUT_LEVEL + 1
                : Schema.type(isPrimary(parent) ? ServiceName.DEFAULT_TYPE : parent.name()).stream()
                        .flatMap(rule -> rule.children().stream()).filter(child -> child.type().equals(type))
                        .mapToInt(ResourceType.Child::start).filter(level -> level > 0).findFirst()
                        .orElse(WITHOUT_LEVEL);
    }

    private static boolean isPrimary(Element element) {
        return element.name().equals(ServiceSettings.PRIMARY);
    }

    /**
     * The file with a resource that starts right after one of {@link #elements}. A resource restarts if it gets another
     * parent, so that is done only where the levels leave no other way.
     */
    Draft insertAfter(int position, NewElement resource) throws WrongInput {
        var parent = elements().get(position);
        var later = children(parent).stream().filter(child -> !isPrimary(child)).toList();
        var draft = edited(file, position, (edit, at) -> edit.append(at, resource));
        if (later.isEmpty()) {
            return draft;
        }
        if (level(parent, resource.name()) <= level(parent, later.getFirst().name())) {
            return edited(draft, position, (edit, at) -> {
                edit.insert(at, 0, edit, at.children().getLast());
                edit.remove(at.children().getLast());
            });
        }
        for (int moved = 0; moved < later.size(); moved++) {
            draft = edited(draft, position, StartOrder::nestFirstInLast);
        }
        var added = new StartOrder(draft, service).elements().get(position + 1);
        if (!children(added).equals(added.children())) {
            throw new WrongInput("a " + resource.name() + " at that place would change the order of the other"
                    + " resources; nest them with 'quorate config edit'");
        }
        return draft;
    }

    private static void nestFirstInLast(ClusterEdit edit, Element parent) {
        var added = parent.children().getLast();
        var first = children(parent).stream().filter(child -> !child.equals(added)).findFirst().orElseThrow();
        edit.insert(added, added.children().size(), edit, first);
        edit.remove(first);
    }

    private Draft edited(Draft draft, int position, BiConsumer<ClusterEdit, Element> change) throws WrongInput {
        return draft.edited((edit, names) -> change.accept(edit, flat(names.service(service)).toList().get(position)));
    }
}

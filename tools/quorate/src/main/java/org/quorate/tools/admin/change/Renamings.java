package org.quorate.tools.admin.change;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.ServiceName;

/** The services that a draft renames. A new one is the successor of a removed one if it has most of its resources. */
record Renamings(Names before, Names after) {
    /** The steps that carry their orders over. */
    List<Plan.Step> steps() {
        var added = onlyIn(after, before);
        var removed = onlyIn(before, after);
        var steps = new ArrayList<Plan.Step>();
        for (var next : added) {
            var former = removed.stream().filter(old -> continues(next, old)).toList();
            if (former.size() == 1 && added.stream().filter(one -> continues(one, former.getFirst())).count() == 1) {
                steps.add(new Plan.Step(Plan.Action.COPY_ORDERS, Names.nameOf(former.getFirst()).text(), "",
                        Names.nameOf(next).text()));
            }
        }
        return steps;
    }

    /** A virtual machine of another name is another machine. */
    private static List<Element> onlyIn(Names one, Names other) {
        var known = other.serviceElements().map(Names::nameOf).collect(Collectors.toSet());
        return one.serviceElements().filter(service -> service.name().equals(ServiceName.DEFAULT_TYPE)
                && !known.contains(Names.nameOf(service))).toList();
    }

    private static boolean continues(Element next, Element old) {
        var had = resources(old).toList();
        var has = resources(next).toList();
        return had.equals(has) || had.stream().filter(has::contains).count() * 2 > had.size();
    }

    private static Stream<String> resources(Element parent) {
        return parent.children().stream().filter(child -> !child.name().equals("action")).flatMap(child ->
                Stream.concat(Stream.of("ref", "name", "address").flatMap(key -> child.attribute(key).stream())
                        .limit(1).map(name -> child.name() + ":" + name), resources(child)));
    }
}

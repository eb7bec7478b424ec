package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;

/** Reads the constraints of a CIB, and breaks resource sets into pairs. */
public final class Constraints {
    private final Cib cib;
    private final Resources resources;
    private final Notes notes;
    private final List<Constraint> found = new ArrayList<>();

    /** A resource set, or one side of a constraint without sets. */
    private record ResourceSet(List<Resource> members, boolean sequential, Role role, String action, Element element) {
        List<Resource> first() {
            return sequential && !members.isEmpty() ? List.of(members.getFirst()) : members;
        }

        List<Resource> last() {
            return sequential && !members.isEmpty() ? List.of(members.getLast()) : members;
        }
    }

    private Constraints(Cib cib, Resources resources, Notes notes) {
        this.cib = cib;
        this.resources = resources;
        this.notes = notes;
    }

    /** All constraints that have an effect in Pacemaker; the others get a note. */
    public static List<Constraint> read(Cib cib, Resources resources, Notes notes) {
        var reader = new Constraints(cib, resources, notes);
        cib.section("constraints").forEach(reader::read);
        return reader.found;
    }

    private void read(Element element) {
        var origin = Origin.of(element);
        int before = found.size();
        if (element.attribute("rsc").or(() -> element.attribute("first")).or(() -> element.attribute("rsc-pattern"))
                .isEmpty() && element.child("resource_set").isEmpty()) {
            notes.leftOut(origin, "this form of constraint is unknown; run 'cibadmin --upgrade' and import again");
            return;
        }
        switch (element.name()) {
            case "rsc_order" -> order(element, origin);
            case "rsc_colocation" -> colocation(element, origin);
            case "rsc_location" -> location(element, origin);
            case "rsc_ticket" -> unsupported(element, "there are no tickets; make sure that only one site runs it");
            default -> unsupported(element, "this kind of constraint is unknown");
        }
        if (found.size() == before) {
            notes.ignored(origin, "it has no effect: its score is 0, or it names too few existing resources");
        } else if (element.child("lifetime").isPresent()) {
            notes.approximated(origin, "its lifetime is not converted, so it applies at all times");
        }
    }

    private void unsupported(Element element, String why) {
        var sets = Stream.concat(Stream.of(side(element, "rsc", "rsc-role", "")), sets(element).stream());
        found.add(new Constraint.Unsupported(Origin.of(element), sets.flatMap(set -> set.members().stream()).toList(),
                why));
    }

    private void order(Element element, Origin origin) {
        List<ResourceSet> sets = sets(element);
        if (sets.isEmpty()) {
            String action = element.attribute("first-action", "start");
            sets = List.of(side(element, "first", "", action),
                    side(element, "then", "", element.attribute("then-action", action)));
        }
        for (int i = 0; i < sets.size(); i++) {
            ResourceSet set = sets.get(i);
            if (set.sequential()) {
                Element kind = set.element().attribute("kind").isPresent() ? set.element() : element;
                chain(set.members(), (first, then) -> found.add(order(kind, origin, first, set, then, set)));
            }
            if (i + 1 < sets.size()) {
                ResourceSet next = sets.get(i + 1);
                pairs(set.last(), next.first(), (a, b) -> found.add(order(element, origin, a, set, b, next)));
                if (set.last().size() > 1 && !Values.truth(set.element().attribute("require-all", ""), true)) {
                    notes.approximated(origin, "it waits for all resources of a set, not for any one of them");
                }
            }
        }
    }

    private static Constraint order(Element element, Origin origin, Resource first, ResourceSet firstSet,
            Resource then, ResourceSet thenSet) {
        boolean mandatory = element.attribute("kind")
                .map(kind -> !kind.equalsIgnoreCase("Optional") && !kind.equalsIgnoreCase("Serialize"))
                .orElseGet(() -> Score.parse(element.attribute("score", "")).orElse(1) != 0);
        return new Constraint.Order(origin, first, firstSet.action(), then, thenSet.action(), mandatory,
                Values.truth(element.attribute("symmetrical", ""), true));
    }

    /** Within a set, each resource follows the one before it. Between sets, each set follows the one after it. */
    private void colocation(Element element, Origin origin) {
        int score = Score.parse(element.attribute("score", "")).orElse(0);
        List<ResourceSet> sets = sets(element);
        if (sets.isEmpty()) {
            sets = List.of(side(element, "rsc", "rsc-role", ""), side(element, "with-rsc", "with-rsc-role", ""));
        }
        for (int i = 0; i < sets.size(); i++) {
            ResourceSet set = sets.get(i);
            if (set.sequential()) {
                within(set, origin, Score.parse(set.element().attribute("score", "")).orElse(score));
            }
            if (i + 1 < sets.size() && score != 0) {
                ResourceSet next = sets.get(i + 1);
                pairs(set.first(), next.last(), (follower, leader) -> found.add(
                        new Constraint.Colocation(origin, follower, set.role(), leader, next.role(), score)));
            }
        }
        if (!element.attribute("node-attribute", "#uname").equals("#uname")) {
            if (score < 0) {
                notes.dropped(origin, Score.isAbsolute(score), "its resources are kept on different nodes only, which"
                        + " may have the same node-attribute; separate them by failover domains");
            } else {
                notes.approximated(origin, "it means the same node, not any with the same node-attribute");
            }
        }
    }

    private void within(ResourceSet set, Origin origin, int score) {
        BiConsumer<Resource, Resource> add = (leader, follower) ->
                found.add(new Constraint.Colocation(origin, follower, set.role(), leader, set.role(), score));
        List<Resource> members = set.members();
        if (score > 0) {
            chain(set.element().attribute("ordering", "group").equalsIgnoreCase("group") ? members
                    : members.reversed(), add);
        } else if (score < 0) {
            for (int i = 1; i < members.size(); i++) {
                pairs(members.subList(0, i), List.of(members.get(i)), add);
            }
        }
    }

    private void location(Element element, Origin origin) {
        var sets = new ArrayList<>(sets(element));
        sets.add(side(element, "rsc", "role", ""));
        Optional<String> pattern = element.attribute("rsc-pattern");
        if (pattern.isPresent()) {
            boolean inverted = pattern.get().startsWith("!");
            Optional<Predicate<String>> test = cib.pattern(pattern.get().substring(inverted ? 1 : 0));
            if (test.isEmpty()) {
                unsupported(element, "its rsc-pattern cannot be read");
                return;
            }
            cib.budget().steps(resources.all().size());
            sets.add(new ResourceSet(resources.all().stream()
                    .filter(resource -> resource.top().equals(resource) && test.get().test(resource.id()) != inverted)
                    .toList(), false, Role.of(element.attribute("role", "")), "", element));
        }
        List<Rule> rules = Rule.of(cib, element);
        for (ResourceSet set : sets) {
            Role role = set.role() == Role.STARTED ? Role.of(element.attribute("role", "")) : set.role();
            cib.budget().items((long) set.members().size() * rules.size());
            set.members().forEach(resource -> rules.forEach(rule ->
                    found.add(new Constraint.Location(origin, resource, rule.role().orElse(role), rule))));
        }
    }

    private ResourceSet side(Element element, String attribute, String role, String action) {
        return new ResourceSet(element.attribute(attribute).map(id -> named(element, id)).orElse(List.of()), false,
                Role.of(element.attribute(role, "")), action.toLowerCase(Locale.ROOT), element);
    }

    private List<ResourceSet> sets(Element constraint) {
        return constraint.children("resource_set").map(cib::resolved).map(set -> new ResourceSet(
                set.children("resource_ref").flatMap(ref -> named(constraint, ref.attribute("id", "")).stream())
                        .toList(),
                Values.truth(set.attribute("sequential", ""), true), Role.of(set.attribute("role", "")),
                set.attribute("action", "start").toLowerCase(Locale.ROOT), set)).toList();
    }

    private List<Resource> named(Element constraint, String id) {
        cib.budget().items(1);
        List<Resource> named = resources.named(id);
        if (named.isEmpty() && constraint.child("resource_set").isPresent()) {
            notes.approximated(Origin.of(constraint), "it names " + id + ", which does not exist");
        }
        return named;
    }

    private static void chain(List<Resource> members, BiConsumer<Resource, Resource> action) {
        for (int i = 1; i < members.size(); i++) {
            action.accept(members.get(i - 1), members.get(i));
        }
    }

    private void pairs(List<Resource> some, List<Resource> others, BiConsumer<Resource, Resource> action) {
        cib.budget().items((long) some.size() * others.size());
        some.forEach(one -> others.forEach(other -> action.accept(one, other)));
    }
}

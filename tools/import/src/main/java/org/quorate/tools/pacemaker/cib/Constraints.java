package org.quorate.tools.pacemaker.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;

/** Reads the constraints of a CIB, and breaks resource sets into pairs. */
public final class Constraints {
    private static final String INSTANCE = "(.+):[0-9]+";
    private static final String COPIES_IN_SET = "a unique clone cannot be converted in a resource set; write one"
            + " constraint for each pair";

    private final Cib cib;
    private final Resources resources;
    private final Notes notes;
    private final List<Constraint> found = new ArrayList<>();

    /** A resource set, or one side of a constraint without sets. */
    private record ResourceSet(List<Resource> members, boolean sequential, Role role, String action, Part element) {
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
        cib.section("constraints", _ -> true).forEach(reader::read);
        return reader.found;
    }

    private void read(Part element) {
        Origin origin = element.origin();
        int before = found.size();
        if (Stream.of("rsc", "first", "rsc-pattern").allMatch(name -> element.written().attribute(name).isEmpty())
                && !element.has("resource_set")) {
            notes.leftOut(origin, "this form of constraint is unknown; run 'cibadmin --upgrade' and import again");
            element.reported();
            return;
        }
        if (namesLostInstance(element)) {
            unsupported(element, "it names one instance of a clone, and no rule can; use a failover domain");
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
            element.reported();
        } else if (element.has("lifetime")) {
            notes.approximated(origin, "its lifetime is not converted, so it applies at all times");
            element.children("lifetime").forEach(Part::reported);
        }
    }

    /** Only the instances that become services of their own can be named. */
    private boolean namesLostInstance(Part constraint) {
        return Stream.of("rsc", "with-rsc", "first", "then").flatMap(side -> id(constraint, side).stream())
                .anyMatch(id -> id.matches(INSTANCE) && resources.named(id).isEmpty()
                        && !resources.named(id.replaceFirst(INSTANCE, "$1")).isEmpty());
    }

    private static Optional<String> id(Part constraint, String side) {
        return constraint.attribute(side)
                .map(id -> id + constraint.attribute(side + "-instance").map(number -> ":" + number).orElse(""));
    }

    /** Whether it has several instances of one unique clone, of which Pacemaker would ask only for any one. */
    private static boolean hasCopies(ResourceSet set) {
        List<Copies> copies = set.members().stream().flatMap(member -> member.copies().stream()).toList();
        return Set.copyOf(copies).size() < copies.size();
    }

    private void unsupported(Part element, String why) {
        var sides = Stream.of("rsc", "then").flatMap(side -> element.attribute(side).stream())
                .map(id -> resources.named(id).isEmpty() ? id.replaceFirst(INSTANCE, "$1") : id)
                .map(id -> new ResourceSet(named(element, id), false, Role.STARTED, "", element));
        var sets = Stream.concat(sides, sets(element, false).stream());
        found.add(new Constraint.Unsupported(element.origin(), sets.flatMap(set -> set.members().stream()).toList(),
                why));
        element.reported();
    }

    private void order(Part element, Origin origin) {
        List<ResourceSet> sets = sets(element, true);
        if (sets.stream().anyMatch(Constraints::hasCopies)) {
            unsupported(element, COPIES_IN_SET);
            return;
        }
        if (sets.isEmpty()) {
            String action = element.attribute("first-action", "start");
            sets = List.of(side(element, "first", Role.STARTED, action),
                    side(element, "then", Role.STARTED, element.attribute("then-action", action)));
        }
        var whole = Strength.of(element, new Strength(true, true));
        for (int i = 0; i < sets.size(); i++) {
            ResourceSet set = sets.get(i);
            if (set.sequential()) {
                var own = Strength.of(set.element(), whole);
                chain(set.members(), (first, then) -> found.add(own.order(origin, first, set, then, set)));
            }
            boolean any = !set.element().equals(element) && !set.element().is("require-all", true);
            if (i + 1 < sets.size()) {
                ResourceSet next = sets.get(i + 1);
                pairs(set.last(), next.first(), (a, b) -> found.add(whole.order(origin, a, set, b, next)));
                if (hasCopies(set)) {
                    notes.approximated(origin, "what follows a unique clone stays down unless all of its instances"
                            + " run, not just one of them");
                } else if (any && set.last().size() > 1) {
                    notes.approximated(origin, "what follows a set stays down unless all of its resources run, not"
                            + " just one of them");
                }
            }
        }
    }

    /** The kind of an order. A set may have its own. */
    private record Strength(boolean mandatory, boolean symmetrical) {
        static Strength of(Part element, Strength otherwise) {
            return new Strength(element.word("kind", "mandatory", "optional", "serialize").map("mandatory"::equals)
                    .or(() -> element.number("score").map(score -> score != 0)).orElse(otherwise.mandatory),
                    element.is("symmetrical", otherwise.symmetrical));
        }

        Constraint order(Origin origin, Resource first, ResourceSet firstSet, Resource then, ResourceSet thenSet) {
            return new Constraint.Order(origin, first, firstSet.action(), then, thenSet.action(), mandatory,
                    symmetrical);
        }
    }

    /** Within a set, each resource follows the one before it. Between sets, each set follows the one after it. */
    private void colocation(Part element, Origin origin) {
        int score = element.number("score").orElse(0);
        List<ResourceSet> sets = sets(element, false);
        if (sets.stream().anyMatch(Constraints::hasCopies)) {
            unsupported(element, COPIES_IN_SET);
            return;
        }
        if (sets.isEmpty()) {
            sets = List.of(side(element, "rsc", role(element, "rsc-role"), ""),
                    side(element, "with-rsc", role(element, "with-rsc-role"), ""));
        }
        if (score > 0 && hasCopies(sets.getLast())) {
            unsupported(element, "'with' cannot mean any one of the services that a unique clone becomes");
            return;
        }
        for (int i = 0; i < sets.size(); i++) {
            ResourceSet set = sets.get(i);
            if (set.sequential()) {
                within(set, element, set.element().number("score").orElse(score));
            }
            if (i + 1 < sets.size() && score != 0) {
                ResourceSet next = sets.get(i + 1);
                pairs(set.first(), next.last(),
                        (follower, leader) -> colocate(element, follower, set, leader, next, score));
            }
        }
        if (!isByName(element)) {
            if (score < 0) {
                notes.dropped(origin, Score.isAbsolute(score), "its resources are kept on different nodes only, which"
                        + " may have the same node-attribute; separate them by failover domains");
            } else {
                notes.approximated(origin, "its follower runs only on the very node of its leader, and stays down if"
                        + " only another with the same node-attribute could take it");
            }
        }
    }

    private void within(ResourceSet set, Part constraint, int score) {
        BiConsumer<Resource, Resource> add = (leader, follower) ->
                colocate(constraint, follower, set, leader, set, score);
        List<Resource> members = set.members();
        if (score > 0) {
            chain(set.element().word("ordering", "group", "listed").orElse("group").equals("group") ? members
                    : members.reversed(), add);
        } else if (score < 0) {
            for (int i = 1; i < members.size(); i++) {
                pairs(members.subList(0, i), List.of(members.get(i)), add);
            }
        }
    }

    private void colocate(Part constraint, Resource follower, ResourceSet followerSet, Resource leader,
            ResourceSet leaderSet, int score) {
        found.add(new Constraint.Colocation(constraint.origin(), follower, followerSet.role(), leader, leaderSet.role(),
                score, constraint.is("influence", follower.isCritical()), isByName(constraint)));
    }

    private static boolean isByName(Part colocation) {
        return colocation.attribute("node-attribute", "#uname").equals("#uname");
    }

    private void location(Part element, Origin origin) {
        Role common = role(element, "role");
        var sets = new ArrayList<>(sets(element, false));
        sets.add(side(element, "rsc", common, ""));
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
                    .filter(resource -> resource.top().equals(resource)
                            && test.get().test(resource.element().origin().id()) != inverted)
                    .toList(), false, common, "", element));
        }
        String discovery = element.word("resource-discovery", "always", "never", "exclusive").orElse("always");
        if (!discovery.equals("always")) {
            notes.approximated(origin, "despite resource-discovery, rgmanager may call the agent on any node, to stop"
                    + " leftovers when it starts");
        }
        List<Rule> rules = Rule.of(cib, element);
        for (ResourceSet set : sets) {
            Role role = set.role() == Role.STARTED ? common : set.role();
            cib.budget().items((long) set.members().size() * rules.size());
            set.members().forEach(resource -> rules.forEach(rule -> found.add(new Constraint.Location(origin, resource,
                    rule.role().orElse(role), rule, discovery.equals("exclusive")))));
        }
    }

    private static Role role(Part element, String attribute) {
        return element.attribute(attribute, Role::parse).orElse(Role.STARTED);
    }

    private ResourceSet side(Part element, String attribute, Role role, String action) {
        return new ResourceSet(id(element, attribute).map(id -> named(element, id)).orElse(List.of()), false,
                role, action.toLowerCase(Locale.ROOT), element);
    }

    /** The sets of an order have actions, and the others have roles. */
    private List<ResourceSet> sets(Part constraint, boolean order) {
        return constraint.children("resource_set").map(cib::resolved).map(set -> new ResourceSet(
                set.children("resource_ref").flatMap(ref -> named(constraint, ref.attribute("id", "")).stream())
                        .toList(),
                set.is("sequential", true), order ? Role.STARTED : role(set, "role"),
                order ? set.attribute("action", "start").toLowerCase(Locale.ROOT) : "", set)).toList();
    }

    private List<Resource> named(Part constraint, String id) {
        cib.budget().items(1);
        List<Resource> named = resources.named(id);
        if (named.isEmpty() && constraint.has("resource_set")) {
            notes.approximated(constraint.origin(), "it names " + id + ", which does not exist");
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

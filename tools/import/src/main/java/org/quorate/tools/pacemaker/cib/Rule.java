package org.quorate.tools.pacemaker.cib;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The condition and score of a location constraint. */
public final class Rule {
    private final Budget budget;
    private final Condition condition;
    private final Weight weight;
    private final Optional<String> node;
    private final SortedSet<String> attributes = new TreeSet<>();
    private boolean evaluable = true;

    /** What holds for some nodes. */
    private sealed interface Condition {}

    /** An {@code expression}. */
    private record Comparison(String attribute, String operation, String value, String type) implements Condition {}

    /** A {@code rule}, of whose parts all must hold, or any. */
    private record Junction(boolean any, List<Condition> parts) implements Condition {}

    /** A condition on something else than node attributes. */
    private record Unknown() implements Condition {}

    /** The score where the condition holds, or the node attribute that has it, and the role that gets it. */
    private record Weight(int score, Optional<String> attribute, Optional<Role> role) {}

    private Rule(Budget budget, Condition condition, Weight weight, Optional<String> node) {
        this.budget = budget;
        this.condition = condition;
        this.weight = weight;
        this.node = node;
        weight.attribute().ifPresent(attributes::add);
        inspect(condition);
    }

    /** The rules of an {@code rsc_location}, or the one that its {@code node} stands for. */
    static List<Rule> of(Cib cib, Part location) {
        Optional<String> node = location.attribute("node");
        if (node.isPresent()) {
            return List.of(new Rule(cib.budget(), new Comparison("#uname", "eq", node.get(), "string"),
                    new Weight(location.number("score").orElse(0), Optional.empty(), Optional.empty()), node));
        }
        return location.children("rule").map(cib::resolved).flatMap(rule -> {
            var weight = new Weight(rule.number("score").orElse(0), rule.attribute("score-attribute"),
                    rule.attribute("role", Role::parse));
            return byAttribute(condition(rule, cib.budget()), weight)
                    .map(condition -> new Rule(cib.budget(), condition, weight, Optional.empty()));
        }).toList();
    }

    private static Condition condition(Part part, Budget budget) {
        budget.items(1);
        if (part.name().equals("rule") && part.written().attribute("id-ref").isEmpty()) {
            boolean any = part.word("boolean-op", "and", "or").or(() -> part.word("boolean_op", "and", "or"))
                    .filter("or"::equals).isPresent();
            List<Condition> parts = part.children(_ -> true).stream().map(child -> condition(child, budget)).toList();
            return new Junction(any && !parts.isEmpty(), parts);
        }
        String attribute = part.attribute("attribute", "");
        Optional<String> operation = part.word("operation", "defined", "not_defined", "eq", "ne", "lt", "lte", "gt",
                "gte");
        // %1 is a group of rsc-pattern, and a value-source is a parameter or option of the resource.
        if (!part.name().equals("expression") || operation.isEmpty() || attribute.contains("%")
                || !part.attribute("value-source", "literal").equals("literal")) {
            part.reported();
            return new Unknown();
        }
        return new Comparison(attribute, operation.get(), part.attribute("value", ""),
                part.word("type", "string", "number", "integer", "version")
                        .orElse(operation.get().matches("eq|ne") ? "string" : "number"));
    }

    /** A ban for any of several reasons is the same as one ban for each attribute, and those can be converted. */
    private static Stream<Condition> byAttribute(Condition condition, Weight weight) {
        if (!(condition instanceof Junction(boolean any, var parts)) || !any || weight.score() != -Score.INFINITY) {
            return Stream.of(condition);
        }
        return parts.stream().collect(Collectors.groupingBy(
                part -> part instanceof Comparison comparison ? comparison.attribute() : "", LinkedHashMap::new,
                Collectors.toList())).values().stream().map(some -> new Junction(true, some));
    }

    private void inspect(Condition part) {
        switch (part) {
            case Junction junction -> junction.parts().forEach(this::inspect);
            case Comparison comparison -> attributes.add(comparison.attribute());
            case Unknown _ -> evaluable = false;
        }
    }

    /** Whether node attributes alone decide it, and not a date, for example. */
    public boolean isEvaluable() {
        return evaluable;
    }

    /** The node attributes that it reads. */
    public List<String> attributes() {
        return List.copyOf(attributes);
    }

    /** Its score; 0 if that comes from a node attribute. */
    public int score() {
        return weight.score();
    }

    /** The node, if the constraint names one instead of having a rule. */
    public Optional<String> node() {
        return node;
    }

    Optional<Role> role() {
        return weight.role();
    }

    /** The score for a node with these attributes; empty if the condition is false. */
    public OptionalInt score(Function<String, Optional<String>> values) {
        if (!holds(condition, values)) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(weight.attribute()
                .map(name -> Score.parse(values.apply(name).orElse("-INFINITY")).orElse(0)).orElseGet(this::score));
    }

    private boolean holds(Condition part, Function<String, Optional<String>> values) {
        budget.steps(1);
        Predicate<Condition> holds = child -> holds(child, values);
        return switch (part) {
            case Junction(boolean any, var parts) -> any ? parts.stream().anyMatch(holds)
                    : parts.stream().allMatch(holds);
            case Comparison comparison -> compare(comparison, values.apply(comparison.attribute()));
            case Unknown _ -> false;
        };
    }

    private static boolean compare(Comparison comparison, Optional<String> actual) {
        String operation = comparison.operation();
        if (operation.equals("defined") || operation.equals("not_defined")) {
            return actual.isPresent() == operation.equals("defined");
        }
        if (actual.isEmpty()) {
            return operation.equals("ne");
        }
        int order = order(actual.get(), comparison.value(), comparison.type());
        return switch (operation) {
            case "eq" -> order == 0;
            case "ne" -> order != 0;
            case "lt" -> order < 0;
            case "lte" -> order <= 0;
            case "gt" -> order > 0;
            default -> order >= 0;
        };
    }

    private static int order(String one, String other, String type) {
        String number = "[+-]?[0-9]{1,30}(\\.[0-9]{1,30})?";
        String version = "[0-9]{1,9}(\\.[0-9]{1,9}){0,9}";
        if (type.equals("version") && one.matches(version) && other.matches(version)) {
            return Arrays.compare(version(one), version(other));
        }
        if (!type.equals("string") && one.matches(number) && other.matches(number)) {
            return new BigDecimal(one).compareTo(new BigDecimal(other));
        }
        return one.compareToIgnoreCase(other);
    }

    private static int[] version(String text) {
        return Arrays.copyOf(Arrays.stream(text.split("\\.")).mapToInt(Integer::parseInt).toArray(), 10);
    }
}

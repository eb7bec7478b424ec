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
import org.quorate.config.xml.Element;

/** The condition and score of a location constraint. */
public final class Rule {
    private final Budget budget;
    private final Element element;
    private final SortedSet<String> attributes = new TreeSet<>();
    private boolean evaluable = true;

    private Rule(Budget budget, Element element) {
        this.budget = budget;
        this.element = element;
        element.attribute("score-attribute").ifPresent(attributes::add);
        if (element.name().equals("rule")) {
            inspect(element);
        } else {
            attributes.add("#uname");
        }
    }

    /** The rules of an {@code rsc_location}, or the one that its {@code node} stands for. */
    static List<Rule> of(Cib cib, Element location) {
        return location.attribute("node").isPresent() ? List.of(new Rule(cib.budget(), location))
                : location.children("rule").map(cib::resolved).flatMap(rule -> byAttribute(rule, cib.budget()))
                        .map(rule -> new Rule(cib.budget(), rule)).toList();
    }

    /** A ban for any of several reasons is the same as one ban for each attribute, and those can be converted. */
    private static Stream<Element> byAttribute(Element rule, Budget budget) {
        if (!needsAnyPart(rule) || Score.parse(rule.attribute("score", "")).orElse(0) != -Score.INFINITY) {
            return Stream.of(rule);
        }
        budget.items(rule.children().size());
        return rule.children().stream().collect(Collectors.groupingBy(part -> part.attribute("attribute", ""),
                LinkedHashMap::new, Collectors.toList())).values().stream()
                .map(parts -> new Element(rule.name(), rule.attributes(), parts, "", rule.at()));
    }

    private static boolean needsAnyPart(Element rule) {
        return rule.attribute("boolean-op", rule.attribute("boolean_op", "")).equalsIgnoreCase("or")
                && !rule.children().isEmpty();
    }

    private void inspect(Element part) {
        budget.steps(1);
        switch (part.name()) {
            case "rule" -> {
                evaluable &= part.attribute("id-ref").isEmpty();
                part.children().forEach(this::inspect);
            }
            case "expression" -> {
                String attribute = part.attribute("attribute", "");
                // %1 is a group of rsc-pattern, and a value-source is a parameter or option of the resource.
                evaluable &= !attribute.contains("%") && part.attribute("value-source", "literal").equals("literal");
                attributes.add(attribute);
            }
            default -> evaluable = false;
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
        return Score.parse(element.attribute("score", "")).orElse(0);
    }

    /** The node, if the constraint names one instead of having a rule. */
    public Optional<String> node() {
        return element.attribute("node");
    }

    Optional<Role> role() {
        return element.attribute("role").map(Role::of);
    }

    /** The score for a node with these attributes; empty if the condition is false. */
    public OptionalInt score(Function<String, Optional<String>> node) {
        boolean holds = node().map(name -> node.apply("#uname").filter(name::equalsIgnoreCase).isPresent())
                .orElseGet(() -> holds(element, node));
        if (!holds) {
            return OptionalInt.empty();
        }
        return OptionalInt.of(element.attribute("score-attribute")
                .map(name -> Score.parse(node.apply(name).orElse("-INFINITY")).orElse(0)).orElseGet(this::score));
    }

    private boolean holds(Element part, Function<String, Optional<String>> node) {
        budget.steps(1);
        if (part.name().equals("expression")) {
            return compare(part, node.apply(part.attribute("attribute", "")));
        }
        Predicate<Element> holds = child -> holds(child, node);
        return needsAnyPart(part) ? part.children().stream().anyMatch(holds) : part.children().stream().allMatch(holds);
    }

    private static boolean compare(Element expression, Optional<String> actual) {
        String operation = expression.attribute("operation", "");
        if (operation.equals("defined") || operation.equals("not_defined")) {
            return actual.isPresent() == operation.equals("defined");
        }
        if (actual.isEmpty()) {
            return operation.equals("ne");
        }
        boolean equality = operation.equals("eq") || operation.equals("ne");
        int order = order(actual.get(), expression.attribute("value", ""),
                expression.attribute("type", equality ? "string" : "number"));
        return switch (operation) {
            case "eq" -> order == 0;
            case "ne" -> order != 0;
            case "lt" -> order < 0;
            case "lte" -> order <= 0;
            case "gt" -> order > 0;
            case "gte" -> order >= 0;
            default -> false;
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

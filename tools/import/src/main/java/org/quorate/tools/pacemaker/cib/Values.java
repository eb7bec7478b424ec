package org.quorate.tools.pacemaker.cib;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The name-value pairs of an element, from all its sets of one kind. Asking for a pair counts as reading it. */
public final class Values {
    /** No pairs. */
    public static final Values NONE = of(Map.of());

    private static final Set<String> TRUE = Set.of("true", "on", "yes", "y", "1");
    private static final Set<String> FALSE = Set.of("false", "off", "no", "n", "0");

    /** In the order of the file. */
    private final Map<String, Value> pairs;
    /** Whether there is also a set that applies only under a rule; its pairs are not included. */
    private final boolean conditional;

    /** A value, and the actions that mark it, and those that it overrides, as read in the CIB. */
    record Value(String text, List<Runnable> marks) {
        Value overriding(Value other) {
            return new Value(text, Stream.concat(marks.stream(), other.marks.stream()).toList());
        }

        String read() {
            marks.forEach(Runnable::run);
            return text;
        }
    }

    Values(Map<String, Value> pairs, boolean conditional) {
        this.pairs = pairs;
        this.conditional = conditional;
    }

    /** Pairs that are not in the CIB, or are read already. */
    public static Values of(Map<String, String> texts) {
        var pairs = new LinkedHashMap<String, Value>();
        texts.forEach((name, text) -> pairs.put(name, new Value(text, List.of())));
        return new Values(pairs, false);
    }

    /** A truth value as Pacemaker spells it. */
    static Optional<Boolean> truth(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        return TRUE.contains(word) || FALSE.contains(word) ? Optional.of(TRUE.contains(word)) : Optional.empty();
    }

    /** The names in the order of the file. Listing them reads nothing. */
    public List<String> names() {
        return List.copyOf(pairs.keySet());
    }

    /** All pairs in the order of the file. */
    public Map<String, String> all() {
        var all = new LinkedHashMap<String, String>();
        pairs.forEach((name, value) -> all.put(name, value.read()));
        return all;
    }

    /** The value of a name. */
    public Optional<String> get(String name) {
        return get(name, _ -> true);
    }

    /** The value of a name, if it passes a test. Another value stays unread. */
    public Optional<String> get(String name, Predicate<String> understood) {
        return Optional.ofNullable(pairs.get(name)).filter(value -> understood.test(value.text())).map(Value::read);
    }

    /** The value of a name in lower case, or the default. */
    public String word(String name, String otherwise) {
        return get(name).orElse(otherwise).strip().toLowerCase(Locale.ROOT);
    }

    /** A truth value, or the default. */
    public boolean is(String name, boolean otherwise) {
        return get(name, text -> truth(text).isPresent()).flatMap(Values::truth).orElse(otherwise);
    }

    /** A score or count. */
    public OptionalInt number(String name) {
        return Score.parse(get(name, text -> Score.parse(text).isPresent()).orElse(""));
    }

    /** Whether values are missing here: they depend on a rule, or cibsecret keeps them in files. */
    public boolean isIncomplete() {
        return conditional || pairs.values().stream().anyMatch(value -> value.text().equals("lrm://"));
    }

    /** The names that are not among the given ones, for the caller to pass on or report. They count as read. */
    public List<String> namesBesides(Set<String> known) {
        List<String> others = names().stream().filter(name -> !known.contains(name)).toList();
        others.forEach(this::get);
        return others;
    }

    /** These pairs, and the fallback's where a name is missing. */
    public Values or(Values fallback) {
        if (fallback.pairs.isEmpty() && !fallback.conditional) {
            return this;
        }
        var merged = new LinkedHashMap<>(pairs);
        fallback.pairs.forEach((name, value) -> merged.merge(name, value, Value::overriding));
        return new Values(merged, conditional || fallback.conditional);
    }

    /** One pair under another name, and no other. */
    public Values only(String name, String newName) {
        return pairs.containsKey(name) ? new Values(Map.of(newName, pairs.get(name)), false) : NONE;
    }

    /** The pairs whose names fail a test. */
    Values without(Predicate<String> unwanted) {
        var kept = new LinkedHashMap<>(pairs);
        kept.keySet().removeIf(unwanted);
        return new Values(kept, conditional);
    }

    /** Counts a copy of the values against the budget. */
    void charge(Budget budget) {
        pairs.values().forEach(value -> budget.text(value.text()));
    }

    /** The same as Pacemaker's own options, whose names have changed over time: in today's spelling. */
    Values asOptions() {
        var renamed = new LinkedHashMap<String, Value>();
        pairs.forEach((name, value) -> renamed.merge(current(name.replace('_', '-')), value, Value::overriding));
        return new Values(renamed, conditional);
    }

    private static String current(String option) {
        if (option.startsWith("master-")) {
            return "promoted-" + option.substring("master-".length());
        }
        return option.startsWith("stonith-") ? "fencing-" + option.substring("stonith-".length()) : option;
    }
}

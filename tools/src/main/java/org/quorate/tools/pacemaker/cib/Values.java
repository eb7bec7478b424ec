package org.quorate.tools.pacemaker.cib;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.tools.pacemaker.output.Origin;

/**
 * The name-value pairs of an element, from all its sets of one kind.
 *
 * @param all         in the order of the file
 * @param conditional the sets that apply only under a rule; their pairs are not included
 */
public record Values(Map<String, String> all, List<Origin> conditional) {
    /** No pairs. */
    public static final Values NONE = new Values(Map.of(), List.of());

    private static final Set<String> TRUE = Set.of("true", "on", "yes", "y", "1");
    private static final Set<String> FALSE = Set.of("false", "off", "no", "n", "0");

    public Values {
        all = Collections.unmodifiableMap(all);
        conditional = List.copyOf(conditional);
    }

    /** A truth value as Pacemaker spells it. */
    public static boolean truth(String text, boolean otherwise) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        return TRUE.contains(word) || otherwise && !FALSE.contains(word);
    }

    /** The value of a name. */
    public Optional<String> get(String name) {
        return Optional.ofNullable(all.get(name));
    }

    /** The value of a name in lower case, or the default. */
    public String word(String name, String otherwise) {
        return all.getOrDefault(name, otherwise).strip().toLowerCase(Locale.ROOT);
    }

    /** A truth value, or the default. */
    public boolean is(String name, boolean otherwise) {
        return truth(all.getOrDefault(name, ""), otherwise);
    }

    /** A score or count. */
    public OptionalInt number(String name) {
        return Score.parse(all.getOrDefault(name, ""));
    }

    /** Whether values are missing here: they depend on a rule, or cibsecret keeps them in files. */
    public boolean isIncomplete() {
        return !conditional.isEmpty() || all.containsValue("lrm://");
    }

    /** The names that are not among the given ones. */
    public List<String> namesBesides(Set<String> known) {
        return all.keySet().stream().filter(name -> !known.contains(name)).toList();
    }

    /** These pairs, and the fallback's where a name is missing. */
    public Values or(Values fallback) {
        if (fallback.all.isEmpty() && fallback.conditional.isEmpty()) {
            return this;
        }
        var merged = new LinkedHashMap<>(all);
        fallback.all.forEach(merged::putIfAbsent);
        return new Values(merged, Stream.concat(conditional.stream(), fallback.conditional.stream()).toList());
    }

    /** The same as Pacemaker's own options, whose names have changed over time: in today's spelling. */
    Values asOptions() {
        var renamed = new LinkedHashMap<String, String>();
        all.forEach((name, value) -> renamed.putIfAbsent(current(name.replace('_', '-')), value));
        return new Values(renamed, conditional);
    }

    private static String current(String option) {
        if (option.startsWith("master-")) {
            return "promoted-" + option.substring("master-".length());
        }
        return option.startsWith("stonith-") ? "fencing-" + option.substring("stonith-".length()) : option;
    }
}

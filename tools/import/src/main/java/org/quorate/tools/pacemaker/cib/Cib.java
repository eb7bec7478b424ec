package org.quorate.tools.pacemaker.cib;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.fence.PacemakerRedirect;
import org.quorate.config.xml.ClusterFile;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.Problem;
import org.quorate.tools.pacemaker.output.Notes;
import org.quorate.tools.pacemaker.output.Origin;

/** The configuration section of a CIB. The status section describes a moment, and is not read. */
public final class Cib {
    /** The remedy for a file that is too large. */
    public static final String SMALLER = "'cibadmin -Q -o configuration' prints a CIB without its status";

    private static final String REMEDY = "; use the output of 'cibadmin -Q' or 'pcs cluster cib'";
    /** Java matches a repeated group by recursion, one level for each character. */
    private static final int LONGEST_MATCHED = 255;

    private final Part configuration;
    /** What an id-ref can name, by element name and id. */
    private final Map<String, Part> definitions = new HashMap<>();
    private final Budget budget = new Budget();
    private final Values properties;

    /** Starts one reading, with its own budget, of what {@link #configuration} has returned. */
    public Cib(Element configuration) {
        this.configuration = new Part(configuration, Optional.empty());
        index(this.configuration);
        // A tag is read when a constraint names it. The section itself says nothing.
        this.configuration.children("tags"::equals);
        this.properties = sectionValues("crm_config", "cluster_property_set");
    }

    /**
     * Parses a file.
     *
     * @throws Unreadable if it is no CIB
     */
    public static Element configuration(byte[] bytes) {
        var file = ClusterFile.parse(bytes);
        Element root = file.root().orElseThrow(() -> malformed(file.problems().getLast()));
        return switch (root.name()) {
            case "configuration" -> Optional.of(root).filter(_ -> root.child("resources").isPresent())
                    .orElseThrow(() -> noCib(root.at().line(), "it has no <resources>"));
            case "cib" -> root.child("configuration")
                    .orElseThrow(() -> noCib(root.at().line(), "it has no <configuration>"));
            default -> throw PacemakerRedirect.warning(root).map(warning -> new Unreadable(Origin.Input.CIB,
                    warning.at().line(), warning.what() + "; " + warning.remedy())).orElseGet(() ->
                    noCib(root.at().line(), "its root element is <" + Problem.cut(root.name()) + ">"));
        };
    }

    private static Unreadable malformed(Problem problem) {
        int line = problem.at().line();
        return switch (problem.code()) {
            case "xml-empty" -> noCib(0, "the file is empty");
            case "xml-doctype" -> noCib(line, "it has a DOCTYPE, and nothing that this refers to was read");
            // The parser's own complaints, which have no remedy, may quote a password.
            case "xml-syntax" -> problem.remedy().isEmpty() ? noCib(line, "it is not well-formed XML")
                    : new Unreadable(Origin.Input.CIB, line, "not a CIB: " + problem.what() + "; " + problem.remedy());
            default -> new Unreadable(Origin.Input.CIB, line,
                    "over the size limit: " + problem.what() + "; " + SMALLER);
        };
    }

    private static Unreadable noCib(int line, String why) {
        return new Unreadable(Origin.Input.CIB, line, "not a CIB: " + why + REMEDY);
    }

    private void index(Part part) {
        part.written().attribute("id").ifPresent(id -> definitions.putIfAbsent(part.name() + " " + id, part));
        part.content().forEach(this::index);
    }

    /** Reports all that has not been read. This is the last step of a conversion. */
    public void reportUnread(Notes notes) {
        Unread.report(configuration, notes);
    }

    /** The place of a section, or of the configuration if there is none. */
    public Origin origin(String section) {
        return Origin.of(configuration.written().child(section).orElse(configuration.written())).named(section);
    }

    /** The elements in a section whose names pass a test. */
    public List<Part> section(String name, Predicate<String> wanted) {
        return configuration.children(name).flatMap(section -> section.children(wanted).stream()).toList();
    }

    /** The cluster options. */
    public Values properties() {
        return properties;
    }

    /** The place of a cluster option, under its name. */
    public Origin property(String name) {
        return origin("crm_config").named(name);
    }

    /** The options in {@code rsc_defaults} or {@code op_defaults}. */
    public Values defaults(String section) {
        return sectionValues(section, "meta_attributes");
    }

    private Values sectionValues(String section, String kind) {
        return configuration.children(section).findFirst().map(found -> values(found, kind).asOptions())
                .orElse(Values.NONE);
    }

    /** The limit on this reading's work. */
    public Budget budget() {
        return budget;
    }

    /** The pairs in an element's sets of one kind. The set with the highest score wins, and then the first. */
    public Values values(Part owner, String kind) {
        budget.steps(owner.content().size());
        Map<Boolean, List<Part>> byRule = owner.content().stream().filter(set -> set.name().equals(kind))
                .map(this::resolved).collect(Collectors.partitioningBy(set -> set.has("rule")));
        var all = new LinkedHashMap<String, Values.Value>();
        // Sorting one set would not read its score.
        byRule.get(false).stream().map(set -> Map.entry(set, set.see().number("score").orElse(0)))
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).map(Map.Entry::getKey)
                .flatMap(this::pairs).forEach(pair -> add(pair, all));
        return new Values(all, !byRule.get(true).isEmpty());
    }

    /** An nvpair that refers to another takes its value, and may give it a new name. */
    private void add(Part pair, Map<String, Values.Value> all) {
        Part defined = pair.written().attribute("id-ref").flatMap(id -> definition("nvpair", id)).orElse(pair);
        String name = pair.written().attribute("name").filter(own -> !own.isEmpty())
                .orElse(defined.written().attribute("name", ""));
        Runnable mark = () -> {
            resolved(pair).see().attribute("value");
            pair.attribute("name");
            defined.attribute("name");
        };
        defined.written().attribute("value").filter(value -> !value.equalsIgnoreCase("#default"))
                .ifPresentOrElse(value -> {
                    budget.text(value);
                    all.merge(name, new Values.Value(value, List.of(mark)), this::overriding);
                }, mark);
    }

    private Values.Value overriding(Values.Value first, Values.Value later) {
        budget.steps(first.marks().size());
        return first.overriding(later);
    }

    /** Pacemaker 0.6 wrapped the pairs in {@code attributes}. */
    private Stream<Part> pairs(Part set) {
        budget.steps(set.content().size());
        return Stream.concat(Stream.of(set), set.children("attributes")).flatMap(list -> list.content().stream())
                .filter(pair -> pair.name().equals("nvpair"));
    }

    /** The element that an {@code id-ref} names, or else the element itself. */
    Part resolved(Part part) {
        return part.attribute("id-ref", id -> definition(part.name(), id)).orElse(part);
    }

    Optional<Part> definition(String name, String id) {
        return Optional.ofNullable(definitions.get(name + " " + id));
    }

    /** A test for names by a regular expression; empty if the expression is invalid. */
    public Optional<Predicate<String>> pattern(String expression) {
        // POSIX classes such as [[:digit:]] are spelled differently in Java.
        String translated = Pattern.compile("\\[:([a-z])([a-z]+):]").matcher(expression).replaceAll(found ->
                "\\\\p{" + Character.toUpperCase(found.group(1).charAt(0)) + found.group(2) + "}");
        try {
            var pattern = Pattern.compile(translated);
            return Optional.of(name -> name.length() <= LONGEST_MATCHED
                    && pattern.matcher(budget.metered(name)).find());
        } catch (PatternSyntaxException invalid) {
            return Optional.empty();
        }
    }
}

package org.quorate.config.placement;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.DependList;
import org.quorate.config.xml.Element;

/**
 * A service or VM directly below {@code rm}.
 *
 * @param name       with its type, {@code service:db}
 * @param use        its element below {@code rm}, which has its resources
 * @param definition the element that has its attributes: the same, or the one in {@code resources} that it refers to
 */
public record ServiceSettings(String name, Element use, Element definition) {
    /** The element whose content runs on one node of a service with instances. */
    public static final String PRIMARY = "primary";
    private static final Pattern COUNT = Pattern.compile("[1-9][0-9]{0,8}");
    private static final Pattern BLANKS = Pattern.compile("[\\s\\h]+");

    /** All services and VMs by name, in document order; of two with one name, the first. */
    public static Map<String, ServiceSettings> allOf(Element cluster) {
        var shared = new HashMap<String, Element>();
        cluster.children("rm").flatMap(rm -> rm.children("resources")).flatMap(all -> all.children().stream())
                .forEach(one -> shared.putIfAbsent(one.name() + ":" + one.attribute("name", ""), one));
        var services = new LinkedHashMap<String, ServiceSettings>();
        cluster.children("rm").flatMap(rm -> rm.children().stream())
                .filter(use -> use.name().equals("service") || use.name().equals("vm"))
                .forEach(use -> use.attribute("ref").or(() -> use.attribute("name")).ifPresent(own -> {
                    String name = use.name() + ":" + own;
                    var definition = use.attribute("ref").isPresent() ? shared.getOrDefault(name, use) : use;
                    services.putIfAbsent(name, new ServiceSettings(name, use, definition));
                }));
        return Collections.unmodifiableMap(services);
    }

    /** The name of a service's instance on a node. */
    public static String instanceName(String service, int node) {
        return service + "@" + node;
    }

    static List<String> words(String text) {
        return BLANKS.splitAsStream(text).filter(word -> !word.isEmpty()).toList();
    }

    /** Whether its resources run on every node, or on a number of nodes. */
    public boolean hasInstances() {
        return use.name().equals("service")
                && (definition.attribute("instances", "").equalsIgnoreCase("all") || instanceLimit().isPresent());
    }

    /** The number in {@code instances}, if that is a positive number. */
    public Optional<Integer> instanceLimit() {
        return definition.attribute("instances").filter(COUNT.asMatchPredicate()).map(Integer::valueOf);
    }

    /** Whether it has instances, one of which is its primary. */
    public boolean hasPrimary() {
        return hasInstances() && use.child(PRIMARY).isPresent();
    }

    /** Whether there is one node that it can be said to run on. */
    public boolean hasOwner() {
        return !hasInstances() || hasPrimary();
    }

    /** The services that it starts after: those of {@code depend} and of {@code with}. */
    public List<String> after() {
        return Stream.concat(DependList.of(definition.attribute("depend", "")).stream(), with().stream())
                .distinct().toList();
    }

    /** The services on whose node it runs. */
    public List<String> with() {
        return services("with");
    }

    /** The services that it names as not to be on its node. */
    public List<String> apart() {
        return services("apart");
    }

    /** Whether {@link #apart} is only a preference. */
    public boolean apartSoftly() {
        return definition.attribute("apart_mode", "").equalsIgnoreCase("soft");
    }

    /** The checks and node attributes that its node must pass. */
    public List<String> require() {
        return words(definition.attribute("require", "")).stream().distinct().toList();
    }

    /** How much of its node's capacity it takes. */
    public Amounts needs() {
        return Amounts.parse(definition.attribute("needs", ""));
    }

    /** A service that finds no room stops those with a lower number. */
    public int importance() {
        String text = definition.attribute("importance", "").strip();
        return text.matches("[+-]?[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }

    /** All elements of its instances: those outside {@code primary}, at any depth. */
    public Stream<Element> instanceElements() {
        return use.children().stream().filter(child -> hasInstances() && !child.name().equals(PRIMARY))
                .flatMap(ServiceSettings::subtree);
    }

    /** An element and all below it. */
    public static Stream<Element> subtree(Element top) {
        return Stream.concat(Stream.of(top), top.children().stream().flatMap(ServiceSettings::subtree));
    }

    /** Unlike in {@code depend}, the type may be left out. */
    private List<String> services(String attribute) {
        return DependList.of(definition.attribute(attribute, "").strip()).stream()
                .flatMap(names -> names.startsWith("service:") || names.startsWith("vm:") ? Stream.of(names)
                        : words(names).stream().map(bare -> "service:" + bare))
                .distinct().toList();
    }

    /** A value of {@code autostart} as rgmanager reads it: only "no" and a leading number of zero turn it off. */
    public static boolean autostarts(String value) {
        return !value.equalsIgnoreCase("no") && !value.matches("0+([^0-9].*)?");
    }
}

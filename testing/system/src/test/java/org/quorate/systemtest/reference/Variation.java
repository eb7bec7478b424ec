package org.quorate.systemtest.reference;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.schema.AttributeRule;
import org.quorate.config.schema.ElementRule;
import org.quorate.config.schema.ResourceType;
import org.quorate.config.schema.Schema;
import org.quorate.config.schema.ValueType;
import org.quorate.config.xml.ClusterFile;

/**
 * Two configurations that differ in one attribute.
 *
 * @param path of the element below {@code cluster}, with slashes; empty for the root
 */
record Variation(String path, AttributeRule rule) {
    /** Attributes without which an element would be ignored. */
    private static final Map<String, String> BASE = Map.ofEntries(
            Map.entry("cluster", "name=c config_version=1"), Map.entry("clusternode", "name=a nodeid=1"),
            Map.entry("quorumd", "label=q tko=9"), Map.entry("fence_daemon", "watchdog=/dev/watchdog"),
            Map.entry("dlm", "enable_deadlk=1"), Map.entry("logging_daemon", "name=fenced debug=on"),
            Map.entry("event", "file=/e"), Map.entry("notify", "program=/n"), Map.entry("failoverdomain", "ordered=1"),
            Map.entry("action", "name=status interval=7"), Map.entry("ocf", "provider=a type=a"));
    /** Values for attributes whose type does not suggest any, by name or by kind of text. */
    private static final Map<String, String> VALUES = Map.ofEntries(
            Map.entry("multicast address", "239.1.1.1 239.1.1.2"), Map.entry("address", "192.0.2.1 192.0.2.2"),
            Map.entry("path", "/a /b"), Map.entry("node", "a b"), Map.entry("daemon", "fenced ccsd"),
            Map.entry("facility of syslog", "local1 local2"), Map.entry("log_facility", "local1 local2"),
            Map.entry("priority of syslog", "err debug"), Map.entry("scheduler", "fifo other"),
            Map.entry("capacity", "cpu=1 cpu=2"), Map.entry("needs", "cpu=1 cpu=2"), Map.entry("token", "8000 9000"),
            Map.entry("node_clean", "0 1"), Map.entry("node_local", "0 1"), Map.entry("node_id", "1 2"),
            Map.entry("service_state", "started failed"), Map.entry("mail", "a@example.org b@example.org"),
            Map.entry("instances", "- all"), Map.entry("subsys", "- CMAN"), Map.entry("ref", "a b"));

    ClusterConfig before() {
        return with(values().get(0));
    }

    ClusterConfig after() {
        return with(values().get(1));
    }

    private List<String> values() {
        String given = VALUES.getOrDefault(rule.name(), VALUES.get(rule.type().toString()));
        return given != null ? List.of(given.split(" ")) : switch (rule.type()) {
            case ValueType.Flag _, ValueType.Truth _ -> List.of("0", "1");
            case ValueType.Words words -> words.words();
            case ValueType.Text _ when rule.name().equals("name") -> List.of("a", "z");
            case ValueType.Whole _, ValueType.Time _, ValueType.Text _ -> List.of("5", "6");
        };
    }

    private ClusterConfig with(String value) {
        var elements = new LinkedHashMap<String, Map<String, String>>();
        for (String always : List.of("clusternodes/clusternode/fence/method/device", "fencedevices/fencedevice",
                "rm/service", "rm/resources/script")) {
            add(elements, always);
        }
        var changed = add(elements, path);
        changed.putAll(companions());
        if (rule.name().equals("ref")) {
            changed.clear();
        } else if (path.startsWith("rm/service/script")) {
            elements.remove("cluster/rm/resources/script");
        }
        changed.compute(rule.name(), (_, _) -> value.equals("-") ? null : value);
        String text = xml(elements, "cluster").replace("</clusternodes>",
                "<clusternode name='b' nodeid='2'/></clusternodes>");
        return ClusterConfig.despiteErrors(ClusterFile.parse(text.getBytes(UTF_8)).root().orElseThrow());
    }

    /** What else the attribute needs in order to count. */
    private Map<String, String> companions() {
        if (path.endsWith("event") || path.endsWith("notify")) {
            return Map.of("class", rule.name().startsWith("node") ? "node" : "service");
        }
        return rule.name().equals("upgrading") ? Map.of("hash_cluster_id", "yes") : Map.of();
    }

    /** Adds an element and its ancestors with their required attributes, and returns its attributes. */
    private static Map<String, String> add(Map<String, Map<String, String>> elements, String path) {
        String full = "";
        var element = Optional.of(Schema.cluster());
        for (String name : ("cluster/" + path).split("/")) {
            element = full.isEmpty() ? element : element.flatMap(parent -> parent.child(name));
            full = full.isEmpty() ? name : full + "/" + name;
            var attributes = elements.computeIfAbsent(full, _ -> new LinkedHashMap<>());
            element.map(ElementRule::attributes).or(() -> Schema.type(name).map(ResourceType::parameters))
                    .orElse(List.of()).stream().filter(AttributeRule::required)
                    .forEach(required -> attributes.put(required.name(), "a"));
            Stream.ofNullable(BASE.get(name)).flatMap(pairs -> Stream.of(pairs.split(" ")))
                    .forEach(pair -> attributes.put(pair.split("=")[0], pair.split("=")[1]));
        }
        return elements.get(full);
    }

    private static String xml(Map<String, Map<String, String>> elements, String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        var text = new StringBuilder("<" + name);
        elements.get(path).forEach((attribute, value) -> text.append(" " + attribute + "='" + value + "'"));
        text.append(">\n");
        elements.keySet().stream().filter(other -> other.matches(Pattern.quote(path) + "/[^/]+"))
                .forEach(child -> text.append(xml(elements, child)));
        return text + "</" + name + ">\n";
    }

    @Override
    public String toString() {
        return path + "/@" + rule.name();
    }
}

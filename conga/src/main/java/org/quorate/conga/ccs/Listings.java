package org.quorate.conga.ccs;

import java.io.PrintStream;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.Form;

/** The options that print a part of cluster.conf. */
record Listings(Element root, PrintStream out) {
    static final List<String> OPTIONS = List.of("lsnodes", "lsservices", "listdomains", "lsfencedev", "lsfenceinst",
            "lsfailoverdomain", "lsquorum", "lsmisc");

    void print(Arguments args) {
        switch (args.option()) {
            case "lsnodes" -> all("clusternode").forEach(node -> byName("", node));
            case "lsservices" -> services();
            case "listdomains" -> all("failoverdomain").forEach(domain -> out.println(name(domain)));
            case "lsfencedev" -> all("fencedevice").forEach(device -> byName("", device));
            case "lsfenceinst" -> all("clusternode")
                    .filter(node -> args.optional(0).map(name(node)::equals).orElse(true)).forEach(this::instances);
            case "lsfailoverdomain" -> all("failoverdomain").forEach(domain -> {
                byName("", domain);
                domain.children().forEach(node -> byName("  ", node));
            });
            case "lsquorum" -> titled("quorumd:Quorumd", "heuristic:  heuristic");
            default -> titled("totem:Totem", "dlm:DLM", "rm:Resource Manager", "cman:CMAN", "multicast:Multicast",
                    "altmulticast:Alt Multicast", "fence_daemon:Fence Daemon", "logging:Logging",
                    "logging_daemon:  Logging Daemons", "uidgid:UID/GID");
        }
    }

    private void services() {
        Stream.concat(all("service"), all("resources")).forEach(element -> tree("", element));
        var machines = Document.select(root, "rm/vm", Map.of());
        if (!machines.isEmpty()) {
            out.println("virtual machines:");
            machines.forEach(machine -> tree("    ", machine));
        }
    }

    private void instances(Element node) {
        out.println(name(node));
        for (var method : Document.select(node, "fence/method", Map.of())) {
            out.println("  " + name(method));
            method.children().forEach(device -> byName("    ", device));
        }
    }

    private void tree(String indent, Element element) {
        line(indent + element.name(), element.attributes().stream());
        element.children().forEach(child -> tree(indent + "  ", child));
    }

    private void titled(String... elementsWithTitles) {
        for (String pair : elementsWithTitles) {
            all(pair.split(":")[0]).forEach(element -> line(pair.split(":")[1], element.attributes().stream()));
        }
    }

    private void byName(String indent, Element element) {
        line(indent + name(element), element.attributes().stream().filter(one -> !one.name().equals("name")));
    }

    private void line(String title, Stream<Element.Attribute> attributes) {
        out.println(title + ": " + attributes.sorted(Comparator.comparing(one -> !one.name().equals("name")))
                .map(one -> one.name() + "=" + one.value()).collect(Collectors.joining(", ")));
    }

    private Stream<Element> all(String name) {
        return Document.descendants(root).filter(one -> one.name().equals(name));
    }

    private static String name(Element element) {
        return element.attribute("name", "");
    }

    /** Prints an agent's title, and with {@code details} its parameters. */
    static void agent(PrintStream out, Form form, boolean details) {
        out.println(form.name() + " - " + described(form.help()));
        if (details) {
            for (boolean required : List.of(true, false)) {
                out.println(required ? "  Required Options:" : "  Optional Options:");
                form.fields().stream().filter(field -> field.traits().contains("required") == required)
                        .forEach(field -> out.println("    " + field.name() + ": " + described(field.help())));
            }
            out.println();
        }
    }

    private static String described(String help) {
        return help.isEmpty() ? "No description available" : help.replaceAll("\\s+", " ");
    }
}

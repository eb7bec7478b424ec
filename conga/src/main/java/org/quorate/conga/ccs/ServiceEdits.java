package org.quorate.conga.ccs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.quorate.config.xml.Element;
import org.quorate.conga.cli.Program;

/** The options that change failover domains, resources, services and virtual machines. */
final class ServiceEdits {
    private static final String DOMAIN = "rm/failoverdomains/failoverdomain";
    private static final String NO_LOCATION = "Unable to find service %s";

    private ServiceEdits() {}

    static void register(Map<String, BiConsumer<Document, Arguments>> edits) {
        edits.put("addfailoverdomain=", ServiceEdits::addDomain);
        edits.put("rmfailoverdomain=", (doc, args) -> doc.remove(
                doc.require(DOMAIN, args.word(0), "Unable to find failover domain '%s' in cluster.conf file.")));
        edits.put("addfailoverdomainnode=", ServiceEdits::addDomainNode);
        edits.put("rmfailoverdomainnode=", (doc, args) -> doc.remove(Document.named(doc.root(), DOMAIN, args.word(0))
                .flatMap(domain -> Document.named(domain, "failoverdomainnode", args.word(1))).orElseThrow(
                Document.failure("Unable to find node '%s' in failover domain '%s'.", args.word(1), args.word(0)))));
        edits.put("addservice=", (doc, args) -> {
            Document.requireAbsent(doc.root(), "rm/service", args.word(0),
                    "Service '%s' already exists in cluster.conf.");
            doc.add(doc.root(), "rm/service", args.named(1));
        });
        edits.put("rmservice=", (doc, args) -> doc.remove(service(doc, args)));
        edits.put("addsubservice=", (doc, args) -> {
            int colon = args.word(1).lastIndexOf(':');
            doc.add(Document.locate(service(doc, args), args.word(1).substring(0, Math.max(colon, 0)), NO_LOCATION),
                    args.word(1).substring(colon + 1), args.pairs(2));
        });
        edits.put("rmsubservice=",
                (doc, args) -> doc.remove(Document.locate(service(doc, args), args.word(1), NO_LOCATION)));
        edits.put("addresource=", (doc, args) -> {
            Optional.ofNullable(args.pairs(1).get("name")).ifPresent(
                    name -> Document.requireAbsent(doc.root(), "rm/resources/*", name, "Duplicate name: %s"));
            doc.add(doc.root(), "rm/resources/" + args.word(0), args.pairs(1));
        });
        edits.put("rmresource=", (doc, args) ->
                doc.removeMatch("rm/resources/" + args.word(0), args, 1, "resource: " + args.word(0) + ","));
        edits.put("addaction=", ServiceEdits::addAction);
        edits.put("rmaction=", ServiceEdits::removeActions);
        edits.put("addvm=", (doc, args) -> {
            Document.requireAbsent(doc.root(), "rm/*", args.word(0), "Duplicate name: %s");
            doc.add(doc.root(), "rm/vm", args.named(1));
        });
        edits.put("rmvm=",
                (doc, args) -> doc.remove(doc.require("rm/vm", args.word(0), "Unable to find virtual machine: %s")));
    }

    private static Element service(Document doc, Arguments args) {
        return doc.require("rm/service", args.word(0), "Unable to find service: %s");
    }

    private static void addDomain(Document doc, Arguments args) {
        Document.requireAbsent(doc.root(), DOMAIN, args.word(0), "Failover domain '%s' already exists.");
        var attributes = new LinkedHashMap<>(Map.of("name", args.word(0)));
        for (String flag : List.of("restricted", "ordered", "nofailback")) {
            attributes.put(flag, args.words().lastIndexOf(flag) > 0 ? "1" : "0");
        }
        doc.add(doc.root(), DOMAIN, attributes);
    }

    private static void addDomainNode(Document doc, Arguments args) {
        var node = Map.of("name", args.word(1));
        var attributes = new TreeMap<>(node);
        args.optional(2).ifPresent(priority -> {
            if (!priority.matches("[1-9]\\d?|100")) {
                throw Program.usage(priority.matches("\\d+") ? "Priority must be between 1 and 100"
                        : "Priority must be an integer between 1 and 100");
            }
            attributes.put("priority", priority);
        });
        doc.put(doc.require(DOMAIN, args.word(0), "Unable to find failoverdomain '%s'"), "failoverdomainnode", node,
                attributes);
    }

    private static void addAction(Document doc, Arguments args) {
        String action = args.optional(1).orElseThrow(Document.failure("You must specify an action name when adding"));
        var resource = resource(doc, args.word(0));
        if (Document.named(resource, "action", action).isPresent()) {
            throw Document.failure("Error: '%s' action already exists for '%s'", action, args.word(0)).get();
        }
        var attributes = args.pairs(2);
        attributes.putFirst("name", action);
        doc.add(resource, "action", attributes);
    }

    private static void removeActions(Document doc, Arguments args) {
        var wanted = args.pairs(2);
        args.optional(1).ifPresent(action -> wanted.put("name", action));
        doc.removeAll(Document.select(resource(doc, args.word(0)), "action", wanted),
                Document.failure("Error: no elements found matching resource: %s%s options: %s", args.word(0),
                        args.optional(1).map(action -> " action name: " + action).orElse(""),
                        args.words().stream().skip(2).collect(Collectors.joining(" "))));
    }

    private static Element resource(Document doc, String name) {
        var found = Document.descendants(doc.root()).filter(one -> one.attribute("name", "").equals(name)).toList();
        if (found.size() != 1) {
            throw Document.failure(found.isEmpty() ? "Error: Could not find resource/service with name: %s"
                    : "Error: Too many elements in cluster.conf matched name: %s", name).get();
        }
        return found.getFirst();
    }
}

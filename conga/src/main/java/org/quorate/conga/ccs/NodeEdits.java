package org.quorate.conga.ccs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.config.edit.NodeIds;
import org.quorate.config.xml.Element;
import org.quorate.config.xml.LeadingNumber;

/** The options that change nodes and their fencing. */
final class NodeEdits {
    private static final String NODE = "clusternodes/clusternode";
    private static final String DEVICE = "fencedevices/fencedevice";
    private static final String NO_NODE = "Node '%s' does not currently exist in cluster.conf.";

    private NodeEdits() {}

    static void register(Map<String, BiConsumer<Document, Arguments>> edits, Map<String, String> options) {
        edits.put("addnode=", (doc, args) -> addNode(doc, args.word(0), options));
        edits.put("rmnode=", (doc, args) -> {
            var node = doc.require(NODE, args.word(0), "Unable to find node %s");
            NodeIds.makePermanent(doc.edit(), node);
            doc.remove(node);
        });
        edits.put("addmethod=", NodeEdits::addMethod);
        edits.put("rmmethod=", NodeEdits::removeMethod);
        edits.put("addfencedev=", (doc, args) -> {
            Document.requireAbsent(doc.root(), DEVICE, args.word(0),
                    "Fence device '%s' already exists in cluster.conf.");
            doc.add(doc.root(), DEVICE, args.named(1));
        });
        edits.put("rmfencedev=", (doc, args) ->
                doc.remove(doc.require(DEVICE, args.word(0), "Fence device '%s' does not exist in cluster.conf.")));
        edits.put("addfenceinst=", (doc, args) -> addInstance(doc, args, !options.containsKey("nounfence")));
        edits.put("rmfenceinst=", (doc, args) -> doc.removeAll(uses(method(doc, args), "device", args),
                Document.failure("Fence instance '%s' for node '%s' in method '%s' does not exist in cluster.conf.",
                        args.word(0), args.word(1), args.word(2))));
        edits.put("addunfenceinst=",
                (doc, args) -> doc.add(doc.require(NODE, args.word(1), NO_NODE), "unfence/device", args.named(2)));
        edits.put("rmunfenceinst=", (doc, args) -> doc.removeAll(
                uses(Document.named(doc.root(), NODE, args.word(1)), "unfence/device", args), Document.failure(
                "Unfence instance '%s' for node '%s' does not exist in cluster.conf.", args.word(0), args.word(1))));
        edits.put("addalt=", (doc, args) -> {
            var attributes = args.pairs(2);
            attributes.putFirst("name", args.word(1));
            doc.put(doc.require(NODE, args.word(0), NO_NODE), "altname", Map.of(), attributes);
        });
        edits.put("rmalt=",
                (doc, args) -> doc.require(NODE, args.word(0), NO_NODE).children("altname").forEach(doc::remove));
    }

    private static void addNode(Document doc, String name, Map<String, String> options) {
        Document.requireAbsent(doc.root(), NODE, name, "Node '%s' already exists in cluster.conf");
        Predicate<String> free = id -> !NodeIds.isTaken(doc.edit(), LeadingNumber.of(id));
        String id = number(options, "nodeid").orElseGet(() ->
                Stream.iterate(1, next -> next + 1).map(String::valueOf).filter(free).findFirst().orElseThrow());
        if (!free.test(id)) {
            throw Document.failure("Nodeid '%s' already exists in cluster.conf", id).get();
        }
        var attributes = new TreeMap<>(Map.of("name", name, "nodeid", id));
        number(options, "votes").ifPresent(votes -> attributes.put("votes", votes));
        NodeIds.makePermanent(doc.edit());
        doc.add(doc.root(), NODE, attributes);
        doc.say("Node %s added.", name);
    }

    /** As in RHEL 6, a value that is not a number is ignored. */
    private static Optional<String> number(Map<String, String> options, String name) {
        return Optional.ofNullable(options.get(name)).filter(value -> value.matches("\\d+"));
    }

    private static void addMethod(Document doc, Arguments args) {
        var node = doc.require(NODE, args.word(1), NO_NODE);
        Document.requireAbsent(node, "fence/method", args.word(0), "Method '%s' already exists in cluster.conf.");
        doc.add(node, "fence/method", args.named(2));
        doc.say("Method %s added to %s.", args.word(0), args.word(1));
    }

    private static void removeMethod(Document doc, Arguments args) {
        var node = doc.require(NODE, args.word(1), "Node %s does not exist in cluster.conf.");
        doc.remove(Document.named(node, "fence/method", args.word(0))
                .orElseThrow(Document.failure("Method %s is not present for %s.", args.word(0), args.word(1))));
        doc.say("Method %s removed from %s.", args.word(0), args.word(1));
    }

    private static void addInstance(Document doc, Arguments args, boolean unfence) {
        var noMethod = Document.failure("Method '%s' not found in node '%s'.", args.word(2), args.word(1));
        var device = doc.require(DEVICE, args.word(0), "Fence device '%s' not found.");
        var attributes = args.named(3);
        doc.add(method(doc, args).orElseThrow(noMethod), "device", attributes);
        if (unfence && device.attribute("agent", "").matches("fence_(scsi|sanlock|mpath)")) {
            attributes.put("action", "on");
            doc.add(doc.require(NODE, args.word(1), NO_NODE), "unfence/device", attributes);
            doc.say("Note: Automatically adding unfence action... (use --nounfence to prevent this)");
        }
    }

    private static Optional<Element> method(Document doc, Arguments args) {
        return Document.named(doc.root(), NODE, args.word(1))
                .flatMap(node -> Document.named(node, "fence/method", args.word(2)));
    }

    private static List<Element> uses(Optional<Element> parent, String path, Arguments args) {
        return parent.map(one -> Document.select(one, path, Map.of("name", args.word(0)))).orElse(List.of());
    }
}

package org.quorate.conga.luci;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.config.xml.Element;
import org.quorate.conga.config.ConfigText;
import org.quorate.conga.config.Elements;
import org.quorate.conga.http.Json;
import org.quorate.conga.node.NodeAgents;
import org.quorate.conga.security.Tokens;

/** The results of the tests of fence devices. A result counts only for the settings that were tested. */
final class FenceProofs {

    private static final int KEPT = 1000;

    private final Path file;

    /** Newest first, one for each digest. */
    private List<Stored> proofs;

    /** A device's answer about a node: {@code on}, {@code off}, {@code unknown} or {@code unasked}. */
    record Proof(String node, String device, long atMs, String state) {}

    /** The digest covers passwords, and therefore never leaves luci. */
    private record Stored(String digest, Proof proof) {}

    FenceProofs(Path file) throws IOException {
        this.file = file;
        proofs = Json.load(file, Stored[].class).map(List::<Stored>of).orElse(List.of());
    }

    /** Of the answers for a node with several ports, a bad one counts. */
    synchronized void record(NodeAgents.FenceTest test, List<NodeAgents.Power> answers, long nowMs) throws IOException {
        var root = new ConfigText(test.text()).root();
        var latest = new LinkedHashMap<String, Stored>();
        for (var answer : answers) {
            var proof = new Proof(answer.node(), test.device(), nowMs, answer.state());
            String digest = digest(root, proof);
            latest.merge(digest, new Stored(digest, proof),
                    (first, next) -> first.proof().state().matches("on|off") ? next : first);
        }
        proofs.forEach(old -> latest.putIfAbsent(old.digest(), old));
        proofs = latest.values().stream().limit(KEPT).toList();
        Json.store(file, proofs);
    }

    synchronized List<Proof> validFor(ConfigText config) {
        return config.parse().root().stream().flatMap(root -> proofs.stream()
                .filter(one -> one.digest().equals(digest(root, one.proof())))).map(Stored::proof).toList();
    }

    private static String digest(Element root, Proof proof) {
        var uses = named(root.children("clusternodes"), proof.node()).flatMap(node -> node.children("fence"))
                .flatMap(fence -> fence.children("method"));
        return Tokens.digest(proof.node() + named(Stream.concat(root.children("fencedevices"), uses), proof.device())
                .map(FenceProofs::settings).toList());
    }

    /** Marks the separator inside values, so that none can pose as further attributes and test a guess of them. */
    private static Map<String, String> settings(Element element) {
        var settings = Elements.settings(element);
        settings.replaceAll((_, value) -> value.replace(", ", ",\0"));
        return settings;
    }

    private static Stream<Element> named(Stream<Element> parents, String name) {
        return parents.flatMap(one -> one.children().stream()).filter(one -> one.attribute("name", "").equals(name));
    }
}

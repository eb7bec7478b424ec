package org.quorate.proof;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.fence.FenceMethod;
import org.quorate.protocol.ccs.Proof;
import org.quorate.system.AtomicFile;
import org.quorate.system.FileNames;
import org.quorate.system.Paths;

/**
 * The proofs that this node has witnessed, in the folder {@code proofs} of its state. A line of format 1 has that
 * number, the fields of a {@link Proof} and its fingerprint, each encoded as in a URL. A damaged line proves nothing.
 */
public record ProofFiles(Paths paths) {
    private static final String SERVICES = "services";
    private static final Pattern LINE = Pattern.compile("1 ([a-z]+) ((?:[\\w.*+-]|%[0-9A-F]{2})*+)"
            + " ((?:[\\w.*+-]|%[0-9A-F]{2})*+) ([0-9]{1,18}) ([0-9a-f]+)");

    /** A proof, and the definition that it holds for. */
    public record Entry(Proof proof, String fingerprint) {}

    private Path folder() {
        return paths.stateFolder().resolve("proofs");
    }

    /** Those that hold for this cluster.conf. */
    public List<Proof> validFor(ClusterConfig config) {
        var provable = new Provable(config);
        return Stream.ofNullable(folder().toFile().list()).flatMap(Stream::of).sorted().flatMap(this::read)
                .filter(one -> provable.fingerprint(one.proof()).equals(Optional.of(one.fingerprint())))
                .map(Entry::proof).toList();
    }

    /** Those of the services. */
    public List<Entry> services() {
        return read(SERVICES).toList();
    }

    /** Replaces them. Only rgmanager does that. */
    public void writeServices(Collection<Entry> all) throws IOException {
        write(SERVICES, all);
    }

    /** Notes that a method has just fenced a node. The first has the number 1. */
    public void noteMethod(String node, int number, FenceMethod method) throws IOException {
        noteFencing(new Entry(new Proof(Proof.METHOD, Integer.toString(number), node, System.currentTimeMillis()),
                Provable.fingerprint(method)));
    }

    /** Each way to fence a node has its own file, since several programs fence. */
    public void noteFencing(Entry entry) throws IOException {
        var proof = entry.proof();
        write(FileNames.within(200, proof.kind() + proof.subject() + "-" + URLEncoder.encode(proof.node(), UTF_8)),
                List.of(entry));
    }

    private Stream<Entry> read(String name) {
        try {
            return Files.readAllLines(folder().resolve(name), ISO_8859_1).stream().map(LINE::matcher)
                    .filter(Matcher::matches).map(line -> new Entry(new Proof(line.group(1),
                            URLDecoder.decode(line.group(2), UTF_8), URLDecoder.decode(line.group(3), UTF_8),
                            Long.parseLong(line.group(4))), line.group(5)));
        } catch (IOException _) {
            return Stream.empty();
        }
    }

    private void write(String name, Collection<Entry> all) throws IOException {
        Files.createDirectories(folder());
        AtomicFile.write(folder().resolve(name), all.stream().map(one -> String.join(" ", "1", one.proof().kind(),
                URLEncoder.encode(one.proof().subject(), UTF_8), URLEncoder.encode(one.proof().node(), UTF_8),
                Long.toString(one.proof().atMs()), one.fingerprint()) + "\n").collect(Collectors.joining())
                .getBytes(UTF_8), 0600);
    }
}

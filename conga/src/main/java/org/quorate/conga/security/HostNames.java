package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import org.quorate.config.xml.ClusterFile;
import org.quorate.system.Paths;

/** The names under which people reach this machine. They come from local files; no name server is asked. */
public final class HostNames {
    private static final String DNS_NAME = "[a-z0-9_][a-z0-9_.-]{0,252}";

    private HostNames() {}

    /**
     * The host name, alone and in the resolver's own domain; the names that /etc/hosts has for it or for one of this
     * machine's addresses; and the nodes of cluster.conf whose first label is that of one of these.
     */
    public static List<String> of(Paths paths) throws IOException {
        String host = HostCertificate.hostName().toLowerCase(Locale.ROOT);
        var names = new LinkedHashSet<>(List.of(host, firstLabel(host)));
        table(paths.at("etc/resolv.conf")).stream().filter(line -> line.getFirst().matches("domain|search"))
                .reduce((_, last) -> last).filter(line -> !line.get(1).equals("."))
                .ifPresent(line -> names.add(firstLabel(host) + "." + line.get(1).replaceFirst("\\.$", "")));
        for (var line : table(paths.at("etc/hosts"))) {
            if (line.contains(host) || isOwnAddress(line.getFirst())) {
                names.addAll(line.subList(1, line.size()));
            }
        }
        var labels = names.stream().map(HostNames::firstLabel).toList();
        ClusterFile.read(paths.clusterConf()).root().stream().flatMap(root -> root.children("clusternodes"))
                .flatMap(all -> all.children("clusternode"))
                .map(node -> node.attribute("name", "").toLowerCase(Locale.ROOT))
                .filter(name -> labels.contains(firstLabel(name))).forEach(names::add);
        return names.stream().filter(name -> name.matches(DNS_NAME) && !name.matches("[\\d.]+")).toList();
    }

    private static String firstLabel(String name) {
        return name.replaceFirst("\\..*", "");
    }

    /** The lines that have at least two words, without comments. */
    private static List<List<String>> table(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return List.of();
        }
        return new String(Files.readAllBytes(file), UTF_8).toLowerCase(Locale.ROOT).lines()
                .map(line -> List.of(line.replaceFirst("[#;].*", "").strip().split("\\s+")))
                .filter(words -> words.size() > 1).toList();
    }

    /** Not loopback: block lists give it thousands of foreign names. */
    private static boolean isOwnAddress(String text) throws IOException {
        try {
            var address = InetAddress.ofLiteral(text);
            return !address.isLoopbackAddress() && !address.isAnyLocalAddress()
                    && NetworkInterface.getByInetAddress(address) != null;
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}

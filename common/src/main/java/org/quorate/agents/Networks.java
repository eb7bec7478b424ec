package org.quorate.agents;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.config.xml.Element;

/** The addresses of this machine's interfaces, among which the ip agent chooses the one for a service's address. */
record Networks(List<Network> all) {
    /**
     * An address of an interface.
     *
     * @param carrier whether the interface is up and has a carrier, and so has one of the links that it stands on
     */
    record Network(String link, InetAddress address, int prefix, boolean carrier) {}

    /** Those of this machine now. */
    static Networks read() throws IOException {
        var all = new ArrayList<Network>();
        for (var link : NetworkInterface.networkInterfaces().toList()) {
            try {
                if (!link.isLoopback()) {
                    boolean carrier = link.isUp() && hasCarrierBelow(Path.of("/sys/class/net", link.getName()));
                    link.getInterfaceAddresses().forEach(one -> all.add(
                            new Network(link.getName(), one.getAddress(), one.getNetworkPrefixLength(), carrier)));
                }
            } catch (SocketException removed) {
                // Interfaces of VMs and containers come and go.
                continue;
            }
        }
        return new Networks(all);
    }

    /** A bond that does not watch its members claims a carrier for ever. */
    static boolean hasCarrierBelow(Path link) {
        try (var entries = Files.list(link)) {
            var lower = entries.filter(one -> one.getFileName().toString().startsWith("lower_")).toList();
            return lower.isEmpty() || lower.stream().anyMatch(one -> hasCarrier(one) && hasCarrierBelow(one));
        } catch (IOException withoutSysfs) {
            return true;
        }
    }

    private static boolean hasCarrier(Path link) {
        try {
            return Files.readString(link.resolve("carrier")).strip().equals("1");
        } catch (IOException down) {
            // The kernel refuses the read for a link that is not up.
            return false;
        }
    }

    /** Why the start of an {@code ip} resource would fail here. A malformed address is left to the validation. */
    Optional<String> obstacle(Element ip) {
        String[] words = ip.attribute("address", "").split("/", 2);
        try {
            var address = InetAddress.ofLiteral(words[0]);
            int prefix = words.length > 1 ? Integer.parseInt(words[1]) : Integer.MAX_VALUE;
            var fitting = all.stream().filter(one -> shareBits(one.address(), address, Math.min(one.prefix(), prefix)))
                    .toList();
            if (fitting.isEmpty()) {
                return Optional.of("no interface is in the network of " + words[0]);
            }
            boolean watched = !List.of("0", "no").contains(ip.attribute("monitor_link", "1"));
            return fitting.stream().max(Comparator.<Network, Boolean>comparing(one -> one.address().equals(address))
                            .thenComparing(one -> one.link().equals(ip.attribute("prefer_interface", "")))
                            .thenComparing(one -> shareBits(one.address(), address, one.prefix()))
                            .thenComparingInt(Network::prefix).thenComparing(Network::carrier))
                    .filter(chosen -> watched && !chosen.carrier())
                    .map(chosen -> chosen.link() + ", the interface for " + words[0] + ", is down or has no carrier");
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean shareBits(InetAddress one, InetAddress other, int bits) {
        byte[] first = one.getAddress();
        byte[] second = other.getAddress();
        return first.length == second.length
                && new BigInteger(1, first).xor(new BigInteger(1, second)).bitLength() <= first.length * 8 - bits;
    }
}

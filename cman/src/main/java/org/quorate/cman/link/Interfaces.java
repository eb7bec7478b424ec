package org.quorate.cman.link;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.Optional;
import org.quorate.wire.server.LinkListener;

/** The state of this host's interfaces, in words for the log. */
public final class Interfaces {
    private Interfaces() {}

    /** Why nothing can be sent from an address now; none if its interface is up and has a link. */
    public static Optional<String> obstacle(InetAddress own) {
        try {
            var device = NetworkInterface.getByInetAddress(own);
            String address = own.getHostAddress();
            if (device == null) {
                return Optional.of("no interface has the address " + address + "; bring it up, or correct /etc/hosts");
            }
            if (!device.isUp()) {
                return Optional.of(device.getName() + " with " + address + " has no link; check the cable and the"
                        + " switch, or run 'ip link set " + device.getName() + " up'");
            }
            return LinkListener.canBind(own) ? Optional.empty() : Optional.of(address + " on " + device.getName()
                    + " cannot be used yet; check that no other host has it");
        } catch (IOException unknown) {
            return Optional.of("the interfaces cannot be read: " + unknown.getMessage());
        }
    }

    /** Why two addresses of this host would fail together; none if they would not, or one is missing. */
    static Optional<String> shared(InetAddress first, InetAddress second) {
        try {
            var device = NetworkInterface.getByInetAddress(first);
            var other = NetworkInterface.getByInetAddress(second);
            if (device == null || other == null) {
                return Optional.empty();
            }
            if (device.getIndex() == other.getIndex()) {
                return Optional.of("both links use " + device.getName() + "; give the altname an interface of its own");
            }
            return device.getInterfaceAddresses().stream()
                    .filter(own -> first.equals(own.getAddress()))
                    .filter(own -> inOneSubnet(first, second, own.getNetworkPrefixLength()))
                    .map(_ -> "both links are in one subnet, so the kernel routes them through one interface; give the"
                            + " altnames a subnet of their own")
                    .findFirst();
        } catch (IOException unknown) {
            return Optional.empty();
        }
    }

    static boolean inOneSubnet(InetAddress one, InetAddress other, int prefixBits) {
        int bytes = one.getAddress().length;
        return bytes == other.getAddress().length && new BigInteger(1, one.getAddress())
                .xor(new BigInteger(1, other.getAddress())).bitLength() <= bytes * Byte.SIZE - prefixBits;
    }
}

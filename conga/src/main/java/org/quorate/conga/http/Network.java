package org.quorate.conga.http;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Objects;

/** An IP address, or a network such as {@code 10.0.0.0/24}. */
public final class Network {
    private final byte[] address;
    private final int bits;

    private Network(byte[] address, int bits) {
        this.address = address;
        this.bits = bits;
    }

    /** Refuses a text that is neither. No name is looked up. */
    public static Network parse(String text) {
        try {
            var parts = text.split("/", 2);
            var address = InetAddress.ofLiteral(parts[0]).getAddress();
            int bits = parts.length == 1 ? 8 * address.length : Integer.parseInt(parts[1]);
            return new Network(address, Objects.checkIndex(bits, 8 * address.length + 1));
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw ApiException.invalid(text + " is not an IP address or a network such as 10.0.0.0/24");
        }
    }

    public boolean contains(InetAddress host) {
        byte[] other = host.getAddress();
        return other.length == address.length
                && new BigInteger(1, other).xor(new BigInteger(1, address)).bitLength() <= 8 * other.length - bits;
    }
}

package org.quorate.wire.arbiter;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/** HMAC-SHA256 (RFC 2104). {@code javax.crypto.Mac} would load every security provider into the arbiter's memory. */
final class Hmac {
    static final int BYTES = 32;
    private static final int HASH_BLOCK_BYTES = 64;
    private static final int INNER_PAD = 0x36;
    private static final int OUTER_PAD = 0x5c;

    private Hmac() {}

    /** The code of a prefix followed by the first bytes of a body, under a key of {@link #BYTES} bytes. */
    static byte[] of(byte[] key, byte[] prefix, byte[] body, int length) {
        assert key.length == BYTES;
        try {
            var hash = MessageDigest.getInstance("SHA-256");
            hash.update(padded(key, INNER_PAD));
            hash.update(prefix);
            hash.update(body, 0, length);
            var inner = hash.digest();
            hash.update(padded(key, OUTER_PAD));
            return hash.digest(inner);
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this Java has no SHA-256", missing);
        }
    }

    private static byte[] padded(byte[] key, int pad) {
        var block = Arrays.copyOf(key, HASH_BLOCK_BYTES);
        for (int i = 0; i < block.length; i++) {
            block[i] = (byte) (block[i] ^ pad);
        }
        return block;
    }
}

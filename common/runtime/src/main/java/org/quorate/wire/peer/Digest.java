package org.quorate.wire.peer;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import org.quorate.wire.Bare;
import org.quorate.wire.Cbor;

/**
 * The name of a record's content. A daemon sends it in place of what its peers probably hold already.
 *
 * @param text the SHA-256 of the record's form on the wire, in Base64
 */
public record Digest(String text) implements Bare, Comparable<Digest> {
    /** The digest of a record that {@link Cbor} can write. */
    public static Digest of(Record content) {
        try {
            return new Digest(Base64.getEncoder().withoutPadding()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(Cbor.write(content))));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    @Override
    public int compareTo(Digest other) {
        return text.compareTo(other.text);
    }
}

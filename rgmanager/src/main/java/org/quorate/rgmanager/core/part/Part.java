package org.quorate.rgmanager.core.part;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * A thing that a resource is on the machine.
 *
 * @param name the name of its lock: the kind and the value, or their digest where they are long
 * @param text for people, {@code ip 10.0.0.1}
 */
public record Part(String name, String text) implements Comparable<Part> {
    /** A lock resource has 64 bytes, of which 5 say what kind of lock it is. */
    private static final int LONGEST = 59;
    private static final int DIGEST_BYTES = 16;

    /** The thing of a kind with that value, {@code ip} and {@code 10.0.0.1}. */
    static Part of(String kind, String value) {
        String whole = kind + ":" + value;
        boolean fits = whole.getBytes(StandardCharsets.UTF_8).length <= LONGEST;
        return new Part(fits ? whole : "#" + digest(whole), kind + " " + value);
    }

    /** One of which only the lock's name is left. */
    public static Part named(String name) {
        return new Part(name, name.replaceFirst(":", " "));
    }

    /** Whether it is of a kind such as {@code ip} or {@code device}. */
    public boolean isOfKind(String kind) {
        return text.startsWith(kind + " ");
    }

    private static String digest(String whole) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(whole.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new AssertionError("every Java has SHA-256", impossible);
        }
    }

    @Override
    public int compareTo(Part other) {
        return name.compareTo(other.name);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Part(var itsName, _) && itsName.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}

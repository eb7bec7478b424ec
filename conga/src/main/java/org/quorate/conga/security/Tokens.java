package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;

/** Random secrets and digests. */
public final class Tokens {
    private static final SecureRandom RANDOM = new SecureRandom();
    /** 32 characters that are hard to confuse. */
    private static final String ALPHABET = "abcdefghijkmnpqrstuvwxyz23456789";

    private Tokens() {}

    /** A random word with five bits in each character. */
    public static String random(int length) {
        var word = new StringBuilder();
        RANDOM.ints(length, 0, ALPHABET.length()).forEach(index -> word.append(ALPHABET.charAt(index)));
        return word.toString();
    }

    /** A random word of more than 256 bits. */
    public static String secret() {
        return random(52);
    }

    /** SHA-256 in hexadecimal. */
    public static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public static String digest(String text) {
        return digest(text.getBytes(UTF_8));
    }

    /** Compares in constant time. An empty secret matches nothing. */
    public static boolean matches(String given, String secret) {
        return !secret.isEmpty() && MessageDigest.isEqual(given.getBytes(UTF_8), secret.getBytes(UTF_8));
    }
}

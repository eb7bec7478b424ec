package org.quorate.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.postgres.core.fact.Password;

/** A password of the replication role. The server gets only its SCRAM verifier, with which nobody can log in. */
record Credential(Password kind, String text) {
    private static final int ITERATIONS = 4096;
    private static final int KEY_BITS = 256;
    private static final String HMAC = "HmacSHA256";

    /** Which password a value of {@code pg_authid.rolpassword} is for. */
    static Password kindOf(String verifier) {
        return verifier.startsWith(head(Password.CURRENT)) ? Password.CURRENT : Password.FORMER;
    }

    /** In the form of {@code pg_authid.rolpassword}. */
    String verifier() {
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2With" + HMAC)
                    .generateSecret(new PBEKeySpec(text.toCharArray(), salt(kind), ITERATIONS, KEY_BITS)).getEncoded();
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(salted, HMAC));
            byte[] stored = MessageDigest.getInstance("SHA-256").digest(mac.doFinal("Client Key".getBytes(UTF_8)));
            return head(kind) + base64(stored) + ":" + base64(mac.doFinal("Server Key".getBytes(UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has these algorithms", missing);
        }
    }

    private static String head(Password kind) {
        return "SCRAM-SHA-256$" + ITERATIONS + ":" + base64(salt(kind)) + "$";
    }

    /** A password that is derived from a key needs no random salt, so the salt can name it. */
    private static byte[] salt(Password kind) {
        return ("quorate login " + kind).getBytes(UTF_8);
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public String toString() {
        return kind.name();
    }
}

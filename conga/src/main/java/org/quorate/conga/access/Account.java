package org.quorate.conga.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Tokens;

/**
 * A user of the console, or a system group if the name begins with {@code @}.
 *
 * @param hash  {@code rounds:salt:PBKDF2} of the password; empty for a system account, which PAM checks
 * @param roles by cluster name, or by {@code *} for all clusters and the console itself
 */
record Account(String name, String hash, Map<String, Role> roles, List<ApiToken> tokens) {
    static final String EVERYWHERE = "*";

    static final String USER_NAME = "\\w[\\w.@-]{0,63}";
    /** Of PBKDF2, for new hashes. Only the quick tests set fewer. */
    private static final int ROUNDS = Integer.getInteger("quorate.test.password-rounds", 600_000);

    Account {
        ApiException.require(name, USER_NAME + "|@\\w[\\w .@-]{0,63}",
                "a name has 1 to 64 letters, digits, or . _ @ -");
        if (name.startsWith("@") && !hash.isEmpty()) {
            throw ApiException.invalid("a group has no password; leave it empty");
        }
    }

    boolean isGroup() {
        return name.startsWith("@");
    }

    /** How its password is checked. */
    LoginPolicy.Method method() {
        return hash.isEmpty() ? LoginPolicy.Method.SYSTEM : LoginPolicy.Method.LOCAL;
    }

    boolean may(Permission permission, String cluster) {
        return allows(roles, permission, cluster);
    }

    static boolean allows(Map<String, Role> roles, Permission permission, String cluster) {
        return permission == Permission.SELF || Stream.of(EVERYWHERE, cluster).filter(roles::containsKey)
                .anyMatch(scope -> roles.get(scope).permissions().contains(permission));
    }

    Account withHash(String next) {
        return new Account(name, next, roles, tokens);
    }

    Account withTokens(List<ApiToken> next) {
        return new Account(name, hash, roles, next);
    }

    static String hashOf(String password) {
        ApiException.require(password, ".{10,200}", "a password has 10 to 200 characters");
        return derive(password, ROUNDS, Tokens.random(26));
    }

    static boolean matches(String password, String hash) {
        var parts = hash.split(":");
        return Tokens.matches(derive(password, Integer.parseInt(parts[0]), parts[1]), hash);
    }

    /** On a thread of its own: virtual threads are not preempted, so two log-ins could stall all other requests. */
    private static String derive(String password, int rounds, String salt) {
        return CompletableFuture.supplyAsync(() -> pbkdf2(password, rounds, salt),
                task -> Thread.ofPlatform().name("password").daemon().start(task)).join();
    }

    private static String pbkdf2(String password, int rounds, String salt) {
        try {
            var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(password.toCharArray(), salt.getBytes(UTF_8), rounds, 256));
            return rounds + ":" + salt + ":" + HexFormat.of().formatHex(key.getEncoded());
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}

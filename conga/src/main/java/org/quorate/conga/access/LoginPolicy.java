package org.quorate.conga.access;

import java.time.Duration;
import java.util.List;

/**
 * The rules for logging in.
 *
 * @param methods the allowed ways; a name that is both a local and a system account belongs to the earlier one
 * @param idle    how long a session lasts without input
 * @param total   how long it lasts in all
 * @param refusal how long a wrong password takes; longer than PAM's delay, which would show who has an account
 */
public record LoginPolicy(List<Method> methods, Duration idle, Duration total, Duration refusal) {
    public static final LoginPolicy DEFAULT = new LoginPolicy(List.of(Method.values()), Duration.ofMinutes(15),
            Duration.ofHours(8), Duration.ofSeconds(5));

    /** A way to prove who one is. */
    public enum Method { LOCAL, SYSTEM, CERTIFICATE }

    boolean prefersSystem() {
        return methods.stream().takeWhile(method -> method != Method.LOCAL).anyMatch(Method.SYSTEM::equals);
    }
}

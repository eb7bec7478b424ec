package org.quorate.conga.access;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;

/**
 * The rules for logging in.
 *
 * @param idle    how long a session lasts without input
 * @param total   how long it lasts in all
 * @param refusal how long a wrong password takes; longer than PAM's delay, which would show who has an account
 */
public record LoginPolicy(Set<Method> methods, Duration idle, Duration total, Duration refusal) {
    public static final LoginPolicy DEFAULT = new LoginPolicy(EnumSet.allOf(Method.class), Duration.ofMinutes(15),
            Duration.ofHours(8), Duration.ofSeconds(5));

    /** A way to prove who one is. */
    public enum Method { SYSTEM, LOCAL, CERTIFICATE }
}

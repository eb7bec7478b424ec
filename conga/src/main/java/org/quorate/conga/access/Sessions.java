package org.quorate.conga.access;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.quorate.conga.security.Tokens;

/** The log-ins, in memory, by the digest of their cookie. */
final class Sessions {
    private static final Duration FRESH = Duration.ofMinutes(5);
    private static final int PER_USER = 20;

    private final InstantSource clock;
    private final LoginPolicy limits;
    private final SequencedMap<String, Login> logins = new LinkedHashMap<>();

    /** A session; {@code proven} is when its password was last entered. */
    record Login(String id, Authenticator.Proof proof, String address, String csrf, Instant began, Instant used,
            Instant proven) {
        String user() {
            return proof.user();
        }
    }

    Sessions(InstantSource clock, LoginPolicy limits) {
        this.limits = limits;
        this.clock = clock;
    }

    /** Begins a session and returns its cookie. */
    synchronized String open(Authenticator.Proof proof, String address) {
        logins.values().removeIf(this::expired);
        of(proof.user()).reversed().stream().skip(PER_USER - 1).forEach(old -> logins.remove(old.id()));
        String cookie = Tokens.secret();
        var now = clock.instant();
        var login = new Login(Tokens.digest(cookie), proof, address, Tokens.secret(), now, now, now);
        logins.put(login.id(), login);
        return cookie;
    }

    synchronized Optional<Login> find(String cookie) {
        return Optional.ofNullable(logins.get(Tokens.digest(cookie))).filter(login -> !expired(login));
    }

    synchronized List<Login> of(String user) {
        return logins.values().stream().filter(login -> login.user().equals(user) && !expired(login)).toList();
    }

    synchronized void touch(Login login, boolean proven) {
        var now = clock.instant();
        logins.computeIfPresent(login.id(), (id, old) ->
                new Login(id, old.proof(), old.address(), old.csrf(), old.began(), now, proven ? now : old.proven()));
    }

    synchronized void end(String user, Predicate<Login> which) {
        logins.values().removeIf(which.and(login -> login.user().equals(user)));
    }

    boolean fresh(Login login) {
        return clock.instant().isBefore(login.proven().plus(FRESH));
    }

    /** The time until a session ends if it is not used. */
    Duration idleLeft(Login login) {
        return Duration.between(clock.instant(), login.used().plus(limits.idle()));
    }

    /** The time until it ends in any case. */
    Duration totalLeft(Login login) {
        return Duration.between(clock.instant(), login.began().plus(limits.total()));
    }

    private boolean expired(Login login) {
        return idleLeft(login).isNegative() || totalLeft(login).isNegative();
    }
}

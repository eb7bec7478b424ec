package org.quorate.conga.access;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.quorate.conga.host.SystemAccounts;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.security.Permission;

/** Those who may log in: the stored accounts, and the members of system groups that have a role. */
final class Users {
    private static final Duration GROUPS_KEPT = Duration.ofMinutes(1);

    private final Accounts accounts;
    private final SystemAccounts system;
    private final AccountChecks checks;
    private final InstantSource clock;
    private final LoginPolicy policy;
    private final Map<String, Groups> cache = new ConcurrentHashMap<>();

    private record Groups(List<String> names, Instant read) {}

    Users(Accounts accounts, SystemAccounts system, InstantSource clock, LoginPolicy policy) {
        this.policy = policy;
        this.accounts = accounts;
        this.system = system;
        this.clock = clock;
        checks = new AccountChecks(system, clock);
    }

    Optional<Account> find(String name) {
        if (!name.matches(Account.USER_NAME)) {
            return Optional.empty();
        }
        var stored = accounts.find(name);
        if (stored.isPresent() && (stored.get().hash().isEmpty() || !policy.prefersSystem())) {
            return stored;
        }
        return Optional.of(new Account(name, "", Map.of(), List.of())).filter(member -> !groupsOf(member).isEmpty())
                .or(() -> stored);
    }

    /** The user behind a session or token. It must not pass to another account that has taken over the name. */
    Optional<Account> find(String name, LoginPolicy.Method provenBy) {
        return find(name).filter(one -> provenBy == LoginPolicy.Method.CERTIFICATE || provenBy == one.method());
    }

    /** By scope, from the user's own roles and those of its groups. */
    Map<String, Set<Permission>> permissions(Account user) {
        var all = new TreeMap<String, Set<Permission>>();
        holders(user).forEach(one -> one.roles().forEach((scope, role) ->
                all.computeIfAbsent(scope, _ -> new TreeSet<>()).addAll(role.permissions())));
        return all;
    }

    boolean may(Account user, Permission permission, String cluster) {
        return holders(user).anyMatch(one -> one.may(permission, cluster));
    }

    SystemAccounts.Verdict logIn(Account user, String address, String password) throws IOException {
        if (!policy.methods().contains(user.method())) {
            return SystemAccounts.Verdict.REFUSED;
        }
        if (user.hash().isEmpty()) {
            return checks.logIn(user.name(), address, password);
        }
        return Account.matches(password, user.hash()) ? SystemAccounts.Verdict.ACCEPTED
                : SystemAccounts.Verdict.REFUSED;
    }

    /** Refuses an account that nobody could use, such as one with a mistyped name and no password of its own. */
    void requireUsable(Account account, String address) throws IOException {
        if (account.hash().isEmpty() && !(account.isGroup() ? system.hasGroup(account.name().substring(1))
                : checks.admits(account.name(), address) && !system.lacksPassword(account.name()))) {
            throw ApiException.invalid(account.isGroup() ? "this machine has no such group; check the name"
                    : "this machine has no such account that can log in; check the name, or give a password");
        }
        if (!policy.methods().contains(account.method())
                && !policy.methods().contains(LoginPolicy.Method.CERTIFICATE)) {
            throw ApiException.invalid(account.hash().isEmpty() ? "system accounts may not log in here; give a password"
                    : "only system accounts may log in here; name one, and leave the password empty");
        }
    }

    /** Whether a session, token or certificate of this user counts now. The system decides that for its accounts. */
    boolean admits(Account user, String address) {
        return !user.hash().isEmpty() || checks.admits(user.name(), address);
    }

    private Stream<Account> holders(Account user) {
        return Stream.concat(Stream.of(user), groupsOf(user).stream());
    }

    /** A local account has no groups, even if a system account has its name. */
    private List<Account> groupsOf(Account user) {
        return accounts.all().stream().filter(one -> user.hash().isEmpty() && one.isGroup()
                && systemGroups(user.name()).contains(one.name().substring(1))).toList();
    }

    private List<String> systemGroups(String user) {
        var now = clock.instant();
        cache.values().removeIf(old -> Duration.between(old.read(), now).abs().compareTo(GROUPS_KEPT) >= 0);
        var known = cache.get(user);
        if (known == null) {
            known = new Groups(system.groupsOf(user), now);
            cache.put(user, known);
        }
        return known.names();
    }
}

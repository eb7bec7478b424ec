package org.quorate.conga.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Json;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Tokens;

/** The stored accounts, and the one-time password that creates an administrator. */
public final class Accounts {
    public static final int SETUP_TOKEN_LENGTH = 20;
    private static final int MOST = 1000;

    private final Path folder;
    private volatile List<Account> all;

    public Accounts(Path folder) throws IOException {
        this.folder = folder;
        all = Json.load(folder.resolve("users.json"), Account[].class).map(List::<Account>of).orElse(List.of());
    }

    /** Whether a folder has users, or a one-time password to create the first. */
    public static boolean existIn(Path folder) {
        return Files.exists(folder.resolve("users.json")) || Files.exists(folder.resolve("setup.json"));
    }

    List<Account> all() {
        return all;
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    Optional<Account> find(String name) {
        return all.stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** Creates, changes or removes an account. One console administrator must remain. */
    synchronized void change(String name, UnaryOperator<Optional<Account>> change) throws IOException {
        var others = all.stream().filter(one -> !one.name().equals(name));
        var next = Stream.concat(others, change.apply(find(name)).stream())
                .sorted(Comparator.comparing(Account::name)).toList();
        if (next.stream().noneMatch(one -> one.may(Permission.ADMIN, Account.EVERYWHERE))) {
            throw ApiException.conflict("this is the last console administrator; appoint another first");
        }
        if (next.size() > MOST) {
            throw ApiException.conflict("there are " + MOST + " users already; remove one first");
        }
        Json.store(folder.resolve("users.json"), next);
        all = next;
    }

    /** Makes a one-time password. Only its digest is stored. */
    public String newSetupToken() throws IOException {
        String token = Tokens.random(SETUP_TOKEN_LENGTH);
        expectSetupToken(token);
        return token;
    }

    /** Replaces the one-time password. */
    public void expectSetupToken(String token) throws IOException {
        Json.store(folder.resolve("setup.json"), Tokens.digest(token));
    }

    /** Refuses an account by an {@link ApiException}. */
    @FunctionalInterface
    interface Check {
        void require(Account account) throws IOException;
    }

    /** Creates or replaces an administrator if the token is right and the account usable, and uses the token up. */
    synchronized boolean setUp(String token, String name, String password, Check usable) throws IOException {
        var file = folder.resolve("setup.json");
        if (!Tokens.matches(Tokens.digest(token), Json.load(file, String.class).orElse(""))) {
            return false;
        }
        var account = new Account(name, password.isEmpty() ? "" : Account.hashOf(password),
                Map.of(Account.EVERYWHERE, Role.CONSOLE_ADMIN), List.of());
        usable.require(account);
        change(name, _ -> Optional.of(account));
        Files.delete(file);
        return true;
    }
}

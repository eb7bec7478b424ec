package org.quorate.conga.access;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Throttle;
import org.quorate.conga.security.Tokens;

/** The routes for the first administrator, logging in and out, and a user's own sessions. */
final class SessionApi {
    private static final String SESSION = "/api/v1/session";
    private static final String COOKIE_RULES = "; Path=/; Secure; HttpOnly; SameSite=Strict";

    private final Guard guard;
    private final Accounts accounts;
    private final Sessions sessions;
    private final Throttle throttle;

    private record Credentials(String user, String password) {}

    private record Setup(String token, String user, String password) {}

    SessionApi(Router<Permission> router, Guard guard, Accounts accounts, Sessions sessions, Throttle throttle) {
        this.guard = guard;
        this.accounts = accounts;
        this.sessions = sessions;
        this.throttle = throttle;
        router.action("POST", "/api/v1/setup", Permission.PUBLIC, this::setUp);
        router.action("POST", SESSION, Permission.PUBLIC, call -> {
            var given = call.body(Credentials.class);
            verify(call, given.user(), given.password());
            begin(call, given.user());
        });
        router.add("GET", SESSION, Permission.SELF, this::describe);
        router.action("DELETE", SESSION, Permission.SELF, call -> {
            end(call.user(), guard.login(call).id());
            call.respondWith("Set-Cookie", Guard.COOKIE + "=; Max-Age=0" + COOKIE_RULES);
        });
        router.action("POST", SESSION + "/fresh", Permission.SELF, call -> {
            verify(call, call.user(), call.body(Credentials.class).password());
            sessions.touch(guard.login(call), true);
        });
        router.add("GET", SESSION + "/list", Permission.SELF, call -> sessions.of(call.user()).stream()
                .map(one -> Map.of("id", one.id(), "address", one.address(), "beganMs", one.began().toEpochMilli()))
                .toList());
        router.action("DELETE", SESSION + "/list/{id}", Permission.SELF,
                call -> end(call.user(), call.parameter("id")));
    }

    private void setUp(Exchange call) throws IOException, InterruptedException {
        var setup = call.body(Setup.class);
        if (!throttle.attempt(List.of(call.address()),
                () -> accounts.setUp(setup.token().strip(), setup.user(), setup.password()))) {
            throw new ApiException(401, "wrong-token", "wrong one-time password; 'luci_admin init' prints a new one");
        }
        sessions.end(setup.user(), _ -> true);
        begin(call, setup.user());
    }

    private void verify(Exchange call, String user, String password) throws IOException, InterruptedException {
        // An unknown name may be a password typed into the wrong field.
        call.describe(accounts.find(user).map(Account::name).orElse("unknown user"));
        if (!throttle.attempt(List.of(call.address(), Tokens.digest(user)), () -> accounts.accepts(user, password))) {
            throw new ApiException(401, "wrong-password", "wrong user or password");
        }
    }

    private void begin(Exchange call, String user) {
        sessions.find(call.cookie(Guard.COOKIE)).ifPresent(old -> end(old.user(), old.id()));
        call.authenticatedAs(user);
        call.respondWith("Set-Cookie", Guard.COOKIE + "=" + sessions.open(user, call.address()) + COOKIE_RULES);
    }

    private void end(String user, String id) {
        sessions.end(user, login -> login.id().equals(id));
    }

    private Object describe(Exchange call) {
        var account = guard.account(call);
        var permissions = new TreeMap<String, Set<Permission>>();
        account.roles().forEach((scope, role) -> permissions.put(scope, role.permissions()));
        return Map.of("user", account.name(), "system", account.hash().isEmpty(), "csrf", guard.login(call).csrf(),
                "permissions", permissions);
    }
}

package org.quorate.conga.access;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.security.Permission;

/** The routes for the first administrator, logging in and out, and a user's own sessions. */
final class SessionApi {
    private static final String SESSION = "/api/v1/session";
    private static final String COOKIE_RULES = "; Path=/; Secure; HttpOnly; SameSite=Strict";

    private final Guard guard;
    private final Accounts accounts;
    private final Sessions sessions;
    private final Authenticator authenticator;

    private record Setup(String token, String user, String password) {}

    private record Session(String user, boolean system, LoginPolicy.Method method, String csrf,
            Map<String, Set<Permission>> permissions, long idleLeftMs, long totalLeftMs) {}

    private record Listed(String id, String address, long beganMs) {}

    SessionApi(Router<Permission> router, Guard guard, Accounts accounts, Sessions sessions,
            Authenticator authenticator) {
        this.guard = guard;
        this.accounts = accounts;
        this.sessions = sessions;
        this.authenticator = authenticator;
        router.action("POST", "/api/v1/setup", Permission.PUBLIC, this::setUp)
                .summary("Make a user or @group administrator, with the one-time password").takes(Setup.class);
        router.action("POST", SESSION, Permission.PUBLIC,
                call -> begin(call, authenticator.verify(call, call.body(Authenticator.Credentials.class))))
                .summary("Log in").takes(Authenticator.Credentials.class);
        router.add("GET", SESSION, Permission.SELF, this::describe)
                .summary("Your permissions and CSRF token").returns(Session.class);
        router.action("DELETE", SESSION, Permission.SELF, call -> {
            end(call.user(), guard.login(call).id());
            call.respondWith("Set-Cookie", Guard.COOKIE + "=; Max-Age=0" + COOKIE_RULES);
        }).summary("Log out");
        router.action("POST", SESSION + "/fresh", Permission.SELF, this::refresh)
                .summary("Give your password or certificate again").takes(Authenticator.Credentials.class);
        router.add("GET", SESSION + "/list", Permission.SELF, call -> sessions.of(call.user()).stream()
                .map(one -> new Listed(one.id(), one.address(), one.began().toEpochMilli())).toList())
                .summary("Your sessions").returns(Listed[].class);
        router.action("DELETE", SESSION + "/list/{id}", Permission.SELF,
                call -> end(guard.login(call).user(), call.parameter("id"))).summary("End one of your sessions");
    }

    private void setUp(Exchange call) throws IOException, InterruptedException {
        var setup = call.body(Setup.class);
        if (!authenticator.throttle().attempt(List.of(call.address()),
                () -> accounts.setUp(setup.token().strip(), setup.user(), setup.password(),
                        account -> authenticator.users().requireUsable(account, call.address())))) {
            throw new ApiException(401, "wrong-token", "wrong one-time password; 'luci_admin init' prints a new one");
        }
        sessions.end(setup.user(), _ -> true);
        accounts.find(setup.user()).filter(one -> !one.isGroup())
                .ifPresent(user -> begin(call, new Authenticator.Proof(user.name(), user.method())));
        call.authenticatedAs(setup.user(), "one-time password");
    }

    private void refresh(Exchange call) throws IOException, InterruptedException {
        var login = guard.login(call);
        var given = call.body(Authenticator.Credentials.class);
        authenticator.verify(call, new Authenticator.Credentials(login.user(), given.password(), given.certificate()));
        sessions.touch(login, true);
    }

    private void begin(Exchange call, Authenticator.Proof proof) {
        sessions.find(call.cookie(Guard.COOKIE)).ifPresent(old -> end(old.user(), old.id()));
        call.authenticatedAs(proof.user(), proof.methodName());
        call.respondWith("Set-Cookie", Guard.COOKIE + "=" + sessions.open(proof, call.address()) + COOKIE_RULES);
    }

    private void end(String user, String id) {
        sessions.end(user, login -> login.id().equals(id));
    }

    private Session describe(Exchange call) {
        var account = guard.account(call);
        var login = guard.login(call);
        return new Session(account.name(), account.hash().isEmpty(), login.proof().method(), login.csrf(),
                authenticator.users().permissions(account), sessions.idleLeft(login).toMillis(),
                sessions.totalLeft(login).toMillis());
    }
}

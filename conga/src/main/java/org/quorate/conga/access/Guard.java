package org.quorate.conga.access;

import java.time.InstantSource;
import java.util.Optional;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.security.Permission;
import org.quorate.conga.security.Throttle;
import org.quorate.conga.security.Tokens;

/** Authenticates a request and checks the permission of its route. Whatever is not granted is refused. */
public final class Guard {
    static final String COOKIE = "__Host-console";

    private final Accounts accounts;
    private final Sessions sessions;
    private final InstantSource clock;

    /** Creates the guard and adds the routes for sessions and accounts. */
    public Guard(Router<Permission> router, Accounts accounts, InstantSource clock, SessionLimits limits) {
        this.accounts = accounts;
        this.clock = clock;
        sessions = new Sessions(clock, limits);
        new SessionApi(router, this, accounts, sessions, new Throttle(clock));
        new AccountApi(router, this, accounts, sessions, clock);
    }

    public void check(Exchange call, Router.Route<Permission> route) {
        call.requireSameOrigin();
        var permission = route.access();
        if (permission == Permission.PUBLIC) {
            return;
        }
        var account = account(call);
        call.authenticatedAs(account.name());
        findLogin(call).ifPresent(login -> {
            if (call.writes() && !Tokens.matches(call.header("X-CSRF-Token"), login.csrf())) {
                throw new ApiException(403, "csrf", "send the X-CSRF-Token of GET /api/v1/session");
            }
            // A page that updates itself does not keep an unattended session alive.
            if (call.header("X-Unattended").isEmpty() && !route.path().endsWith("/stream")) {
                sessions.touch(login, false);
            }
        });
        String scope = route.path().contains("{cluster}") ? call.parameter("cluster") : Account.EVERYWHERE;
        if (!may(call, account, permission, scope)) {
            throw new ApiException(403, "forbidden", "your role does not allow this; ask a console administrator");
        }
        if (call.writes() && permission.needsFreshLogin()) {
            requireFresh(call);
        }
    }

    /** Whether the caller is still logged in and may view a cluster. */
    public boolean mayView(Exchange call, String cluster) {
        return findAccount(call).filter(account -> may(call, account, Permission.VIEW, cluster)).isPresent();
    }

    void requireFresh(Exchange call) {
        if (findLogin(call).filter(sessions::fresh).isEmpty()) {
            throw new ApiException(403, "fresh-login", "enter your password again for this; a token is not enough");
        }
    }

    Account account(Exchange call) {
        return findAccount(call).orElseThrow(Guard::notLoggedIn);
    }

    Sessions.Login login(Exchange call) {
        return findLogin(call).orElseThrow(Guard::notLoggedIn);
    }

    private Optional<Sessions.Login> findLogin(Exchange call) {
        return call.header("Authorization").isEmpty() ? sessions.find(call.cookie(COOKIE)) : Optional.empty();
    }

    private Optional<Account> findAccount(Exchange call) {
        if (!call.header("Authorization").startsWith("Bearer ")) {
            return findLogin(call).flatMap(login -> accounts.find(login.user()));
        }
        return accounts.all().stream().filter(account -> findToken(call, account).isPresent()).findFirst();
    }

    private Optional<Account.ApiToken> findToken(Exchange call, Account account) {
        String digest = Tokens.digest(call.header("Authorization").replaceFirst("^Bearer ", ""));
        return account.tokens().stream()
                .filter(one -> Tokens.matches(digest, one.digest()) && clock.millis() < one.expiresMs()).findFirst();
    }

    private boolean may(Exchange call, Account account, Permission permission, String cluster) {
        return account.may(permission, cluster) && (call.header("Authorization").isEmpty() || findToken(call, account)
                .filter(token -> Account.allows(token.roles(), permission, cluster)).isPresent());
    }

    private static ApiException notLoggedIn() {
        return new ApiException(401, "login", "log in first");
    }
}

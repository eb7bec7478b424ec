package org.quorate.tools.admin.remote;

import java.io.Console;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.cause.FailureCause;
import org.quorate.cause.LoginRemedy;

/** Finds the login that works for each machine, once for each command: sshd locks out a client that fails often. */
final class SshLogins {
    static final SshLogins OF_THIS_PROCESS = new SshLogins();

    /** The exit status of sudo when it refuses. That of ssh is 255. */
    private static final int SUDO_REFUSED = 1;
    private static final Duration LOGIN_LIMIT = Duration.ofSeconds(60);

    private final Map<String, SshLogin> working = new ConcurrentHashMap<>();
    private final Map<String, NodeShell.Result> refused = new ConcurrentHashMap<>();
    /** Whether the terminal was asked for {@link #password}. */
    private boolean asked;
    private Optional<String> password = Optional.empty();

    private SshLogins() {}

    NodeShell.Result run(String host, String script, String input, Duration limit) {
        if (!working.containsKey(host) && !refused.containsKey(host)) {
            search(host);
        }
        return working.containsKey(host) ? working.get(host).run(script, input, limit) : refused.get(host);
    }

    private void search(String host) {
        var tried = new HashSet<String>();
        var failures = new LinkedHashMap<SshLogin, NodeShell.Result>();
        for (var login : SshLogin.candidates(host, System.getProperty("user.name"),
                Optional.ofNullable(System.getenv("SUDO_USER")))) {
            if (tried.add(login.client().getFirst() + login.settings(LOGIN_LIMIT)) && works(login, failures)) {
                return;
            }
        }
        var withoutSudo = failures.keySet().stream().filter(login -> failures.get(login).status() == SUDO_REFUSED)
                .findFirst();
        var withPassword = withoutSudo.flatMap(login -> askPassword().map(login::with));
        if (withPassword.isEmpty() || !works(withPassword.get(), failures)) {
            refused.put(host, withPassword.or(() -> withoutSudo).map(failures::get)
                    .orElseGet(() -> withAgentHint(failures.firstEntry().getValue())));
        }
    }

    private static NodeShell.Result withAgentHint(NodeShell.Result failed) {
        boolean hidden = System.getenv("SUDO_USER") != null && System.getenv("SSH_AUTH_SOCK") == null;
        var cause = FailureCause.of(failed.err());
        if (!hidden || !LoginRemedy.of(cause).equals(Optional.of(LoginRemedy.KEY_REFUSED))) {
            return failed;
        }
        return new NodeShell.Result(failed.status(), "",
                cause.text() + " For a key in an agent, use 'sudo --preserve-env=SSH_AUTH_SOCK'");
    }

    private boolean works(SshLogin login, Map<SshLogin, NodeShell.Result> failures) {
        var result = login.run("true", "", LOGIN_LIMIT);
        if (result.success()) {
            working.put(login.host(), login);
        } else {
            failures.put(login, result);
        }
        return result.success();
    }

    private synchronized Optional<String> askPassword() {
        if (!asked) {
            asked = true;
            password = Optional.ofNullable(System.console()).filter(Console::isTerminal)
                    .map(terminal -> terminal.readPassword("Password for sudo on the other machines: "))
                    .map(String::new).filter(typed -> !typed.isEmpty());
        }
        return password;
    }
}

package org.quorate.tools.admin.remote;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One way to a root shell on another machine. If the login is not root's, sudo follows it.
 *
 * @param client   the command that runs ssh here, with the options that choose the user
 * @param password for sudo there; empty if it needs none
 */
record SshLogin(String host, List<String> client, Optional<String> password) {
    /** sudo ignores remembered passwords with -k, so it always takes this line before the script gets its input. */
    private static final String WITH_PASSWORD = "sudo -k -S -p ''";
    private static final String WITHOUT_PASSWORD = "sudo -n";
    /** A script's first line of errors. What comes before it is a banner, a lecture, or from the login's shell. */
    private static final String BEGUN = "quorate: logged in";

    /**
     * The logins to try, in order: as the user who has called sudo, as the caller's ssh is configured, and as root.
     * Root comes last, because a hardened machine reports each attempt.
     */
    static List<SshLogin> candidates(String host, String user, Optional<String> sudoUser) {
        var clients = new ArrayList<List<String>>();
        sudoUser.filter(caller -> user.equals("root") && !caller.equals(user)).ifPresent(caller -> clients.add(List.of(
                "sh", "-c", "exec setpriv --reuid \"$0\" --regid \"$(id -g -- \"$0\")\" --init-groups env -C /"
                        + " HOME=\"$(getent passwd -- \"$0\" | cut -d: -f6)\" ssh \"$@\"", caller)));
        clients.add(List.of("ssh"));
        clients.add(List.of("ssh", "-l", "root"));
        return clients.stream().map(client -> new SshLogin(host, client, Optional.empty())).toList();
    }

    SshLogin with(String sudoPassword) {
        return new SshLogin(host, client, Optional.of(sudoPassword));
    }

    /** All settings that ssh would use. Two logins with the same need only one attempt. */
    String settings(Duration limit) {
        return NodeShell.execute(ssh("-G", "--", host), "", limit).out();
    }

    NodeShell.Result run(String script, String input, Duration limit) {
        String asRoot = "[ \"$(id -u)\" = 0 ] || set -- " + (password.isPresent() ? WITH_PASSWORD : WITHOUT_PASSWORD)
                + " \"$@\"; exec \"$@\"";
        var result = NodeShell.execute(ssh("-T", "-o", "BatchMode=yes", "-o", "ConnectTimeout=10",
                        "-o", "ServerAliveInterval=10", "--", host,
                        "sh -c " + NodeShell.quoted(asRoot) + " sh sh -c "
                                + NodeShell.quoted("echo " + BEGUN + " >&2; " + script)),
                password.map(line -> line + "\n").orElse("") + input, limit);
        int begun = result.err().indexOf(BEGUN + "\n");
        return begun < 0 ? result
                : new NodeShell.Result(result.status(), result.out(),
                        result.err().substring(begun + BEGUN.length() + 1));
    }

    private List<String> ssh(String... arguments) {
        return Stream.concat(client.stream(), Stream.of(arguments)).toList();
    }

    /** Without the password. */
    @Override
    public String toString() {
        return host;
    }
}

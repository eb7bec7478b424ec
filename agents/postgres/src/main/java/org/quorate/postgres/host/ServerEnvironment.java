package org.quorate.postgres.host;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The variables that the server, its archive scripts and its extensions expect. */
final class ServerEnvironment {
    /** A line of Debian's file {@code environment}, which has the form of postgresql.conf. */
    private static final Pattern LINE =
            Pattern.compile("\\s*([A-Za-z_]\\w*)\\s*=?\\s*(?:'((?:[^'\\\\]|''|\\\\.)*+)'|([^\\s#']+))\\s*(?:#.*)?");

    private ServerEnvironment() {}

    static Map<String, String> of(Resource resource) {
        var variables = new HashMap<>(Map.of("HOME", System.getProperty("user.home"), "USER", resource.user(),
                "LOGNAME", resource.user(), "PGDATA", resource.data().toString()));
        TextFiles.read(resource.config().resolveSibling("environment")).replace("\0", "").lines().map(LINE::matcher)
                .filter(Matcher::matches).forEach(line -> variables.put(line.group(1),
                        line.group(2) == null ? line.group(3) : line.group(2).replaceAll("['\\\\](.)", "$1")));
        // libpq would prefer it to the password file of the cluster's role.
        variables.remove("PGPASSWORD");
        return variables;
    }
}

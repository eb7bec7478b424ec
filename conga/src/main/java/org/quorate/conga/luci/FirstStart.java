package org.quorate.conga.luci;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Optional;
import org.quorate.conga.access.Accounts;
import org.quorate.conga.security.Tokens;
import org.quorate.system.AtomicFile;
import org.quorate.system.LogAccess;
import org.quorate.system.Paths;
import org.slf4j.LoggerFactory;

/** The one-time password of a console without users. It has a log of its own: a group may read luci.log and syslog. */
final class FirstStart {
    private FirstStart() {}

    /** Makes and logs the password, unless there is a user or a password already. Call it while still root. */
    static Optional<String> announce(Paths paths) throws IOException {
        if (Accounts.existIn(Luci.folder(paths))) {
            return Optional.empty();
        }
        String token = Tokens.random(Accounts.SETUP_TOKEN_LENGTH);
        var log = paths.logFile("luci-setup");
        LogAccess.createFolder(log.getParent());
        AtomicFile.write(log, ("One-time password: " + token + "\n").getBytes(UTF_8), 0600);
        LoggerFactory.getLogger(Luci.class).info("the one-time password for the first log-in is in {}", log);
        return Optional.of(token);
    }
}

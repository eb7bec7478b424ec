package org.quorate.conga.host;

import java.io.IOException;
import java.util.List;
import org.slf4j.LoggerFactory;

/** The users of this machine. The methods may block on a directory server. */
public interface SystemAccounts {
    /** The result of a log-in. */
    enum Verdict { ACCEPTED, REFUSED, PASSWORD_EXPIRED }

    /** Checks the password and the account, for a client at this address. */
    Verdict logIn(String user, String address, String password) throws IOException;

    /** Whether the account exists, is neither locked nor expired, and may be used from this address. */
    boolean admits(String user, String address) throws IOException;

    /** Whether a local account has no password to log in with, as root has none on many machines. */
    default boolean lacksPassword(String user) throws IOException {
        return false;
    }

    /** Whether there is a group of this name. */
    default boolean hasGroup(String name) throws IOException {
        return NameService.hasGroup(name);
    }

    /** Empty for an unknown user, and when the look-up fails. */
    default List<String> groupsOf(String user) {
        try {
            return NameService.groupsOf(user);
        } catch (IOException failed) {
            LoggerFactory.getLogger(SystemAccounts.class).warn("no group roles: {}", failed.getMessage());
            return List.of();
        }
    }
}

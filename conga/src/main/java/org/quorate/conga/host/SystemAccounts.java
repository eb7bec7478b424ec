package org.quorate.conga.host;

import java.io.IOException;
import java.util.List;
import org.slf4j.LoggerFactory;

/** The users of this machine. Both methods may block on a directory server. */
public interface SystemAccounts {
    boolean accepts(String user, String password) throws IOException;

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

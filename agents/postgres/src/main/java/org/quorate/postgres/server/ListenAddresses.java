package org.quorate.postgres.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.config.postgres.SharedSettings;
import org.quorate.postgres.host.TextFiles;

/**
 * The cluster's {@code listen_addresses}. Without a setting of the administrator, the server listens everywhere. An
 * explicit {@code localhost} gets only what a cluster cannot do without, and any other value stays as it is.
 */
final class ListenAddresses {
    /** It stands before the administrator's files, so that their value wins. */
    static final String DEFAULT = "listen_addresses = '*'\n";

    private final Path file;
    /** Whether the administrator's value is {@code localhost}; empty until the files have been read. */
    private Optional<Boolean> local = Optional.empty();

    ListenAddresses(Path work) {
        file = work.resolve("listen.conf");
    }

    /** Takes the administrator's value, and returns the lines that stand behind those files. */
    String linesFor(String value) {
        local = Optional.of(value.equals("localhost"));
        return local.get() ? "include_if_exists " + SharedSettings.quoted(file.toString()) + "\n" : "";
    }

    Optional<Boolean> isLocal() {
        return local;
    }

    /** Sets the names and addresses that are added to {@code localhost}, and returns whether they have changed. */
    boolean add(List<String> addresses) throws IOException {
        return TextFiles.update(file, "listen_addresses = "
                + SharedSettings.quoted("localhost," + String.join(",", addresses)) + "\n");
    }
}

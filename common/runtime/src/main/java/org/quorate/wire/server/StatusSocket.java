package org.quorate.wire.server;

import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.system.Paths;

/** The choice between a daemon's two local sockets, for a program that only asks for status. */
public final class StatusSocket {
    private StatusSocket() {}

    /** The daemon's own socket, unless this user may only use that of its {@link ReadOnlyServer}. */
    public static Path of(Paths paths, String daemon) {
        var own = paths.socket(daemon);
        var readOnly = paths.readOnlySocket(daemon);
        return !Files.isWritable(own) && Files.exists(own) && Files.exists(readOnly) ? readOnly : own;
    }
}

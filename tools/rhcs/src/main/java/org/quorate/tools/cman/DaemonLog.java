package org.quorate.tools.cman;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.quorate.system.Paths;
import org.quorate.tools.ccs.query.InForce;
import org.quorate.tools.cli.Errno;

/** The end of a daemon's log file, for commands that RHCS had print its buffer of messages. */
public final class DaemonLog {
    private static final int BYTES = 128 * 1024;

    private DaemonLog() {}

    /**
     * Prints its last lines.
     *
     * @param daemon  as {@code logging_daemon} in cluster.conf names it
     * @param program who asks
     * @throws IOException when there is no such file, or it is not for this user
     */
    public static void print(Paths paths, String daemon, String program, PrintStream out) throws IOException {
        var settings = InForce.read(paths, program).logging().of(daemon);
        if (!settings.toLogfile()) {
            throw new IOException("cluster.conf has " + daemon + " log only to syslog; look there");
        }
        Path file = paths.at(settings.logfile());
        try (var log = Files.newByteChannel(file)) {
            long from = Math.max(0, log.size() - BYTES);
            var end = new String(Channels.newInputStream(log.position(from)).readNBytes(BYTES),
                    StandardCharsets.UTF_8);
            // Most likely it begins in the middle of a line.
            out.print(from == 0 ? end : end.substring(end.indexOf('\n') + 1));
            out.flush();
        } catch (NoSuchFileException none) {
            throw new IOException("there is no log " + file, none);
        } catch (IOException unreadable) {
            throw new IOException("cannot read " + file + ": " + Errno.inWords(unreadable), unreadable);
        }
    }
}

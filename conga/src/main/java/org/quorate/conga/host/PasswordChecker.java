package org.quorate.conga.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The only part of luci that stays root: a shell that starts a checking program for each log-in, because PAM checks
 * other users' passwords only for root. It also removes the pid file, and it ends with luci.
 */
public final class PasswordChecker implements SystemAccounts, Closeable {
    /**
     * printf is built in, so the request appears in no command line. A PAM module that hangs must not block all later
     * log-ins.
     */
    private static final String LOOP = """
            trap '' HUP INT TERM
            while read -r request; do
                [ "$request" != end ] || exec rm -f "$0"
                printf '%s\\n' "$request" | timeout -s KILL 60 "$@" > /dev/null
                echo $?
            done""";
    private static final int LONGEST_REQUEST_BYTES = 64 << 10;

    private final Process shell;

    /** The program gets one request on standard input, and exits with 0 if {@link #check} accepts it. */
    public PasswordChecker(Path pidFile, String... program) throws IOException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("sh", "-c", LOOP, pidFile.toString()), Stream.of(program)).toList());
        shell = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** The side that runs as root. */
    public static boolean check(String service, InputStream request) throws IOException {
        try {
            var words = new String(request.readNBytes(LONGEST_REQUEST_BYTES), UTF_8).strip().split(":");
            return words.length == 2
                    && Pam.accepts(service, URLDecoder.decode(words[0], UTF_8), URLDecoder.decode(words[1], UTF_8));
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    @Override
    public synchronized boolean accepts(String user, String password) throws IOException {
        if (!shell.isAlive()) {
            throw new IOException("the process that checks system passwords has ended; restart luci");
        }
        send(URLEncoder.encode(user, UTF_8) + ":" + URLEncoder.encode(password, UTF_8));
        return "0".equals(shell.inputReader().readLine());
    }

    private void send(String line) throws IOException {
        shell.outputWriter().append(line + "\n").flush();
    }

    @Override
    public synchronized void close() throws IOException {
        if (shell.isAlive()) {
            send("end");
            shell.onExit().join();
        }
    }
}

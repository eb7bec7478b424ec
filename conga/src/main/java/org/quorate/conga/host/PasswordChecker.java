package org.quorate.conga.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The only part of luci that stays root: a shell that starts a checking program for each request, because PAM checks
 * other users' accounts only for root. It also removes the pid file, and it ends with luci.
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

    /** Exit statuses of the program. Any other is a failure of the check itself. */
    private static final int ACCEPTED = 0;
    private static final int REFUSED = 1;
    private static final int PASSWORD_EXPIRED = 12;

    private final Process shell;
    /** Fair, so that wrong passwords cannot starve the checks of those who are logged in. */
    private final ReentrantLock turn = new ReentrantLock(true);

    /** The program gets one request on standard input, and exits with the result of {@link #check}. */
    public PasswordChecker(Path pidFile, String... program) throws IOException {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("sh", "-c", LOOP, pidFile.toString()), Stream.of(program)).toList());
        shell = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** The side that runs as root. */
    public static int check(SystemAccounts system, InputStream request) throws IOException {
        List<String> words;
        try {
            words = Stream.of(new String(request.readNBytes(LONGEST_REQUEST_BYTES), UTF_8).strip().split(":", -1))
                    .map(word -> URLDecoder.decode(word, UTF_8)).toList();
        } catch (IllegalArgumentException malformed) {
            return REFUSED;
        }
        if (words.size() == 3 && words.getFirst().equals("account")) {
            return system.admits(words.get(1), words.get(2)) ? ACCEPTED : REFUSED;
        }
        if (words.size() == 2 && words.getFirst().equals("password")) {
            return system.lacksPassword(words.get(1)) ? REFUSED : ACCEPTED;
        }
        if (words.size() == 4 && words.getFirst().equals("login")) {
            return status(system.logIn(words.get(1), words.get(2), words.get(3)));
        }
        return REFUSED;
    }

    private static int status(Verdict verdict) {
        return switch (verdict) {
            case ACCEPTED -> ACCEPTED;
            case REFUSED -> REFUSED;
            case PASSWORD_EXPIRED -> PASSWORD_EXPIRED;
        };
    }

    @Override
    public Verdict logIn(String user, String address, String password) throws IOException {
        return switch (ask("login", user, address, password)) {
            case ACCEPTED -> Verdict.ACCEPTED;
            case PASSWORD_EXPIRED -> Verdict.PASSWORD_EXPIRED;
            default -> Verdict.REFUSED;
        };
    }

    @Override
    public boolean admits(String user, String address) throws IOException {
        int status = ask("account", user, address);
        if (status != ACCEPTED && status != REFUSED) {
            throw new IOException("the check of the system account failed with status " + status
                    + "; check PAM and the name service");
        }
        return status == ACCEPTED;
    }

    @Override
    public boolean lacksPassword(String user) throws IOException {
        return ask("password", user) == REFUSED;
    }

    private int ask(String... words) throws IOException {
        turn.lock();
        try {
            if (shell.isAlive()) {
                send(Stream.of(words).map(word -> URLEncoder.encode(word, UTF_8)).collect(Collectors.joining(":")));
                String status = shell.inputReader().readLine();
                if (status != null) {
                    return Integer.parseInt(status);
                }
            }
            throw new IOException("the process that checks system accounts has ended; restart luci");
        } finally {
            turn.unlock();
        }
    }

    private void send(String line) throws IOException {
        shell.outputWriter().append(line + "\n").flush();
    }

    @Override
    public void close() throws IOException {
        turn.lock();
        try {
            if (shell.isAlive()) {
                send("end");
                shell.onExit().join();
            }
        } finally {
            turn.unlock();
        }
    }
}

package org.quorate.conga.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Json;
import org.quorate.conga.http.Router;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One JSON line for each attempt, in daily files. Each line holds the digest of the one before it. */
public final class AuditLog {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLog.class);
    private static final int TAIL_BYTES = 256 << 10;
    private static final int LONGEST_FIELD = 400;
    private static final int ANONYMOUS_PER_MINUTE = 60;

    private final Path folder;
    private String previous;
    private long minute;
    private int anonymous;

    /** An attempt and its result. */
    public record Entry(String at, String user, String address, String action, String detail, String result,
            String previous) {}

    /** The latest entries, newest first, and whether their digests form a chain. */
    public record Recent(List<Entry> entries, boolean intact) {}

    public AuditLog(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        var lines = tail();
        previous = lines.isEmpty() ? "" : Tokens.digest(lines.getLast());
    }

    /** Runs an endpoint, and records the result if the request writes or is forbidden. */
    public Object around(Exchange exchange, Router.Endpoint endpoint) throws IOException, InterruptedException {
        String result = "failed";
        boolean wanted = exchange.writes();
        try {
            var answer = endpoint.handle(exchange);
            result = "allowed";
            return answer;
        } catch (ApiException refused) {
            wanted |= refused.status() == 403;
            result = (List.of(401, 403, 429).contains(refused.status()) ? "denied: " : "failed: ") + refused.code();
            throw refused;
        } finally {
            if (wanted) {
                add(exchange.user(), exchange.address(), exchange.method() + " " + exchange.path(), exchange.detail(),
                        result);
            }
        }
    }

    /** Appends an entry, and copies it to the daemon's log. A full disk does not block an administrator. */
    public synchronized void add(String user, String address, String action, String detail, String result) {
        if (user.isEmpty() && floods()) {
            return;
        }
        String line = new String(Json.bytes(new Entry(Instant.now().toString(), cut(user), address, cut(action),
                cut(detail), result, previous)), UTF_8);
        LOG.info("audit {}", line);
        try {
            Files.writeString(folder.resolve(LocalDate.now(ZoneOffset.UTC) + ".jsonl"), line + "\n",
                    StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            LOG.error("cannot write the audit log in {}: {}", folder, failed.getMessage());
        }
        previous = Tokens.digest(line);
    }

    /** Callers without credentials must not be able to fill the disk. */
    private boolean floods() {
        long now = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        anonymous = now == minute ? anonymous + 1 : 1;
        minute = now;
        if (anonymous == ANONYMOUS_PER_MINUTE + 1) {
            LOG.warn("audit: further unauthenticated attempts in this minute are not recorded");
        }
        return anonymous > ANONYMOUS_PER_MINUTE;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_FIELD));
    }

    public synchronized Recent recent() throws IOException {
        var entries = new ArrayList<Entry>();
        boolean intact = true;
        String expected = previous;
        for (String line : tail().reversed()) {
            intact &= Tokens.digest(line).equals(expected);
            try {
                entries.add(Json.read(line.getBytes(UTF_8), Entry.class));
                expected = entries.getLast().previous();
            } catch (IOException damaged) {
                intact = false;
            }
        }
        return new Recent(entries, intact);
    }

    private List<String> tail() throws IOException {
        var lines = new ArrayList<String>();
        try (var files = Files.list(folder)) {
            long left = TAIL_BYTES;
            for (var file : files.filter(one -> one.toString().endsWith(".jsonl")).sorted().toList().reversed()) {
                if (left > 0) {
                    lines.addAll(0, FileTail.lines(file, (int) left));
                    left -= Files.size(file);
                }
            }
        }
        return lines;
    }
}

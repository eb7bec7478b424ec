package org.quorate.tools.admin.walk;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.system.PrivateLock;
import org.quorate.tools.admin.remote.NodeShell;

/**
 * Shows the output of a patch's command as it comes. It is read through the watcher's own login, and never passes
 * through the cluster.
 */
final class CommandOutput {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int MOST_BYTES = 1 << 18;
    /** A watcher that is further behind, or whose log has been cut, goes on with the latest output. */
    private static final int MOST_BEHIND = 4 * MOST_BYTES;
    /**
     * Waits for more output. Then it prints the node's answer to the turn, the place of that output in the log, and the
     * output in Base64.
     */
    private static final String FETCH = """
            answer() { sh %1$s/walk answer %2$s 2> /dev/null; }
            fresh() {
                read -r walk start < %3$s/patch.offset && [ "$walk" = %4$d ] && size=$(stat -c %%s %5$s) &&
                    at=$((%6$d < 0 ? start : %6$d)) && [ "$size" -ne "$at" ]
            } 2> /dev/null
            for _ in $(seq %7$d); do sleep 0.5; ! fresh || break; done
            echo "$(answer)"
            fresh || exit 0
            at=$((size > at && size - at <= %9$d ? at : size > 4096 ? size - 4096 : 0))
            echo "$at"
            tail -c +$((at + 1)) %5$s | head -c %8$d | base64
            """;

    private final String node;
    private final long walk;
    private final int index;
    private final Consumer<String> say;
    private final Thread thread;
    /** The place in the log, or -1; the last line as far as it has come; and whether the thread is done with both. */
    private long fetched = -1;
    private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
    private boolean ended;
    private boolean complained;
    private boolean loggedIn;
    private volatile String answer = "";

    CommandOutput(String node, long walk, int index, Consumer<String> say) {
        this.node = node;
        this.walk = walk;
        this.index = index;
        this.say = say;
        thread = Thread.ofPlatform().daemon().name("output").unstarted(this::follow);
    }

    void start() {
        thread.start();
    }

    /** The node's answer to its turn, as last seen through the login. */
    Optional<String> answer() {
        return Optional.of(answer).filter(text -> !text.isEmpty());
    }

    private void follow() {
        try {
            while (!Thread.interrupted()) {
                var result = fetch(20);
                synchronized (this) {
                    if (ended) {
                        return;
                    }
                    show(result);
                }
                Thread.sleep(result.success() ? Duration.ZERO : Duration.ofSeconds(10));
            }
        } catch (InterruptedException _) {
            // The step is over.
        }
    }

    private NodeShell.Result fetch(int halfSeconds) {
        return new NodeShell(node).run(FETCH.formatted(NodeOrders.folderOf(walk), NodeTurns.turn(walk, index, "run"),
                PrivateLock.FOLDER, walk, NodeCommands.LOG, fetched(), halfSeconds, MOST_BYTES, MOST_BEHIND), "",
                LIMIT);
    }

    private synchronized long fetched() {
        return fetched;
    }

    /** Returns how many bytes have come. A line without its end is shown after a silence, as it may be a question. */
    private int show(NodeShell.Result result) {
        var parts = (result.out() + "\n\n").split("\n", 3);
        if (!result.success()) {
            if (!complained) {
                say.accept("  The output is in " + NodeCommands.LOG + " on " + node + ": " + result.reason());
            }
            complained = true;
            answer = "";
            return 0;
        }
        loggedIn = true;
        answer = parts[0];
        boolean hasOutput = parts[1].matches("[0-9]{1,18}");
        byte[] bytes = hasOutput ? decoded(parts[2]) : new byte[0];
        if (hasOutput) {
            long at = Long.parseLong(parts[1]);
            if (fetched >= 0 && at != fetched) {
                showPartial();
                say.accept("  Some output is left out here.");
            }
            fetched = at + bytes.length;
        }
        for (byte one : bytes) {
            if (one == '\n' || one == '\r') {
                showPartial();
            } else {
                partial.write(one);
            }
        }
        if (bytes.length == 0) {
            showPartial();
        }
        return bytes.length;
    }

    private static byte[] decoded(String text) {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException fromTheLoginsShell) {
            return new byte[0];
        }
    }

    private void showPartial() {
        if (partial.size() > 0) {
            say.accept("  | " + partial.toString(UTF_8));
            partial.reset();
        }
    }

    /** Shows the rest. */
    synchronized void finish() {
        ended = true;
        // An interrupt during the first login would count as a refusal.
        if (loggedIn) {
            thread.interrupt();
        }
        int bytes = MOST_BYTES;
        for (int shown = 0; bytes == MOST_BYTES && shown < MOST_BEHIND; shown += bytes) {
            bytes = show(fetch(0));
        }
        showPartial();
    }
}

package org.quorate.tools.service;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.WaitReporter;

/** The option {@code --wait} of clusvcadm and ccs_tool, with its time limit. */
public record SettleWait(Duration limit) {
    private static final Duration DEFAULT = Duration.ofMinutes(10);
    private static final Duration LONGEST = Duration.ofDays(365);

    /**
     * The wait that the options ask for.
     *
     * @throws IllegalArgumentException with a line for the user
     */
    public static Optional<SettleWait> of(boolean wanted, Optional<String> timeout) {
        if (timeout.isPresent() && !wanted) {
            throw new IllegalArgumentException("'--timeout' requires '--wait'");
        }
        var limit = timeout.map(text -> Seconds.parse("--timeout", text)).orElse(DEFAULT);
        return Optional.of(new SettleWait(Collections.min(List.of(limit, LONGEST)))).filter(_ -> wanted);
    }

    /** Waits until the cluster has settled, and returns the exit status. */
    public int run(Paths paths, String program, PrintStream out, PrintStream err) {
        RgReply.Ended ended;
        try {
            ended = await(paths, program, err);
        } catch (IOException missing) {
            err.println(program + ": " + missing.getMessage());
            return 1;
        }
        out.println(inWords(ended.result()));
        if (!ended.why().isEmpty()) {
            err.println(program + ": " + ended.why());
        }
        return ended.result().exitStatus();
    }

    /** Waits as {@link OrderClient#awaitSettled} does, and says meanwhile what is going on. */
    public RgReply.Ended await(Paths paths, String program, PrintStream err) throws IOException {
        return reporting(paths, program, err, (client, waiting) -> client.awaitSettled(limit, waiting));
    }

    /** One of the waits of {@link OrderClient}. */
    @FunctionalInterface
    public interface Call {
        /** Tells {@code waiting} what is still going on. */
        RgReply.Ended await(OrderClient client, Consumer<String> waiting) throws IOException;
    }

    /** Waits, and says meanwhile what is going on. */
    public static RgReply.Ended reporting(Paths paths, String program, PrintStream err, Call call) throws IOException {
        var reason = new AtomicReference<>("");
        try (var _ = WaitReporter.start(program, err, reason::get)) {
            return call.await(new OrderClient(paths, program), reason::set);
        } catch (IOException missing) {
            throw new IOException("cannot wait for the cluster to settle: " + (Errno.isDenied(missing)
                    ? "only root may do that" : "cmand or rgmanager does not answer on this node"), missing);
        }
    }

    /** The result of a wait, for people. */
    public String inWords(ServiceResult result) {
        return switch (result) {
            case SUCCESS -> "The cluster has settled";
            case WARNING -> "The cluster has settled, but a service needs attention";
            case TRY_AGAIN, NO_QUORUM -> "The cluster has not settled within " + limit.toSeconds() + " s";
            default -> "Cannot wait for the cluster to settle";
        };
    }
}

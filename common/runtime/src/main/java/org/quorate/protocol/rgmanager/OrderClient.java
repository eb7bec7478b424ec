package org.quorate.protocol.rgmanager;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.system.Paths;
import org.quorate.time.Clock;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** Gives {@link ServiceOrder}s to the rgmanager of this node. Each call has a connection of its own. */
public final class OrderClient {
    /** A resource takes as long to restart as its agent likes. */
    private static final Duration END = Duration.ofDays(1);
    /** A manager that hangs must not hold up the command that drains or stops its node. */
    private static final Duration PROBES = Duration.ofMinutes(2);
    /** The least time for one answer, so that a wait with a limit of zero gets one. */
    private static final Duration ANSWER = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    private final Paths paths;
    private final String program;

    /** Connects to nothing yet; {@code program} is who asks. */
    public OrderClient(Paths paths, String program) {
        this.paths = paths;
        this.program = program;
    }

    /**
     * Gives an order, and waits until it is carried out. A ban is carried out when it is stored; the move follows.
     *
     * @return the result; a success has a reason only as a warning
     * @throws IOException when no rgmanager answers on this node
     */
    public RgReply.Ended give(ServiceOrder order) throws IOException {
        return ask(order, order instanceof ServiceOrder.Probe || order instanceof ServiceOrder.ShutDown ? PROBES : END);
    }

    /**
     * Waits until all managers use the newest cluster.conf, and nothing is due or under way for any service.
     *
     * @param waiting hears what is still going on, several times a second
     * @return {@link ServiceResult#SUCCESS}, with the reason why some service stays down if one does;
     *         {@link ServiceResult#WARNING} if a service has failed or cannot leave its node;
     *         {@link ServiceResult#TRY_AGAIN} or {@link ServiceResult#NO_QUORUM} at the limit; or a refusal
     * @throws IOException when no cmand or rgmanager answers on this node
     */
    public RgReply.Ended awaitSettled(Duration limit, Consumer<String> waiting) throws IOException {
        return repeat(ServiceOrder.CheckSettled::new, limit, waiting);
    }

    /**
     * Waits as {@link #awaitSettled} does, but only for some services, and until those that run have passed a check.
     *
     * @param age the time since the change began
     * @return also {@link ServiceResult#FAILURE}, with the agent's error, as soon as one of those services has failed
     * @throws IOException when no cmand or rgmanager answers on this node
     */
    public RgReply.Ended awaitChange(Touched touched, Duration age, Duration limit, Consumer<String> waiting)
            throws IOException {
        var asked = Clock.MONOTONIC.now();
        return repeat(version -> new ServiceOrder.CheckChange(version, touched,
                age.plus(asked.until(Clock.MONOTONIC.now())).toMillis()), limit, waiting);
    }

    private RgReply.Ended repeat(IntFunction<ServiceOrder> checkOfVersion, Duration limit, Consumer<String> waiting)
            throws IOException {
        var began = Clock.MONOTONIC.now();
        int version;
        try (var cman = CmanClient.connect(paths, program)) {
            version = cman.status().configVersion();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
        while (true) {
            var left = limit.minus(began.until(Clock.MONOTONIC.now()));
            var ended = ask(checkOfVersion.apply(version), Collections.max(List.of(left, ANSWER)));
            boolean passes = ended.result() == ServiceResult.TRY_AGAIN || ended.result() == ServiceResult.NO_QUORUM;
            if (!passes || !left.isPositive()) {
                return ended;
            }
            waiting.accept(ended.why());
            pause();
        }
    }

    private static void pause() throws InterruptedIOException {
        try {
            Thread.sleep(POLL);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for the cluster to settle");
        }
    }

    private RgReply.Ended ask(ServiceOrder order, Duration limit) throws IOException {
        try (var client = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of(program),
                FrameClient.Listener.none())) {
            return client.ask(order, limit);
        } catch (RefusedException refused) {
            return new RgReply.Ended(ServiceResult.INVALID, 0, refused.getMessage());
        } catch (IOException failed) {
            if (failed.getCause() instanceof TimeoutException) {
                return new RgReply.Ended(ServiceResult.TRY_AGAIN, 0, failed.getMessage());
            }
            throw failed;
        }
    }
}

package org.quorate.tools.service;

import java.io.Closeable;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Set;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.system.Paths;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wording.Wording;

/** A connection to this node's rgmanager, for a request about a service. */
public final class ServiceCall implements Closeable {
    /** A service takes as long to start as its agents like. */
    private static final Duration END = Duration.ofDays(1);
    private static final Set<ServiceRequest> STORED = Set.of(ServiceRequest.ENABLE, ServiceRequest.DISABLE,
            ServiceRequest.FREEZE, ServiceRequest.UNFREEZE);

    private final Paths paths;
    private final String program;
    private final FrameClient<RgRequest, RgReply, RgEvent> rgmanager;

    /**
     * Connects; {@code program} is who asks.
     *
     * @throws IOException if rgmanager does not answer; nothing was asked then
     */
    public ServiceCall(Paths paths, String program) throws IOException {
        this.paths = paths;
        this.program = program;
        rgmanager = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of(program),
                FrameClient.Listener.none());
    }

    /** Whether rgmanager stores a request as an order. A success has a reason only if storing it has failed. */
    public static boolean isStored(ServiceRequest request) {
        return STORED.contains(request);
    }

    /**
     * Makes the request, and says meanwhile what it waits for.
     *
     * @throws IOException if no answer comes; the request may have been carried out
     */
    public RgReply.Ended ask(RgRequest.Act act, PrintStream err) throws IOException {
        try (var _ = WaitReporter.start(program, err,
                () -> ServiceWait.reason(paths, act.service(), Wording.ofProgram(program)))) {
            if (rgmanager.call(act, END) instanceof RgReply.Ended ended) {
                return ended;
            }
            throw new IOException("unexpected reply from rgmanager");
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    @Override
    public void close() throws IOException {
        rgmanager.close();
    }
}

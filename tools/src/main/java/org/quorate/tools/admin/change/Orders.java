package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import org.quorate.api.rgmanager.OrderClient;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceRequest;
import org.quorate.system.Paths;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.tools.service.ServiceWait;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** Requests and orders to this node's rgmanager. One that does not succeed is an {@link IOException}. */
public record Orders(Paths paths) {
    /** A service takes as long to start as its agents like. */
    private static final Duration END = Duration.ofDays(1);

    /**
     * Makes a request, and says meanwhile what it waits for.
     *
     * @param node a node id, or 0 to let the cluster choose
     */
    public RgReply.Ended ask(ServiceRequest request, ServiceName service, int node, PrintWriter progress)
            throws IOException {
        var act = new RgRequest.Act(request, service, node, request == ServiceRequest.ENABLE && node == 0);
        RgReply reply;
        try (var rgmanager = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL,
                        Hello.of(ActiveConfig.PROGRAM), FrameClient.Listener.none());
                var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err,
                        () -> ServiceWait.reason(paths, service))) {
            reply = rgmanager.call(act, END);
        } catch (IOException | RefusedException missing) {
            throw silent(missing);
        }
        var ended = succeeded((RgReply.Ended) reply);
        if (!ended.why().isEmpty() && (request == ServiceRequest.DISABLE || request == ServiceRequest.FREEZE)) {
            progress.println("Warning: " + ended.why());
        }
        return ended;
    }

    /** Gives an order. */
    public void give(ServiceOrder order, PrintWriter progress) throws IOException {
        RgReply.Ended ended;
        try {
            ended = new OrderClient(paths, ActiveConfig.PROGRAM).give(order);
        } catch (RefusedException tooOld) {
            throw new IOException(tooOld.getMessage(), tooOld);
        } catch (IOException missing) {
            throw silent(missing);
        }
        if (!succeeded(ended).why().isEmpty()) {
            progress.println("Warning: " + ended.why());
        }
    }

    private static IOException silent(Exception cause) {
        return new IOException("rgmanager does not answer on this node; use another member, or run 'quorate start'",
                cause);
    }

    private static RgReply.Ended succeeded(RgReply.Ended ended) throws IOException {
        if (ended.result().exitStatus() != 0) {
            throw new IOException(ended.why().isEmpty() ? ended.result().text() : ended.why());
        }
        return ended;
    }
}

package org.quorate.tools.admin.change;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.NodeConfig;
import org.quorate.health.AbsentPeer;
import org.quorate.prediction.Plan;
import org.quorate.protocol.LocalDaemon;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.rgmanager.AttributeClient;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.system.Paths;
import org.quorate.tools.cli.WaitReporter;
import org.quorate.tools.service.ServiceCall;
import org.quorate.tools.service.ServiceWait;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wording.Wording;

/** Requests and orders to this node's rgmanager. One that does not succeed is an {@link IOException}. */
public record Orders(Paths paths, ClusterConfig config) {
    /**
     * Takes a step as it was predicted, and says meanwhile what it waits for.
     *
     * @return the node on which the service then runs, if rgmanager names one
     */
    public Optional<String> take(Plan.Step step, PrintWriter progress) throws IOException {
        if (step.action().holdsBack()) {
            absentPeer().ifPresent(peer -> progress.println("Warning: " + peer.warning()));
        }
        switch (step.message(config.node(step.node()).map(NodeConfig::id).orElse(0))) {
            case Plan.Message.Request(RgRequest.Act act) -> {
                return config.node(ask(act, progress).owner()).map(NodeConfig::name);
            }
            case Plan.Message.Request(var request) -> {
                tell(request);
                return Optional.empty();
            }
            case Plan.Message.Order(ServiceOrder.Lasting(var act)) -> {
                return config.node(ask(act, progress).owner()).map(NodeConfig::name);
            }
            case Plan.Message.Order(var order) -> {
                give(order, progress);
                return Optional.empty();
            }
        }
    }

    private Optional<AbsentPeer> absentPeer() {
        try (var cman = CmanClient.connect(paths, ActiveConfig.PROGRAM)) {
            return AbsentPeer.of(config, cman.status().present());
        } catch (IOException | RefusedException saidByTheOrder) {
            return Optional.empty();
        }
    }

    /** Makes a request that is about no service. */
    private void tell(RgRequest request) throws IOException {
        RgReply reply;
        try (var rgmanager = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL,
                Hello.of(ActiveConfig.PROGRAM), FrameClient.Listener.none())) {
            reply = rgmanager.call(request, Duration.ofMinutes(1));
        } catch (IOException | RefusedException missing) {
            throw silent(missing);
        }
        if (reply instanceof RgReply.Ended ended) {
            succeeded(ended);
        }
    }

    private RgReply.Ended ask(RgRequest.Act act, PrintWriter progress) throws IOException {
        ServiceCall call;
        try {
            call = new ServiceCall(paths, ActiveConfig.PROGRAM);
        } catch (IOException missing) {
            throw silent(missing);
        }
        RgReply.Ended ended;
        try (call) {
            ended = ServiceOrder.Lasting.takes(act.request()) ? askLasting(act) : call.ask(act, System.err);
        } catch (IOException gone) {
            throw new IOException("rgmanager took the request and gave no result; 'quorate status' shows whether it"
                    + " was carried out", gone);
        }
        if (!succeeded(ended).why().isEmpty() && ServiceCall.isStored(act.request())) {
            progress.println("Warning: " + ended.why());
        }
        return ended;
    }

    private RgReply.Ended askLasting(RgRequest.Act act) throws IOException {
        try (var _ = WaitReporter.start(ActiveConfig.PROGRAM, System.err,
                () -> ServiceWait.reason(paths, act.service(), Wording.QUORATE))) {
            return new OrderClient(paths, ActiveConfig.PROGRAM).give(new ServiceOrder.Lasting(act));
        }
    }

    /** Gives an order. */
    public void give(ServiceOrder order, PrintWriter progress) throws IOException {
        RgReply.Ended ended;
        try (var _ = WaitReporter.atTerminal(() -> "the members are carrying out the order")) {
            ended = new OrderClient(paths, ActiveConfig.PROGRAM).give(order);
        } catch (IOException missing) {
            throw silent(missing);
        }
        if (!succeeded(ended).why().isEmpty()) {
            progress.println("Warning: " + ended.why());
        }
    }

    /** The orders that stand, and what pauses have left undone. */
    public OrderFacts standing() throws IOException {
        return facts().orders();
    }

    /** The attribute of a node, or without one, of the cluster; empty if it is not set. */
    public String value(String node, String name) throws IOException {
        return attributes().read(node, name);
    }

    /** Sets such an attribute, or deletes it if the value is empty. */
    public void setValue(String node, String name, String value) throws IOException {
        attributes().write(node, name, value);
    }

    private AttributeClient attributes() {
        return new AttributeClient(paths.socket("rgmanager"), ActiveConfig.PROGRAM);
    }

    ServiceFacts facts() throws IOException {
        try {
            return new LocalDaemon<>(paths.socket("rgmanager"), RgProtocol.LOCAL, ActiveConfig.PROGRAM)
                    .ask(new RgRequest.FactsQuery(), ActiveConfig.DAEMON_LIMIT)
                    .map(RgReply.Facts::facts).orElse(ServiceFacts.NONE);
        } catch (IOException | RefusedException missing) {
            throw silent(missing);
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

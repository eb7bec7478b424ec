package org.quorate.protocol.rgmanager;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;

/** A program's connection to the rgmanager of its node. */
public final class RgClient implements Closeable {
    /** How long a question may take; rgmanager asks agents that it does not know yet for their meta-data. */
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(60);

    private final FrameClient<RgRequest, RgReply, RgEvent> client;

    private RgClient(FrameClient<RgRequest, RgReply, RgEvent> client) {
        this.client = client;
    }

    /**
     * Connects.
     *
     * @throws IOException when no rgmanager answers on this node
     */
    public static RgClient connect(Paths paths, String program) throws IOException {
        return at(paths.socket("rgmanager"), program);
    }

    /**
     * Connects to one of the daemon's two sockets.
     *
     * @throws IOException when nobody answers there
     */
    public static RgClient at(Path socket, String program) throws IOException {
        return new RgClient(FrameClient.local(socket, RgProtocol.LOCAL, Hello.of(program), Listener.none()));
    }

    /**
     * What another cluster.conf would do to the services.
     *
     * @param document its bytes
     * @throws IOException      when rgmanager is gone
     * @throws RefusedException when it cannot tell, with the reason
     */
    public RgReply.Effect effectOf(byte[] document) throws IOException, RefusedException {
        return client.ask(new RgRequest.EffectQuery(document), ANSWER_LIMIT);
    }

    /**
     * Why a service is where it is.
     *
     * @throws IOException      when rgmanager is gone
     * @throws RefusedException when there is no such service; its remedy is the reason, one line
     */
    public Explanation explain(ServiceName service) throws IOException, RefusedException {
        return client.ask(new RgRequest.ExplainQuery(service), ANSWER_LIMIT).explanation();
    }

    /**
     * The services, once the managers have finished exchanging their states; none if this one does not take part.
     *
     * @throws IOException      when rgmanager is gone
     * @throws RefusedException when the exchange takes too long
     */
    public List<ServiceRecord> agreedServices() throws IOException, RefusedException {
        return client.ask(new RgRequest.AgreedQuery(), ANSWER_LIMIT).services();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

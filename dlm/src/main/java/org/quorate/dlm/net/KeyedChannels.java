package org.quorate.dlm.net;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.quorate.wire.peer.KeyedTls;

/** The open TLS connections, so that none outlives the cluster key that admitted it. For the reactor's thread. */
final class KeyedChannels {
    private final Set<Channel> open = new HashSet<>();

    void add(Channel channel) {
        open.add(channel);
        channel.closeFuture().addListener(_ -> open.remove(channel));
    }

    /** Senders connect again, and repeat what was not confirmed. */
    void closeRevoked(KeyedTls tls) {
        for (var channel : List.copyOf(open)) {
            var handler = channel.pipeline().get(SslHandler.class);
            if (handler != null && !tls.admits(handler.engine().getSession())) {
                channel.pipeline().get(FrameChannel.class).close();
            }
        }
    }
}

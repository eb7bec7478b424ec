package org.quorate.dlm.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.quorate.wire.Frame;
import org.quorate.wire.Greeting;
import org.quorate.wire.Hello;
import org.quorate.wire.MalformedFrameException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection on the {@link Reactor}: it exchanges greetings, decodes frames and batches output. Not thread-safe. */
public abstract class FrameChannel extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(FrameChannel.class);
    private static final Duration GREETING_LIMIT = Duration.ofSeconds(10);

    /** The longest that a frame which nobody waits for is kept back to share a packet with the next one. */
    private static final int LINGER_MILLIS = 5;

    private final Reactor reactor;
    private final Hello self;
    private ChannelHandlerContext context;

    /** Frames not yet handed to the socket; null if there are none. */
    private ByteBuf output;
    private int longestFrame;
    private boolean flushQueued;
    private boolean lingering;
    private boolean greeted;
    private boolean closed;

    protected FrameChannel(Reactor reactor, Hello self) {
        this.reactor = reactor;
        this.self = self;
    }

    /** Called before anything is read; returns the longest frame to accept. An exception closes the connection. */
    protected int admit() throws IOException {
        return Frame.MAXIMUM_BYTES;
    }

    /** The time for the TLS handshake, if any, and the greeting. */
    protected Duration greetingLimit() {
        return GREETING_LIMIT;
    }

    /** An outgoing connection could not be made; {@link #ended} follows. */
    protected void unreachable(boolean timedOut) {}

    /** The other side has identified itself. An exception closes the connection. */
    protected abstract void opened(Hello other) throws IOException;

    /** A request or an event has arrived. An exception closes the connection. */
    protected abstract void received(Frame frame) throws IOException;

    /** Called once, also if the connection never opened, and never from within another call. */
    protected abstract void ended();

    /** A ping has arrived; unless it is answered, it only keeps the connection alive. */
    protected void pinged() {}

    /** Output has drained, so {@link #isWritable} is true again. */
    protected void drained() {}

    /** The process at the other end of a Unix socket. */
    protected final Credentials credentials() throws IOException {
        return Credentials.of(context.channel());
    }

    /** The numeric address at the other end of a TCP connection. */
    protected final String remoteAddress() {
        return ((InetSocketAddress) context.channel().remoteAddress()).getAddress().getHostAddress();
    }

    /** Sends a frame at the end of this turn. */
    public final void send(Frame frame) {
        if (append(frame) && !flushQueued) {
            flushQueued = true;
            reactor.execute(() -> {
                flushQueued = false;
                flush();
            });
        }
    }

    /** Sends a frame along with the next one, or after a few milliseconds. The order is kept. */
    public final void sendLazily(Frame frame) {
        if (append(frame) && !flushQueued && !lingering) {
            lingering = true;
            reactor.schedule(Duration.ofMillis(LINGER_MILLIS), () -> {
                lingering = false;
                flush();
            });
        }
    }

    private boolean append(Frame frame) {
        if (closed) {
            return false;
        }
        if (output == null) {
            output = context.alloc().ioBuffer(512);
        }
        output.writeBytes(frame.bytes().array());
        return true;
    }

    /** The size of the output that has not been handed to the socket yet. */
    public final int backlogBytes() {
        return output == null ? 0 : output.readableBytes();
    }

    /** Whether a sender that can wait should send more now. */
    public final boolean isWritable() {
        return !closed && backlogBytes() < context.channel().config().getWriteBufferHighWaterMark();
    }

    private void flush() {
        if (output != null && context.channel().isWritable()) {
            var batch = output;
            output = null;
            context.writeAndFlush(batch, context.voidPromise());
            drained();
        }
    }

    /** Closes the connection and discards unsent frames. */
    public final void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (output != null) {
            output.release();
            output = null;
        }
        if (context != null && context.channel().isOpen()) {
            // Bypasses TLS, which would wait for a peer that does not read.
            context.pipeline().firstContext().close();
        }
        reactor.execute(this::ended);
    }

    @Override
    public final void channelActive(ChannelHandlerContext active) throws IOException {
        context = active;
        if (closed) {
            active.close();
            return;
        }
        longestFrame = admit();
        send(Greeting.of(self));
        reactor.schedule(greetingLimit(), () -> {
            if (!greeted) {
                close();
            }
        });
    }

    @Override
    protected final void decode(ChannelHandlerContext ignored, ByteBuf in, List<Object> none) throws IOException {
        while (!closed && in.readableBytes() >= Integer.BYTES) {
            long length = in.getUnsignedInt(in.readerIndex());
            if (length < Frame.HEADER_BYTES || length > longestFrame) {
                throw new MalformedFrameException("invalid frame length " + length);
            }
            if (in.readableBytes() < Integer.BYTES + length) {
                return;
            }
            var bytes = new byte[(int) length];
            in.skipBytes(Integer.BYTES).readBytes(bytes);
            dispatch(Frame.parse(bytes));
        }
    }

    private void dispatch(Frame frame) throws IOException {
        if (!greeted) {
            opened(Greeting.check(frame, self));
            greeted = true;
            return;
        }
        switch (frame.kind()) {
            case REQUEST, EVENT -> received(frame);
            case PING -> pinged();
            case REPLY, ERROR -> throw new MalformedFrameException("a reply without a request");
        }
    }

    @Override
    public final void channelWritabilityChanged(ChannelHandlerContext ignored) {
        reactor.execute(this::flush);
    }

    @Override
    public final void channelInactive(ChannelHandlerContext inactive) throws Exception {
        close();
        super.channelInactive(inactive);
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext failed, Throwable thrown) {
        var cause = thrown instanceof DecoderException && thrown.getCause() != null ? thrown.getCause() : thrown;
        var name = failed.channel().localAddress();
        switch (cause) {
            case MalformedFrameException _ -> LOG.warn("{}: connection closed: {}", name, cause.getMessage());
            case IOException _ -> LOG.debug("{}: connection ended: {}", name, cause.getMessage());
            default -> LOG.error("{}: connection closed after an internal error", name, cause);
        }
        close();
    }
}

package org.quorate.qdisk.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.config.network.ArbiterAddress;
import org.quorate.protocol.cman.NodeId;
import org.quorate.wire.arbiter.ArbiterKey;
import org.quorate.wire.arbiter.Messages;
import org.quorate.wire.arbiter.NodeEnd;
import org.quorate.wire.arbiter.Refusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's connection to its arbiter, made anew whenever it fails. For one thread. Each failure is an
 * {@link IOException} with one line for the administrator.
 */
public final class ArbiterLink {
    /** The system's way to look up a name. */
    public static final Resolver NAME_SERVICE = host -> List.of(InetAddress.getAllByName(host));
    private static final Logger LOG = LoggerFactory.getLogger(ArbiterLink.class);
    private static final ByteBuffer NO_BLOCK = ByteBuffer.allocate(0);

    private final ArbiterAddress address;
    private final ArbiterKey key;
    private final NodeId self;
    private final Duration limit;
    private final Resolver resolver;
    private Optional<NodeEnd> connection = Optional.empty();
    /** Where the arbiter last proved its key. It is tried first, so that a dead name server does no harm. */
    private Optional<InetAddress> lastGood = Optional.empty();
    /** This node's writes that the store is known to hold. A store with fewer is a snapshot or a clone. */
    private long writes;

    /** A source of addresses. */
    @FunctionalInterface
    public interface Resolver {
        /** All addresses of a host; at least one. */
        List<InetAddress> addresses(String host) throws UnknownHostException;
    }

    /**
     * A link that has not connected yet.
     *
     * @param limit the longest wait for a connection or a reply
     */
    public ArbiterLink(ArbiterAddress address, ArbiterKey key, NodeId self, Duration limit, Resolver resolver) {
        this.address = address;
        this.key = key;
        this.self = self;
        this.limit = limit;
        this.resolver = resolver;
    }

    ArbiterAddress address() {
        return address;
    }

    /** The blocks of all nodes, in the order of their ids. */
    public List<ByteBuffer> read() throws IOException {
        return write(NO_BLOCK);
    }

    /** Writes this node's block, and then reads all. Writing it twice does no harm. */
    List<ByteBuffer> write(ByteBuffer block) throws IOException {
        if (connection.isPresent()) {
            try {
                return ask(block);
            } catch (IOException broken) {
                LOG.debug("connecting to the arbiter again: {}", broken.getMessage());
            }
        }
        connect();
        try {
            return ask(block);
        } catch (IOException failed) {
            throw explain(lastGood.orElseThrow(), failed);
        }
    }

    private List<ByteBuffer> ask(ByteBuffer block) throws IOException {
        var end = connection.orElseThrow();
        try {
            var reply = end.ask(new Messages.Request(writes, block));
            writes = reply.writes();
            return reply.blocks();
        } catch (IOException failed) {
            connection = Optional.empty();
            end.close();
            throw failed;
        }
    }

    /** A name may have addresses of both families, or of a second arbiter; only one store opens to the key. */
    private void connect() throws IOException {
        var failures = new ArrayList<Failure>();
        if (lastGood.isPresent() && logsIn(lastGood.get(), failures)) {
            return;
        }
        for (var next : lookUp()) {
            if (!lastGood.equals(Optional.of(next)) && logsIn(next, failures)) {
                LOG.info("Arbiter: {} at {}", address, next.getHostAddress());
                failures.stream().filter(Failure::isRefusal).findFirst().ifPresent(other -> LOG.warn(
                        "two arbiters answer to {}: {} serves this cluster and {} does not; give each its own name",
                        address.host(), next.getHostAddress(), other.at.getHostAddress()));
                lastGood = Optional.of(next);
                return;
            }
        }
        var telling = failures.stream().filter(Failure::isRefusal).findFirst().orElse(failures.getFirst());
        throw explain(telling.at, telling.cause);
    }

    private record Failure(InetAddress at, IOException cause) {
        boolean isRefusal() {
            return cause instanceof Refusal;
        }
    }

    private List<InetAddress> lookUp() throws IOException {
        try {
            return resolver.addresses(address.host());
        } catch (UnknownHostException unknown) {
            return List.of(lastGood.orElseThrow(() -> new IOException("the name of arbiter " + address.host()
                    + " does not resolve; correct cluster.conf, /etc/hosts or DNS", unknown)));
        }
    }

    private boolean logsIn(InetAddress at, List<Failure> failures) {
        try {
            connection = Optional.of(NodeEnd.connect(new InetSocketAddress(at, address.port()), key, self.number(),
                    limit));
            ask(NO_BLOCK);
            return true;
        } catch (IOException failed) {
            failures.add(new Failure(at, failed));
            return false;
        }
    }

    private IOException explain(InetAddress at, IOException cause) {
        String where = at.getHostAddress();
        String arbiter = "arbiter " + address + (where.equals(address.host()) ? "" : " (" + where + ")");
        if (cause instanceof Refusal refusal) {
            return new IOException(arbiter + " " + explain(refusal.reason()), cause);
        }
        return new IOException(arbiter + " is unreachable (" + (cause instanceof SocketTimeoutException
                ? "no answer within " + limit.toMillis() + " ms" : cause.getMessage())
                + "); start quorate-arbiter there, and open TCP port " + address.port() + " to it", cause);
    }

    private String explain(Refusal.Reason reason) {
        String twoOrEnrol = "; if two arbiters answer to this name, give each its own, else enrol the cluster anew as"
                + " quorate-arbiter(8) describes";
        return switch (reason) {
            case UNKNOWN_CLUSTER -> "does not know cluster " + key.cluster() + twoOrEnrol;
            case WRONG_SEAL -> "has another key than this node's " + ArbiterKey.FILE + "; if two arbiters answer to"
                    + " this name, give each its own, else install what 'quorate-arbiter key " + key.cluster()
                    + "' prints there and restart qdiskd";
            case STORE_OUTDATED -> "has only a copy or an old snapshot of this cluster's store" + twoOrEnrol;
            case STORE_FAILED -> "cannot read or write this cluster's store; see its log, and 'quorate-arbiter list'";
            case FULL -> "is at its limit of clusters or connections; use another arbiter";
            case MALFORMED -> "does not speak this protocol; check the port, and the version of quorate-arbiter";
        };
    }
}

package org.quorate.ccsd.peer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.quorate.ccsd.core.Basis;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.config.NodeConfig;
import org.quorate.config.host.LinkAddresses;
import org.quorate.protocol.ccs.CcsPeerReply;
import org.quorate.protocol.ccs.CcsPeerRequest;
import org.quorate.protocol.ccs.CcsProtocol;
import org.quorate.protocol.ccs.Change;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.time.Clock;
import org.quorate.wire.Asks;
import org.quorate.wire.Connection;
import org.quorate.wire.FrameClient;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.peer.PeerSockets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks other nodes' ccsds. */
public final class PeerClient {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** For a node that is there, but stopped or very busy. */
    private static final Duration PATIENCE = Duration.ofSeconds(4);

    private final PeerSockets sockets;
    private final Hello self;
    private final Addresses addresses;
    private final PeerSearch search = new PeerSearch();
    private volatile LinkAddresses links = LinkAddresses.NONE;

    /**
     * What another node has in force.
     *
     * @param node     its name
     * @param quorate  whether it is a member of a quorate cluster
     * @param document the configuration
     * @param change   how it came to be in force there
     * @param basis    what it rests on
     * @param ring     by what its node hears the other members, where that is another configuration
     */
    public record Held(String node, boolean quorate, Document document, Change change, Basis basis,
            Optional<Document> ring) {
        /** How it comes into force on this node. */
        public Change takenOver() {
            return document.change(System.currentTimeMillis(), change.node(), change.by(), "taken over from " + node);
        }
    }

    /** Where a node is. */
    public interface Addresses {
        /**
         * Its address.
         *
         * @throws UnknownHostException when its name has none
         */
        InetAddress of(String node) throws UnknownHostException;
    }

    /** One question to one node, on a connection that is made for it within the limit. */
    private interface Question<T> {
        T ask(String node, Duration limit) throws IOException;
    }

    /** One exchange on a connection, which it closes. */
    private interface Exchange<T> {
        T on(Connection connection) throws IOException, RefusedException;
    }

    /** What became of a question. */
    private record Answer<T>(String node, Optional<T> said, String silence) {}

    public PeerClient(PeerSockets sockets, Hello self, Addresses addresses) {
        this.sockets = sockets;
        this.self = self;
        this.addresses = addresses;
    }

    /** Adds, changes or removes the second link. */
    public void use(LinkAddresses next) {
        links = next;
    }

    /**
     * What a node has in force.
     *
     * @throws IOException when it does not answer, or with something unusable
     */
    public Held fetch(String node) throws IOException {
        return fetch(node, CONNECT_LIMIT, Optional.empty());
    }

    private Held fetch(String node, Duration limit, Optional<Document> own) throws IOException {
        try {
            var held = call(node, limit, new CcsPeerRequest.Fetch());
            var same = own.filter(document -> Arrays.equals(document.bytes(), held.document()));
            return new Held(node, held.quorate(),
                    same.isPresent() ? same.get() : Document.of(held.document(), node + ":cluster.conf"),
                    held.change(), new Basis(held.epoch(), held.agreed()), held.ring().length == 0 ? Optional.empty()
                    : Optional.of(Document.of(held.ring(), node + ":cluster.conf in use")));
        } catch (RefusedException | UnusableException useless) {
            throw new IOException(useless.getMessage(), useless);
        }
    }

    /**
     * Has a node check and store a configuration.
     *
     * @return what it needs and that node does not have, a line each
     * @throws RefusedException when it will not
     * @throws IOException      when it does not answer
     */
    public List<String> stage(String node, CcsPeerRequest.Stage stage) throws IOException, RefusedException {
        return call(node, CONNECT_LIMIT, stage).lacks();
    }

    /**
     * Sends one request.
     *
     * @throws RefusedException when the node refuses it
     * @throws IOException      when it does not answer
     */
    public <A extends CcsPeerReply> A call(String node, Asks<A> request) throws IOException, RefusedException {
        return call(node, CONNECT_LIMIT, request);
    }

    /**
     * The same with a time limit for the answer.
     *
     * @throws IOException when the node does not answer within the limit
     */
    public <A extends CcsPeerReply> A ask(String node, Asks<A> request, Duration limit)
            throws IOException, RefusedException {
        return over(node, CONNECT_LIMIT, connection -> {
            try (var client = FrameClient.over(connection, CcsProtocol.PEER, self, Listener.none())) {
                return client.ask(request, limit);
            }
        });
    }

    /**
     * Says what this node has to one whose own has to give way.
     *
     * @throws IOException when it does not answer
     */
    public void offer(String node, Document document, Basis basis) throws IOException {
        try {
            // An answer, so that the connection does not end before the offer is read.
            call(node, CONNECT_LIMIT, new CcsPeerRequest.Offer(document.bytes(), basis.epoch(), basis.agreed()));
        } catch (RefusedException unwanted) {
            throw new IOException(unwanted.getMessage(), unwanted);
        }
    }

    /**
     * Asks the nodes that {@link PeerSearch} chooses. Nodes that are off are waited for no longer than the limit;
     * those that let themselves be connected within it may be busy, and are waited for some seconds.
     *
     * @param own this node's configuration; equal ones are not parsed again
     */
    public List<Held> search(List<NodeConfig> nodes, Duration limit, Document own) {
        var shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled);
        return search.run(shuffled, own, Clock.MONOTONIC.now(), chosen ->
                askAll(nodes.stream().filter(chosen::contains).toList(), limit,
                        (node, within) -> fetch(node, within, Optional.of(own)))
                        .stream().flatMap(answer -> answer.said().stream()).toList());
    }

    /** What each of these nodes has; of one that does not answer within the limit, that. */
    public List<NodeState> states(List<NodeConfig> nodes, Duration limit) {
        return askAll(nodes, limit, this::state).stream()
                .map(answer -> answer.said().orElseGet(() -> NodeState.silent(answer.node(), answer.silence())))
                .toList();
    }

    private NodeState state(String node, Duration limit) throws IOException {
        try {
            return call(node, limit, new CcsPeerRequest.StateQuery()).state();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private <T> List<Answer<T>> askAll(List<NodeConfig> nodes, Duration limit, Question<T> question) {
        BlockingQueue<Answer<T>> answers = new LinkedBlockingQueue<>();
        for (var node : nodes) {
            Thread.ofVirtual().name("ask-" + node.name())
                    .start(() -> answers.add(tryToAsk(node.name(), limit, question)));
        }
        var heard = new ArrayList<Answer<T>>();
        long until = System.nanoTime() + limit.plus(PATIENCE).toNanos();
        try {
            while (heard.size() < nodes.size()) {
                var answer = answers.poll(until - System.nanoTime(), TimeUnit.NANOSECONDS);
                if (answer == null) {
                    break;
                }
                heard.add(answer);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return nodes.stream().map(node -> heard.stream().filter(answer -> answer.node().equals(node.name()))
                .findFirst().orElseGet(() -> new Answer<>(node.name(), Optional.empty(),
                        "connected, but no answer"))).toList();
    }

    private <T> Answer<T> tryToAsk(String node, Duration limit, Question<T> question) {
        try {
            return new Answer<>(node, Optional.of(question.ask(node, limit)), "");
        } catch (UnknownHostException nameless) {
            return new Answer<>(node, Optional.empty(), "its name does not resolve");
        } catch (IOException silent) {
            LOG.debug("{} does not answer: {}", node, silent.getMessage());
            return new Answer<>(node, Optional.empty(), String.valueOf(silent.getMessage()));
        }
    }

    private <A extends CcsPeerReply> A call(String node, Duration limit, Asks<A> request)
            throws IOException, RefusedException {
        return over(node, limit, connection -> call(connection, request));
    }

    private <T> T over(String node, Duration limit, Exchange<T> exchange) throws IOException, RefusedException {
        var known = links.node(node);
        var second = known.flatMap(LinkAddresses.Node::second).map(PeerClient::port);
        if (second.isEmpty()) {
            return exchange.on(sockets.connect(port(addresses.of(node)), Optional.empty(), limit));
        }
        // No look-up now: the name server may be on the lost link.
        var first = known.flatMap(LinkAddresses.Node::first).map(PeerClient::port);
        return first.isEmpty() ? exchange.on(sockets.connect(second.get(), Optional.empty(), limit))
                : new EitherLink(first.get(), second.get()).run(limit, socket -> exchange.on(sockets.over(socket)));
    }

    private <A extends CcsPeerReply> A call(Connection connection, Asks<A> request) throws IOException,
            RefusedException {
        try (var client = FrameClient.over(connection, CcsProtocol.PEER, self, Listener.none())) {
            return client.ask(request, ANSWER_LIMIT);
        }
    }

    private static InetSocketAddress port(InetAddress address) {
        return new InetSocketAddress(address, CcsProtocol.PORT);
    }
}

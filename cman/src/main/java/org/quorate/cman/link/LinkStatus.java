package org.quorate.cman.link;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.config.host.LinkAddresses;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds {@link LinkHealth} from the heartbeats, logs its changes, and describes the links to clients. */
public final class LinkStatus {
    private static final Logger LOG = LoggerFactory.getLogger(LinkStatus.class);

    private final String self;
    private final Supplier<LinkAddresses> addresses;
    private final BooleanSupplier hasPort;
    private final LinkHealth health;

    /**
     * Knows no member yet.
     *
     * @param hasPort false while the UDP port of the second link cannot be opened
     */
    LinkStatus(String self, Supplier<LinkAddresses> addresses, BooleanSupplier hasPort) {
        this.self = self;
        this.addresses = addresses;
        this.hasPort = hasPort;
        health = new LinkHealth(self);
    }

    /** Forgets all members. */
    void reset() {
        health.follow(List.of());
    }

    /** These are the other members now. */
    public void follow(Collection<String> others) {
        health.follow(addresses.get().isEmpty() ? List.of() : others);
    }

    /** A copy of a heartbeat has arrived on link 1 or 2. It is not authenticated yet. */
    public void arrived(String node, int link) {
        health.arrived(node, link);
    }

    /** Reads the padding of an authenticated heartbeat. */
    public void read(String node, ByteBuffer padding) {
        health.read(node, padding);
    }

    /** This node is about to send a heartbeat with the rest of this padding, which stays zero without a second link. */
    public void beat(ByteBuffer padding) {
        if (!addresses.get().isEmpty()) {
            health.tick(System.currentTimeMillis()).forEach(this::log);
            health.write(padding);
        }
    }

    private void log(LinkHealth.Change change) {
        String link = "link " + change.link() + " to " + change.node();
        switch (change.now().state()) {
            case Link.DOWN -> LOG.warn("{} is down: {}", link, problem(change.node(), change.link(), change.now()));
            case Link.UNUSED -> LOG.info("{} is unused: that node has no second link yet", link);
            default -> {
                if (change.link() == 2 || change.before().state().equals(Link.DOWN)) {
                    LOG.info("{} is up", link);
                }
            }
        }
    }

    private String problem(String node, int link, LinkHealth.State state) {
        var names = Stream.of(self, node).filter(_ -> link == 2)
                .flatMap(name -> addresses.get().node(name).stream()).map(LinkAddresses.Node::problem);
        return names.filter(text -> !text.isEmpty()).findFirst()
                .orElse(state.cause() + "; check the cables, the switch and the firewall");
    }

    /** The state of link 1 or 2 to a member, as in {@link Link}. */
    public String state(String node, int link) {
        return health.state(node, link).state();
    }

    /** The same nodes with their links; unchanged without a second link. */
    public CmanReply.Nodes addTo(CmanReply.Nodes reply) {
        var known = addresses.get();
        return new CmanReply.Nodes(reply.nodes().stream().map(node -> known.node(node.name())
                .filter(_ -> node.id() != 0)
                .map(at -> node.withLinks(List.of(link(node.name(), 1, at), link(node.name(), 2, at))))
                .orElse(node)).toList());
    }

    private Link link(String node, int number, LinkAddresses.Node at) {
        String name = number == 1 ? node : at.altName();
        var address = number == 1 ? at.first() : at.second();
        String text = address.map(InetAddress::getHostAddress).orElse("");
        if (node.equals(self)) {
            var fault = address.flatMap(Interfaces::obstacle).or(() -> number == 1 ? Optional.empty() : ownFault(at));
            return new Link(number, name, text, fault.isPresent() ? Link.DOWN : Link.UP, 0, fault.orElse(""));
        }
        var state = health.state(node, number);
        return new Link(number, name, text, state.state(), state.sinceMillis(),
                state.state().equals(Link.DOWN) ? problem(node, number, state) : "");
    }

    private Optional<String> ownFault(LinkAddresses.Node own) {
        if (!own.problem().isEmpty()) {
            return Optional.of(own.problem());
        }
        return hasPort.getAsBoolean() ? Optional.empty() : Optional.of("cmand cannot open its UDP port; see cmand.log");
    }
}

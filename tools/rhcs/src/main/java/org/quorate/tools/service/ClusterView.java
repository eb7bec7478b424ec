package org.quorate.tools.service;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.quorate.protocol.cman.CmanClient;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.Link;
import org.quorate.protocol.cman.MemberState;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cman.ClusterWaits;
import org.quorate.tools.cman.LinkText;
import org.quorate.wire.FrameClient;
import org.quorate.wire.FrameClient.Listener;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.StatusSocket;

/**
 * The cluster as clustat(8) shows it.
 *
 * @param status   what cmand says of this node and the cluster
 * @param members  all nodes by id, then members that are not configured
 * @param services what rgmanager says, by name; empty if it does not run here
 * @param instances of the services that have any
 * @param ready    whether rgmanager knows its services
 * @param silent   whether it runs here and does not answer
 */
public record ClusterView(CmanReply.Status status, List<Node> members, Optional<List<ServiceRecord>> services,
        List<Instance> instances, boolean ready, boolean silent) {
    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final String MANAGERS = "rgmanager";
    private static final String FENCE_DOMAIN = "fence";

    public ClusterView {
        members = List.copyOf(members);
    }

    /**
     * A node as clustat shows it.
     *
     * @param estranged a member that cluster.conf does not know
     * @param manager   whether its rgmanager takes part
     * @param master    whether that decides for all
     * @param worker    whether another one decides for all
     * @param disk      whether it is the quorum disk
     * @param maintenance whether it gets no services
     * @param links     the two links to it; empty if the cluster has no second link
     */
    public record Node(int id, String name, boolean online, boolean local, boolean estranged, boolean manager,
            boolean master, boolean worker, boolean disk, boolean maintenance, List<Link> links) {}

    /**
     * What this node and the cluster are, as cmand says; it is all that {@code -Q} and {@code -I} need.
     *
     * @throws IOException when no cmand answers
     */
    public static CmanReply.Status status(Paths paths) throws IOException {
        try (var cman = CmanClient.at(StatusSocket.of(paths, "cmand"), "clustat")) {
            return cman.status();
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /**
     * Asks cmand and rgmanager.
     *
     * @throws IOException when no cmand answers
     */
    public static ClusterView of(Paths paths) throws IOException {
        try (var cman = CmanClient.at(StatusSocket.of(paths, "cmand"), "clustat")) {
            return withServices(paths, cman.status(), cman.nodes());
        } catch (RefusedException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    private static ClusterView withServices(Paths paths, CmanReply.Status status, List<CmanReply.Node> nodes) {
        FrameClient<RgRequest, RgReply, RgEvent> rgmanager;
        try {
            rgmanager = FrameClient.local(StatusSocket.of(paths, "rgmanager"), RgProtocol.LOCAL, Hello.of("clustat"),
                    Listener.none());
        } catch (IOException away) {
            return withoutServices(status, nodes, away instanceof SocketTimeoutException);
        }
        try (rgmanager) {
            var services = rgmanager.ask(new RgRequest.ServicesQuery(), ANSWER);
            var managers = services.ready() ? rgmanager.ask(new RgRequest.ManagersQuery(), ANSWER)
                    : new RgReply.Managers(List.of(), 0);
            var instances = rgmanager.call(new RgRequest.InstancesQuery(), ANSWER) instanceof RgReply.Instances(var all)
                    ? all : List.<Instance>of();
            return new ClusterView(status, members(status, nodes, managers),
                    services.ready() ? Optional.of(services.services()) : Optional.empty(), instances,
                    services.ready(), false);
        } catch (IOException | RefusedException silent) {
            return withoutServices(status, nodes, true);
        }
    }

    private static ClusterView withoutServices(CmanReply.Status status, List<CmanReply.Node> nodes, boolean silent) {
        return new ClusterView(status, members(status, nodes, new RgReply.Managers(List.of(), 0)), Optional.empty(),
                List.of(), true, silent);
    }

    private static List<Node> members(CmanReply.Status status, List<CmanReply.Node> nodes,
            RgReply.Managers managers) {
        var members = new ArrayList<Node>();
        int master = managers.master();
        for (var node : nodes) {
            boolean manager = managers.nodes().contains(node.id());
            members.add(new Node(node.id(), node.name(), node.is(MemberState.MEMBER), node.id() == status.nodeId(),
                    false, manager, manager && node.id() == master, manager && master != 0 && node.id() != master,
                    node.id() == 0, managers.maintained().contains(node.id()), node.links()));
        }
        for (var member : status.present().members()) {
            int id = member.id().number();
            if (nodes.stream().noneMatch(n -> n.id() == id)) {
                members.add(new Node(id, member.name().name(), true, id == status.nodeId(), true,
                        managers.nodes().contains(id), false, false, false, false, List.of()));
            }
        }
        return members;
    }

    /** Whether the cluster may act. */
    public boolean quorate() {
        return status.present().quorate();
    }

    /** Why nothing is known of services, and what to do about it. */
    public String whyNotReady() {
        if (!quorate()) {
            return ServiceResult.NO_QUORUM.text();
        }
        var groups = status.present().member(new NodeId(status.nodeId())).map(m -> m.groups().keySet())
                .orElse(Set.of());
        if (groups.contains(MANAGERS)) {
            return "the resource managers are still exchanging service states";
        }
        return groups.contains(FENCE_DOMAIN) ? "the resource manager has not joined the others yet"
                : "this node is not in the fence domain; run fence_tool join";
    }

    /** The reasons why services cannot start, each with its remedy. */
    public List<String> waits() {
        return ClusterWaits.of(status, !ready);
    }

    /** The links that are down, each with its remedy. */
    public List<String> lostLinks(ClockText times) {
        return members.stream()
                .flatMap(node -> LinkText.warnings(node.name(), node.local(), node.links(), times).stream()).toList();
    }

    /** The node with this name. */
    public Optional<Node> member(String name) {
        return members.stream().filter(m -> m.name().equals(name)).findFirst();
    }

    /** The service with this name. */
    public Optional<ServiceRecord> service(String name) {
        return services.orElse(List.of()).stream().filter(s -> s.name().text().equals(name)).findFirst();
    }

    /** The instances of a service; none for an ordinary one. */
    public List<Instance> instancesOf(ServiceRecord service) {
        return instances.stream().filter(instance -> instance.service().equals(service.name())).toList();
    }

    /** The name of a node. */
    public String nameOf(int id) {
        if (id == 0) {
            return "none";
        }
        return members.stream().filter(m -> m.id() == id).map(Node::name).findFirst().orElse("unknown");
    }
}

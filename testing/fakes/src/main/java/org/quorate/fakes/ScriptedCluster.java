package org.quorate.fakes;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Link;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.rgmanager.RgEvent;
import org.quorate.protocol.rgmanager.RgProtocol;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.Refused;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** A cmand and an rgmanager that say what a test wants them to say. */
public final class ScriptedCluster implements Closeable {
    public final Paths paths;
    public final List<RgRequest> asked = new CopyOnWriteArrayList<>();
    private final List<Closeable> open = new ArrayList<>();
    private final List<CmanReply.Node> nodes = new ArrayList<>();
    private final TreeMap<String, Long> groups = new TreeMap<>();
    private boolean quorate = true;

    /** One whose sockets are below this root, and that does not answer yet. */
    public ScriptedCluster(Path root) {
        paths = new Paths(root);
    }

    /** Takes its quorum away. */
    public ScriptedCluster inquorate() {
        quorate = false;
        return this;
    }

    /** Puts all members into the group of a daemon. */
    public ScriptedCluster inGroup(String group) {
        groups.put(group, 1L);
        return this;
    }

    /** Adds a node. */
    public ScriptedCluster node(int id, String name, boolean member) {
        nodes.add(new CmanReply.Node(id, name, member ? "Member" : "Dead", 1, 1, 1, 0, List.of(), 0, "", false));
        return this;
    }

    /** Gives the last node these links. */
    public ScriptedCluster links(Link... two) {
        nodes.add(nodes.removeLast().withLinks(List.of(two)));
        return this;
    }

    /** Begins to answer, as node 1. */
    public ScriptedCluster cman() throws IOException {
        var members = nodes.stream().filter(n -> n.state().equals("Member") && n.id() != 0)
                .map(n -> new Member(new NodeId(n.id()), new NodeName(n.name()), 1, 1, 1, groups, List.of(), 0))
                .toList();
        var epoch = new Epoch(12, members, quorate, 1, members.size(), List.of(), List.of(), List.of());
        var status = new CmanReply.Status("Cluster-Member", 6, "AMHA", 1037, 12, 1, -1, 1, List.of(), 1, List.of(),
                "amcluster1", 1, List.of(), List.of(), epoch);
        open.add(FrameServer.open(LocalAcceptor.at(paths.socket("cmand")), CmanProtocol.LOCAL, Hello.of("cmand"),
                new FrameServer.Handler<CmanRequest, CmanReply, CmanEvent>() {
                    @Override
                    public void received(Session<CmanReply, CmanEvent> session, long id, CmanRequest request) {
                        session.reply(id, switch (request) {
                            case CmanRequest.NodesQuery() -> new CmanReply.Nodes(nodes);
                            case CmanRequest.ExclusionsQuery() -> CmanReply.Exclusions.NONE;
                            case CmanRequest.SilencesQuery() -> new CmanReply.Silences(List.of());
                            default -> status;
                        });
                    }
                }));
        return this;
    }

    /** Begins to answer; nothing is a refusal. */
    public ScriptedCluster rgmanager(Function<RgRequest, RgReply> answers) throws IOException {
        open.add(FrameServer.open(LocalAcceptor.at(paths.socket("rgmanager")), RgProtocol.LOCAL, Hello.of("rgmanager"),
                new FrameServer.Handler<RgRequest, RgReply, RgEvent>() {
                    @Override
                    public void received(Session<RgReply, RgEvent> session, long id, RgRequest request) {
                        if (request instanceof RgRequest.FactsQuery) {
                            session.refuse(id, Refused.UNKNOWN);
                            return;
                        }
                        asked.add(request);
                        var answer = answers.apply(request);
                        if (answer == null) {
                            session.refuse(id, new Refused("EAGAIN", "not now"));
                        } else {
                            session.reply(id, answer);
                        }
                    }
                }));
        return this;
    }

    /** Begins to answer orders; nothing is a refusal. */
    public ScriptedCluster orders(Function<ServiceOrder, RgReply> answers) throws IOException {
        return rgmanager(request ->
                request instanceof ServiceOrder order ? answers.apply(order) : new RgReply.Locked(false));
    }

    /** The orders among the requests. */
    public List<RgRequest> ordered() {
        return asked.stream().filter(ServiceOrder.class::isInstance).toList();
    }

    /** A record with the flags of {@link ServiceRecord}. */
    public static ServiceRecord service(String name, ServiceState state, int owner, int last, long transition,
            int flags) {
        return new ServiceRecord(ServiceName.parse(name), owner, last, state, 0, transition,
                (flags & ServiceRecord.FROZEN) != 0, (flags & ServiceRecord.PARTIAL) != 0);
    }

    @Override
    public void close() throws IOException {
        for (var server : open) {
            server.close();
        }
    }
}

package org.quorate.tools;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.quorate.api.cman.CmanEvent;
import org.quorate.api.cman.CmanProtocol;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.CmanRequest;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Link;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.cman.NodeName;
import org.quorate.api.rgmanager.RgEvent;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceOrder;
import org.quorate.api.rgmanager.ServiceRecord;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.Refused;
import org.quorate.wire.internal.InternalRequest;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** A cmand and an rgmanager that say what a test wants them to say. */
final class ScriptedCluster implements Closeable {
    final Paths paths;
    final List<RgRequest> asked = new CopyOnWriteArrayList<>();
    final List<ServiceOrder> ordered = new CopyOnWriteArrayList<>();
    private final List<Closeable> open = new ArrayList<>();
    private final List<CmanReply.Node> nodes = new ArrayList<>();
    private final TreeMap<String, Long> groups = new TreeMap<>();
    private boolean quorate = true;

    ScriptedCluster(Path root) {
        paths = new Paths(root);
    }

    ScriptedCluster inquorate() {
        quorate = false;
        return this;
    }

    /** Puts all members into the group of a daemon. */
    ScriptedCluster inGroup(String group) {
        groups.put(group, 1L);
        return this;
    }

    ScriptedCluster node(int id, String name, boolean member) {
        nodes.add(new CmanReply.Node(id, name, member ? "Member" : "Dead", 1, 1, 1, 0, List.of(), 0, "", false));
        return this;
    }

    /** Gives the last node these links. */
    ScriptedCluster links(Link... two) {
        nodes.add(nodes.removeLast().withLinks(List.of(two)));
        return this;
    }

    /** Begins to answer, as node 1. */
    ScriptedCluster cman() throws IOException {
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
                        session.reply(id, request instanceof CmanRequest.NodesQuery ? new CmanReply.Nodes(nodes)
                                : status);
                    }
                }));
        return this;
    }

    /** Begins to answer; nothing is a refusal. */
    ScriptedCluster rgmanager(Function<RgRequest, RgReply> answers) throws IOException {
        open.add(FrameServer.open(LocalAcceptor.at(paths.socket("rgmanager")), RgProtocol.LOCAL, Hello.of("rgmanager"),
                new FrameServer.Handler<RgRequest, RgReply, RgEvent>() {
                    @Override
                    public void received(Session<RgReply, RgEvent> session, long id, RgRequest request) {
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

    /** Begins to answer orders; without an answer, it closes the connection as release 0.3.0 does. */
    ScriptedCluster orders(Function<ServiceOrder, RgReply> answers) throws IOException {
        open.add(FrameServer.open(LocalAcceptor.at(paths.socket("rgmanager")), RgProtocol.LOCAL, Hello.of("rgmanager"),
                new FrameServer.Handler<RgRequest, RgReply, RgEvent>() {
                    @Override
                    public void received(Session<RgReply, RgEvent> session, long id, RgRequest request) {
                        session.reply(id, new RgReply.Locked(false));
                    }

                    @Override
                    public void receivedInternal(Session<RgReply, RgEvent> session, long id, InternalRequest request) {
                        var order = ((InternalRequest.Order) request).order();
                        ordered.add(order);
                        Optional.ofNullable(answers.apply(order))
                                .ifPresentOrElse(answer -> session.reply(id, answer), session::close);
                    }
                }));
        return this;
    }

    static ServiceRecord service(String name, ServiceState state, int owner, int last, long transition, int flags) {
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

package org.quorate.fenced;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.CmanProtocol;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.cman.CmanRequest;
import org.quorate.protocol.cman.Departure;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Member;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.Takeover;
import org.quorate.protocol.cman.UnheardNode;
import org.quorate.protocol.cman.Victim;
import org.quorate.system.Paths;
import org.quorate.wire.Hello;
import org.quorate.wire.server.FrameServer;
import org.quorate.wire.server.LocalAcceptor;
import org.quorate.wire.server.Session;

/** A cmand of node 1 that does as the test says; node 2 is there but has no fenced. */
final class FakeCmand implements FrameServer.Handler<CmanRequest, CmanReply, CmanEvent>, Closeable {
    private final FrameServer<CmanRequest, CmanReply, CmanEvent> server;
    private final List<Session<CmanReply, CmanEvent>> subscribers = new CopyOnWriteArrayList<>();
    private final BlockingQueue<CmanRequest> asked = new LinkedBlockingQueue<>();
    private final TreeMap<String, Long> groups = new TreeMap<>();
    private final List<Victim> victims = new ArrayList<>();
    private Takeover takeover = Takeover.NONE;
    private boolean secondIsThere = true;
    private Runnable beforeSubscribing = () -> { };
    private Consumer<String> whenQuiet = node -> { };
    private long epoch = 1;

    FakeCmand(Paths paths) throws IOException {
        server = FrameServer.open(
                LocalAcceptor.at(paths.socket("cmand")), CmanProtocol.LOCAL, Hello.of("cmand"), this);
    }

    @Override
    public synchronized void received(Session<CmanReply, CmanEvent> session, long id, CmanRequest request) {
        switch (request) {
            case CmanRequest.StatusQuery() -> session.reply(id, new CmanReply.Status("Cluster-Member", 1, "test", 1,
                    epoch, 2, -1, 1, List.of(), 1, List.of(0), "node1", 1, List.of(), List.of(), epoch(List.of())));
            case CmanRequest.Subscribe _ -> {
                beforeSubscribing.run();
                session.reply(id, new CmanReply.Done());
                session.tell(new CmanEvent.EpochInstalled(epoch(List.of())));
                subscribers.add(session);
            }
            case CmanRequest.JoinGroup(var group, _) -> {
                session.reply(id, new CmanReply.Done());
                groups.put(group, epoch);
                install(List.of());
            }
            case CmanRequest.LeaveGroup(var group) -> {
                session.reply(id, new CmanReply.Done());
                groups.remove(group);
                install(List.of());
            }
            case CmanRequest.Send send when send.group().equals(UnheardNode.GROUP) -> asked.add(request);
            case CmanRequest.Send(var group, var inEpoch, _, var payload) -> {
                if (inEpoch == epoch) {
                    tell(new CmanEvent.Delivered(group, epoch, new NodeId(1), payload));
                }
            }
            case CmanRequest.SendConfirmed(var group, var inEpoch, var payload) ->
                received(session, id, new CmanRequest.Send(group, inEpoch, 0, payload));
            case CmanRequest.ReportFenced(var node, var through, var how) -> {
                session.reply(id, new CmanReply.Done());
                asked.add(request);
                if (takeover.underWay()) {
                    takeover = new Takeover(takeover.kind(), takeover.stayOff(), List.of(node));
                    install(List.of());
                } else {
                    victims.removeIf(v -> v.id().equals(node) && v.failedAt() <= through);
                    tell(new CmanEvent.NodeFenced(node, new NodeName("node" + node), through, how, new NodeId(1)));
                }
            }
            case CmanRequest.AwaitQuiet _ -> whenQuiet = node -> session.reply(id, new CmanReply.Quiet(node));
            default -> asked.add(request);
        }
    }

    /** Node 2 is not heard for a while. */
    synchronized void fallSilent() {
        whenQuiet.accept("node2");
    }

    /** Node 2 is gone without a word. */
    synchronized void fail() {
        secondIsThere = false;
        victims.add(new Victim(new NodeId(2), new NodeName("node2"), epoch + 1));
        install(List.of(new Departure(new NodeId(2), new NodeName("node2"), 1, false)));
    }

    /** Node 2 is absent, and so is a node 3 that nothing can fence. Called again, it lets node 2's report expire. */
    synchronized void takeOver(Takeover.Kind kind, boolean stayOff) {
        secondIsThere = false;
        takeover = new Takeover(kind, stayOff, List.of());
        victims.clear();
        victims.add(new Victim(new NodeId(2), new NodeName("node2"), epoch + 1));
        victims.add(new Victim(new NodeId(3), new NodeName("node3"), epoch + 1));
        install(List.of());
    }

    synchronized void endTakeover() {
        takeover = Takeover.NONE;
        victims.clear();
        install(List.of());
    }

    /** node2 rejoins after a fresh start, which settles its failure. */
    synchronized void rejoin() {
        secondIsThere = true;
        victims.clear();
        install(List.of());
    }

    private void install(List<Departure> left) {
        epoch++;
        tell(new CmanEvent.EpochInstalled(epoch(left)));
    }

    private Epoch epoch(List<Departure> left) {
        var members = new ArrayList<Member>();
        members.add(new Member(new NodeId(1), new NodeName("node1"), 1, 1, 1, groups, List.of(), 0));
        if (secondIsThere) {
            members.add(new Member(
                    new NodeId(2), new NodeName("node2"), 1, 1, 1, new TreeMap<>(), List.of(), 0));
        }
        return new Epoch(epoch, members, true, 1, members.size(), List.of(), left, victims, List.of(), takeover);
    }

    /** What happens just before fenced is told of events. */
    void beforeSubscribing(Runnable what) {
        beforeSubscribing = what;
    }

    void tell(CmanEvent event) {
        subscribers.forEach(session -> session.tell(event));
    }

    /** What fenced asked or told, in its order, but for what keeps the group together. */
    BlockingQueue<CmanRequest> asked() {
        return asked;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}

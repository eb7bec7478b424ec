package org.quorate.conga.node;

import java.io.Closeable;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.quorate.api.cman.CmanClient;
import org.quorate.api.cman.CmanReply;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.api.cman.NodeId;
import org.quorate.api.rgmanager.Decision;
import org.quorate.api.rgmanager.Explanation;
import org.quorate.api.rgmanager.RgClient;
import org.quorate.api.rgmanager.RgEvent;
import org.quorate.api.rgmanager.RgProtocol;
import org.quorate.api.rgmanager.RgReply;
import org.quorate.api.rgmanager.RgRequest;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.conga.http.ApiException;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the status from cmand and rgmanager, and waits for their events. It does nothing until it is asked. */
public final class StatusWatch implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(StatusWatch.class);
    private static final Duration POLL = Duration.ofSeconds(2);
    private static final Duration ANSWER = Duration.ofSeconds(3);

    private final Paths paths;
    private final Tasks tasks;
    private final NodeAgents agents;
    private final Changes changes;
    private final RecentStatuses answered = new RecentStatuses();
    private CmanClient cman;
    private FrameClient<RgRequest, RgReply, RgEvent> rgmanager;

    private record ServiceView(RgReply.Services services, RgReply.Managers managers, boolean locked) {}

    StatusWatch(Paths paths, Tasks tasks, NodeAgents agents, Changes changes) {
        this.paths = paths;
        this.tasks = tasks;
        this.agents = agents;
        this.changes = changes;
    }

    /** Returns at once if the status differs from the tagged one, and otherwise at the next event or after 2 s. */
    public NodeStatus.Poll poll(String known, boolean patches) throws IOException, InterruptedException {
        long seen = changes.count();
        var answer = compare(known, patches);
        return answer.changed().isEmpty() && changes.await(seen, POLL) ? compare(known, patches) : answer;
    }

    private synchronized NodeStatus.Poll compare(String known, boolean patches) throws IOException {
        return answered.answer(read(), known, patches);
    }

    public synchronized NodeStatus read() throws IOException {
        var recent = tasks.recent();
        try {
            if (cman == null || !cman.isOpen()) {
                cman = CmanClient.connect(paths, "ricci", _ -> changes.signal(), _ -> changes.signal());
                cman.subscribe(false);
            }
            var status = cman.status();
            return status.present().members().isEmpty() ? NodeStatus.stopped(recent)
                    : describe(status, cman.nodes(), services(), recent);
        } catch (SocketTimeoutException hung) {
            throw new IOException("cmand runs but does not answer; see its log", hung);
        } catch (IOException | RefusedException absent) {
            LOG.debug("cmand: {}", absent.getMessage());
            close();
            return NodeStatus.stopped(recent);
        }
    }

    /** The nodes with their links, over the connection that {@link #read} has opened; none if there is none. */
    public synchronized List<CmanReply.Node> links() {
        try {
            return cman == null ? List.of() : cman.nodes();
        } catch (IOException | RefusedException absent) {
            LOG.debug("cmand: {}", absent.getMessage());
            return List.of();
        }
    }

    private ServiceView services() {
        try {
            if (rgmanager == null || !rgmanager.isOpen()) {
                rgmanager = FrameClient.local(paths.socket("rgmanager"), RgProtocol.LOCAL, Hello.of("ricci"),
                        _ -> changes.signal());
                rgmanager.call(new RgRequest.Subscribe(), ANSWER);
            }
            if (rgmanager.call(new RgRequest.ServicesQuery(), ANSWER) instanceof RgReply.Services services
                    && rgmanager.call(new RgRequest.ManagersQuery(), ANSWER) instanceof RgReply.Managers managers) {
                return new ServiceView(services, managers,
                        rgmanager.call(new RgRequest.LockQuery(), ANSWER).equals(new RgReply.Locked(true)));
            }
        } catch (IOException | RefusedException absent) {
            LOG.debug("rgmanager: {}", absent.getMessage());
        }
        return new ServiceView(new RgReply.Services(false, List.of()), new RgReply.Managers(List.of(), 0), false);
    }

    private static NodeStatus describe(CmanReply.Status status, List<CmanReply.Node> all, ServiceView view,
            List<Task> tasks) {
        var epoch = status.present();
        var nodes = all.stream().filter(node -> node.id() > 0).map(node -> describe(node, epoch, view)).toList();
        var names = new HashMap<Integer, String>();
        nodes.forEach(node -> names.put(node.id(), node.name()));
        var services = view.services().services().stream().map(one -> new NodeStatus.Service(one.name().text(),
                one.state().text(), names.getOrDefault(one.owner(), ""), names.getOrDefault(one.lastOwner(), ""),
                one.restarts(), one.transition() * 1000, one.frozen(), one.partial())).toList();
        var quorum = new NodeStatus.Quorum(epoch.number(), epoch.quorate(), epoch.votes(), epoch.quorum(),
                status.expectedVotes(), status.deviceVotes());
        return new NodeStatus(status.clusterName(), status.nodeName(), status.configVersion(), quorum,
                nodes, view.services().ready(), view.locked(), services, tasks);
    }

    private static NodeStatus.Node describe(CmanReply.Node node, Epoch epoch, ServiceView view) {
        var member = epoch.member(new NodeId(node.id()));
        String absence = node.victim() ? "lost" : "offline";
        return new NodeStatus.Node(node.name(), node.id(), node.votes(), member.isPresent() ? "member" : absence,
                view.managers().nodes().contains(node.id()), view.managers().maintained().contains(node.id()),
                member.map(Member::configVersion).orElse(0), node.joinedAtMillis(), node.lastFencedMillis(),
                node.addresses());
    }

    /** Why a service is where it is. */
    public Explanation explain(String service) throws IOException {
        try (var client = RgClient.connect(paths, "ricci")) {
            var why = client.explain(ServiceName.parse(service));
            var scrub = agents.scrubber();
            var decisions = why.decisions().stream().map(one -> new Decision(one.number(), one.when(), one.node(),
                    one.what(), scrub.apply(one.why()), one.restarts())).toList();
            return new Explanation(why.record(), why.ready(), why.locked(), why.policy(), why.nodes(), decisions,
                    scrub.apply(why.waitsFor()), why.resources());
        } catch (RefusedException | IllegalArgumentException unknown) {
            throw ApiException.notFound("service " + service);
        }
    }

    @Override
    public synchronized void close() throws IOException {
        try (var _ = cman; var _ = rgmanager) {
            cman = null;
            rgmanager = null;
        }
    }
}

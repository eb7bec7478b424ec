package org.quorate.ccsd;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.ccsd.CcsdLoop.Given;
import org.quorate.ccsd.core.Candidate;
import org.quorate.ccsd.file.ConfigStore;
import org.quorate.ccsd.file.Document;
import org.quorate.ccsd.file.Document.UnusableException;
import org.quorate.ccsd.file.VersionHistory;
import org.quorate.ccsd.peer.PeerClient;
import org.quorate.change.ClusterChange;
import org.quorate.config.NodeConfig;
import org.quorate.essential.EssentialsLookup;
import org.quorate.margin.Margins;
import org.quorate.protocol.ccs.CcsEvent;
import org.quorate.protocol.ccs.CcsReply;
import org.quorate.protocol.ccs.CcsRequest;
import org.quorate.protocol.ccs.MemberReply;
import org.quorate.protocol.ccs.MemberRequest;
import org.quorate.protocol.ccs.NodeState;
import org.quorate.protocol.ccs.NodeState.Copy;
import org.quorate.redaction.Withheld;
import org.quorate.wire.Refused;
import org.quorate.wire.RefusedException;
import org.quorate.wire.server.FrameServer.Handler;
import org.quorate.wire.server.Session;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The handler of requests from programs on this node. */
final class LocalRequests implements Handler<CcsRequest, CcsReply, CcsEvent> {
    private static final Logger LOG = LoggerFactory.getLogger(LocalRequests.class);

    /** Nodes that are off do not answer, and a person waits. */
    private static final Duration STATES_LIMIT = Duration.ofMillis(1500);
    private static final String LOGIN = "[A-Za-z0-9._@\\\\-]{1,64}";

    private final CcsdLoop loop;
    private final String node;
    private final ConfigStore store;
    private final VersionHistory history;
    private final PeerClient peers;
    private final RingInUse ring;
    private final NextQuorum votes;
    private final List<UpdateCheck> checks;
    private final EssentialsLookup essentials;

    LocalRequests(CcsdLoop loop, String node, ConfigStore store, VersionHistory history, PeerClient peers,
            RingInUse ring, NextQuorum votes, List<UpdateCheck> checks) {
        this.votes = votes;
        this.checks = checks;
        this.ring = ring;
        this.loop = loop;
        this.node = node;
        this.store = store;
        this.history = history;
        this.peers = peers;
        essentials = EssentialsLookup.ofNode(node, EssentialsLookup.LOOKUP_LIMIT);
    }

    @Override
    public void received(Session<CcsReply, CcsEvent> session, long id, CcsRequest request) {
        boolean root = session.caller().root();
        switch (request) {
            case CcsRequest.DocumentQuery() -> session.reply(id, document());
            case CcsRequest.JoinQuery() -> join(session, id);
            case CcsRequest.Subscribe() -> {
                loop.subscribe(session);
                session.reply(id, document());
            }
            case CcsRequest.StatusQuery() -> session.reply(id, status());
            case CcsRequest.Update update -> update(session, id, update);
            case CcsRequest.Reload(var wanted) -> reload(session, id, wanted);
            case CcsRequest.DryRun(var bytes) -> {
                try {
                    loop.ask(session, id, given(session, proposed(bytes), "", ""), true);
                } catch (UnusableException faults) {
                    session.refuse(id, new Refused("EINVAL", faults.getMessage()));
                }
            }
            case CcsRequest.NodesQuery() -> session.reply(id, nodes());
            case CcsRequest.HistoryQuery() -> history(session, id);
            case CcsRequest.VersionQuery(var which) -> version(session, id, which);
            case CcsRequest.ChangeKey() -> changeKey(session, id);
            case CcsRequest.OutlineQuery() -> session.reply(id, loop.status().outline());
            case CcsRequest.ProbesQuery(long limit) -> session.reply(id, new CcsReply.Probes(root
                    ? loop.status().probes(members(), limit)
                    : loop.status().sharedProbes(members(), limit).stream().map(Withheld::from).toList()));
            case CcsRequest.EventsQuery query ->
                    session.reply(id, root ? loop.events().all(query) : loop.events().withheld(query));
            case MemberRequest.MarginsQuery query -> session.reply(id, new MemberReply.MarginsKept(root
                    ? loop.status().margins().all(members(), query)
                    : Withheld.from(loop.status().margins().shared(members(), query))));
            case MemberRequest.ResourcesQuery() -> session.reply(id, root ? loop.status().resources().all(members())
                    : loop.status().resources().shared(members()));
            case MemberRequest.TestFencing() when !root ->
                    session.refuse(id, new Refused("EPERM", "only root may test the fence devices"));
            case MemberRequest.TestDraft _, MemberRequest.ChangeQuery _, CcsRequest.PeaksSeen _,
                    CcsRequest.LacksQuery _, MemberRequest.FilesQuery _, CcsRequest.CopyFile _ when !root ->
                    session.refuse(id, new Refused("EPERM", "only root may do that"));
            case MemberRequest.TestFencing() -> session.reply(id, loop.status().testFencing(members()));
            case MemberRequest.TestDraft draft -> session.reply(id, loop.status().testDraft(members(), draft));
            case MemberRequest.ChangeQuery query -> session.reply(id, loop.status().changes().forward(query));
            case CcsRequest.LacksQuery query -> session.reply(id, loop.status().lacks(query));
            case MemberRequest.FilesQuery query -> session.reply(id, loop.status().files().all(members(), query));
            case CcsRequest.CopyFile order -> copyFile(session, id, order);
            case CcsRequest.PeaksSeen(var peaks) -> {
                loop.status().margins().record().add(peaks);
                session.reply(id, new MemberReply.MarginsKept(Margins.NONE));
            }
        }
    }

    List<String> members() {
        return loop.view().epoch().members().stream().filter(member -> member.isIn("ccs"))
                .map(member -> member.name().name()).toList();
    }

    private void copyFile(Session<CcsReply, CcsEvent> session, long id, CcsRequest.CopyFile order) {
        try {
            session.reply(id, loop.status().files().copy(order));
        } catch (RefusedException refused) {
            session.refuse(id, refused.refused());
        }
    }

    private void changeKey(Session<CcsReply, CcsEvent> session, long id) {
        if (!session.caller().root()) {
            session.refuse(id, new Refused("EPERM", "only root may change the cluster key"));
            return;
        }
        try {
            session.reply(id, loop.keyChange().run());
        } catch (RefusedException stopped) {
            session.refuse(id, stopped.refused());
        }
    }

    /** Answers once this node has what it must follow, or those that must follow it have been told. */
    private void join(Session<CcsReply, CcsEvent> session, long id) {
        loop.keyWatch().beforeJoin();
        var now = loop.active().document();
        var basis = loop.view().basis();
        var round = StartupChoice.Round.ask(now, basis, others(), peers, history);
        ring.found(round.held());
        var follow = round.toFollow();
        if (follow.isPresent()) {
            loop.follow(session, id, follow.get());
            return;
        }
        for (var older : round.behind()) {
            try {
                peers.offer(older, now, basis);
            } catch (IOException gone) {
                LOG.info("cannot tell {} that there is version {}: {}", older, now.candidate().version(),
                        gone.getMessage());
            }
        }
        answerJoin(session, id);
    }

    /** What cmand is to join with: what is in force, or that by which the members hear each other. */
    void answerJoin(Session<CcsReply, CcsEvent> session, long id) {
        try {
            var with = ring.toJoin(loop.active().document(), node);
            session.reply(id, new CcsReply.Document(with.config().version(), with.bytes()));
        } catch (RefusedException without) {
            session.refuse(id, without.refused());
        }
    }

    /** By what this node hears the others, where that is not what is in force; else nothing. */
    byte[] ring() {
        return loop.view().epoch().members().isEmpty() ? new byte[0] : ring.other(loop.active().document());
    }

    @Override
    public void closed(Session<CcsReply, CcsEvent> session) {
        loop.unsubscribe(session);
    }

    /** What is in force here. */
    CcsReply.Document document() {
        var now = loop.active().document();
        return new CcsReply.Document(now.config().version(), now.bytes());
    }

    private CcsReply.Status status() {
        int onDisk;
        try {
            onDisk = store.read().config().version();
        } catch (IOException | UnusableException useless) {
            onDisk = -1;
        }
        var now = loop.active().document().config();
        return new CcsReply.Status(now.name(), now.version(), onDisk, loop.view().members());
    }

    private void update(Session<CcsReply, CcsEvent> session, long id, CcsRequest.Update update) {
        if (!session.caller().root()) {
            session.refuse(id, new Refused("EPERM", "only root may change the configuration"));
            return;
        }
        try {
            var next = proposed(update.document());
            var epoch = loop.view().epoch();
            var now = loop.active().document().config();
            var dangers = new ArrayList<String>();
            if (!update.force() && epoch.quorate()) {
                dangers.addAll(new ClusterChange(epoch, now, next.config(), votes.by(now, next.config())).dangers());
                checks.forEach(check -> dangers.addAll(check.dangers(now, next.config())));
            }
            if (dangers.isEmpty()) {
                loop.ask(session, id, given(session, next, update.login(), update.how()), false);
            } else {
                session.refuse(id, new Refused(ClusterChange.UNSAFE, String.join("\n", dangers)));
            }
        } catch (UnusableException faults) {
            session.refuse(id, new Refused("EINVAL", faults.getMessage()));
        }
    }

    private Document proposed(byte[] bytes) throws UnusableException {
        var next = Document.proposed(bytes, "cluster.conf");
        next.requireNoNewEssential(loop.active().document(), essentials, "cluster.conf");
        return next;
    }

    private Given given(Session<CcsReply, CcsEvent> session, Document document, String login, String how) {
        var user = session.caller().user();
        boolean known = login.matches(LOGIN) && !login.equals(user);
        return new Given(document, document.change(System.currentTimeMillis(), node,
                known ? user + " (" + login + ")" : user, how));
    }

    private void reload(Session<CcsReply, CcsEvent> session, long id, int wanted) {
        try {
            var onDisk = store.read();
            int version = onDisk.config().version();
            if (version <= loop.active().document().config().version() || wanted != 0 && version != wanted) {
                session.reply(id, document());
            } else {
                update(session, id, new CcsRequest.Update(onDisk.bytes(), "", "file of " + node
                        + " by cman_tool version -r"));
            }
        } catch (UnusableException useless) {
            session.refuse(id, new Refused("EINVAL", useless.getMessage()));
        } catch (IOException useless) {
            session.refuse(id, new Refused("EINVAL", store.live() + ": cannot read: " + ConfigStore.why(useless)));
        }
    }

    /** Asks all nodes of the configuration at once, this one among them. */
    private CcsReply.Nodes nodes() {
        var all = loop.active().document().config().nodes();
        var states = new ArrayList<>(peers.states(others(), STATES_LIMIT));
        states.add(state());
        return new CcsReply.Nodes(all.stream().map(one -> states.stream()
                .filter(state -> state.node().equals(one.name())).findFirst().orElseThrow()).toList());
    }

    List<NodeConfig> others() {
        return loop.active().document().config().nodes().stream().filter(one -> !one.name().equals(node)).toList();
    }

    /** What this node has. */
    NodeState state() {
        var onDisk = Copy.NONE;
        var unusable = "";
        List<String> setAside = List.of();
        try {
            onDisk = copy(store.read().candidate());
            setAside = store.setAside();
        } catch (UnusableException faults) {
            unusable = faults.getMessage().lines().findFirst().orElse("");
        } catch (IOException unreadable) {
            unusable = ConfigStore.why(unreadable);
        }
        var view = loop.view();
        var active = loop.active();
        return new NodeState(node, "", view.epoch().quorate(), onDisk, unusable, copy(active.document().candidate()),
                view.agreed().map(LocalRequests::copy).orElse(Copy.NONE),
                view.interrupted().map(LocalRequests::copy).orElse(Copy.NONE), view.trouble(), setAside,
                active.change(), loop.keys().state());
    }

    private static Copy copy(Candidate candidate) {
        return new Copy(candidate.version(), candidate.digest());
    }

    private void history(Session<CcsReply, CcsEvent> session, long id) {
        try {
            session.reply(id, new CcsReply.History(history.changes()));
        } catch (IOException unreadable) {
            session.refuse(id, new Refused("EIO", "cannot read the history: " + ConfigStore.why(unreadable)));
        }
    }

    private void version(Session<CcsReply, CcsEvent> session, long id, String which) {
        try {
            switch (which) {
                case "active" -> session.reply(id, document());
                case "disk" -> {
                    var onDisk = store.read();
                    session.reply(id, new CcsReply.Document(onDisk.config().version(), onDisk.bytes()));
                }
                default -> {
                    var kept = which.matches("[0-9]{1,9}") ? history.document(Integer.parseInt(which))
                            : Optional.<byte[]>empty();
                    kept.ifPresentOrElse(bytes ->
                            session.reply(id, new CcsReply.Document(Integer.parseInt(which), bytes)),
                            () -> session.refuse(id, new Refused("ENOENT", "version " + which
                                    + " is not in the history of " + node,
                                            "ccs_tool history lists the available versions")));
                }
            }
        } catch (UnusableException useless) {
            session.refuse(id, new Refused("EINVAL", useless.getMessage()));
        } catch (IOException unreadable) {
            session.refuse(id, new Refused("EIO", "cannot read: " + ConfigStore.why(unreadable)));
        }
    }
}

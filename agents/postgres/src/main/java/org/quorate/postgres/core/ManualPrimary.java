package org.quorate.postgres.core;

import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Control;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server.Phase;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.fact.Watermark;
import org.quorate.postgres.core.step.Step;

/**
 * The rules for a node of the record whose copy somebody has made writable by hand. Its commits may have waited for no
 * replica, so no other node is promoted. It is promoted itself only if no other node has WAL that it lacks.
 */
final class ManualPrimary {
    private static final String CHOICE = "; create quorate.promote in the data directory that is to be kept";

    private ManualPrimary() {}

    /** Whether the local copy is such a one. */
    static boolean isHere(Round round, Shutdown shutdown) {
        var data = round.data();
        if (round.facts.view().isEmpty() || data.content() != Data.Content.DATABASE || data.mark().isEmpty()
                || !data.control().system().equals(round.record().system()) || data.has(Data.Flag.REWINDING)
                || data.has(Data.Flag.RECOVERY_SIGNAL) || Primary.isOpen(round)) {
            return false;
        }
        var copy = Copy.of(round);
        if (!copy.isMeantByRecord() || copy.mark().generation() > round.record().generation()) {
            return false;
        }
        if (copy.mark().phase() == Mark.Phase.MANUAL) {
            return copy.mark().detail() > 0 || round.server().is(Phase.PRIMARY);
        }
        if (Watermark.of(round.view()).filter(had -> had.generation() > copy.mark().generation()).isPresent()) {
            // The record means the copy that the node has had since.
            return false;
        }
        boolean wasStandby = data.control().state() == Control.State.ARCHIVE_RECOVERY
                || data.control().state() == Control.State.SHUT_DOWN_IN_RECOVERY;
        return round.server().is(Phase.PRIMARY) && !round.server().ours() && !shutdown.isUnderWay()
                || !wasStandby && (copy.hasLeftTimeline() || Copy.ranByHandAfterPromotion(data)
                        || copy.mark().needsStandbySignal() && !data.has(Data.Flag.STANDBY_SIGNAL));
    }

    /** Why this node must not be promoted, if another node has such a copy. */
    static Optional<String> elsewhere(ClusterView view) {
        return view.record().nodes().stream().filter(node -> !node.equals(view.self())
                        && view.state(node).equals(NodeState.manual(view.record().generation())))
                .findFirst().map(node -> "may lack commits of " + node + ", which was promoted by hand");
    }

    /** Adds the steps that keep the other nodes from being promoted, if any are due. */
    static Round declare(Round round) {
        Primary.dropMembers(round).publish(NodeState.manual(round.record().generation()));
        var old = round.data().mark().orElseThrow();
        if (old.phase() == Mark.Phase.MANUAL && old.detail() > 0) {
            return round;
        }
        // A replica that the cluster has started is promoted with its commits blocked, so it has none to lose.
        boolean blocked = !round.isRecordsPrimary() && round.server().ours() && round.server().is(Phase.PRIMARY)
                && round.server().session().filter(session -> session.standbys().equals(Standbys.BLOCKED)).isPresent();
        var mark = blocked ? Mark.of(old.generation(), Mark.Phase.MANUAL) : markWithCommits(round);
        return mark.equals(old) ? round : round.then(new Step.WriteMark(mark));
    }

    static Mark markWithCommits(Round round) {
        return new Mark(round.data().mark().orElseThrow().generation(), Mark.Phase.MANUAL, round.record().generation());
    }

    /** No server is started on the copy before its promotion, and only a start stops the one that runs. */
    static Round check(Round round, Shutdown shutdown) {
        var server = round.server();
        if (!declare(round).isEmpty()) {
            return round;
        }
        if (round.call.action() == Call.Action.START && !server.is(Phase.ABSENT)) {
            return shutdown.complete(round);
        }
        var obstacle = obstacle(round, true).filter(_ -> !round.data().isForced());
        // Just after a pause, the old primary may not have noticed yet that it is none.
        boolean fit = obstacle.isEmpty() && (server.is(Phase.PRIMARY) || !round.hasLeader());
        round.score(!fit ? Scores.UNFIT : round.data().isForced() ? Scores.FORCED : Scores.PRIMARY)
                .note("was writable outside the cluster" + obstacle.map(why -> ", and " + why).orElse(""))
                .put(Attribute.LAG, "").put(Attribute.READABLE, "")
                .put(Attribute.FINDINGS, Trouble.Grade.ATTENTION.word());
        if (server.is(Phase.ABSENT)) {
            return round.succeed();
        }
        return server.is(Phase.PRIMARY) && !round.isRecordsPrimary()
                ? round.then(new Step.Answer(Step.Result.PRIMARY, ""))
                : round.fail("the server was made writable by hand, and needs a restart with the cluster's settings");
    }

    /**
     * Why the copy cannot become the primary.
     *
     * @param hopeful whether to count on the running instances that have yet to say where their WAL ends
     */
    static Optional<String> obstacle(Round round, boolean hopeful) {
        if (round.options.rulesOut(round.self())) {
            return Optional.of("never_primary or never_synchronous names it" + CHOICE);
        }
        if (!round.isRecordsPrimary() && round.data().leftAt() == 0) {
            return Optional.of("its WAL cannot be compared with that of " + round.record().primary() + CHOICE);
        }
        var conflict = elsewhere(round.view()).or(() -> others(round).stream()
                .filter(node -> hasReported(round, node) && !covers(round, round.view().state(node))).findFirst()
                .map(node -> "lacks WAL that " + node + " has")).or(() -> lacksOwnWal(round));
        if (conflict.isPresent()) {
            return Optional.of(conflict.get() + CHOICE);
        }
        boolean proven = Survey.suffices(round.record(), node -> node.equals(round.self()) || hasReported(round, node)
                || hopeful && round.view().state(node).hasCopy());
        return proven ? Optional.empty() : Optional.of(Survey.waitingFor(round.record(), List.of()));
    }

    /** The last primary needs no other node's word, so an old copy of it must be told by its watermark. */
    private static Optional<String> lacksOwnWal(Round round) {
        return Watermark.of(round.view()).filter(had -> round.isRecordsPrimary()
                        && had.timeline() == round.record().timeline()
                        && !covers(round, NodeState.at(had.generation(), had.position())))
                .map(had -> "is an old copy, which lacks WAL before " + Flaw.lsn(had.position()));
    }

    /** Whether a running instance has yet to say where its WAL ends. */
    static boolean awaitsReports(Round round) {
        return others(round).stream().anyMatch(node -> round.view().state(node).hasCopy() && !hasReported(round, node));
    }

    /** Nodes outside the record count too: the copy may come from a backup, and they would be rewound to it. */
    private static List<String> others(Round round) {
        return round.view().online().stream().filter(node -> !node.equals(round.self())).toList();
    }

    private static boolean hasReported(Round round, String node) {
        var state = round.view().state(node);
        return state.generation() == round.record().generation()
                && (state.kind() == NodeState.Kind.POSITION || state.kind() == NodeState.Kind.FOLLOWED);
    }

    private static boolean covers(Round round, NodeState other) {
        var data = round.data();
        if (data.timeline() == round.record().timeline()) {
            return data.control().state() != Control.State.SHUT_DOWN || other.position() <= data.control().reached();
        }
        return other.kind() == NodeState.Kind.FOLLOWED ? other.position() == data.leftAt()
                : other.position() <= data.leftAt();
    }
}

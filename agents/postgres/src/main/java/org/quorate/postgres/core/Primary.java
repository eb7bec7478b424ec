package org.quorate.postgres.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.core.fact.Mark;
import org.quorate.postgres.core.fact.NodeState;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Session;
import org.quorate.postgres.core.fact.Standbys;
import org.quorate.postgres.core.step.Step;

/** The checks of an instance that is the primary. */
final class Primary {
    private final Members members;
    private final Findings findings;
    private final CommitWatch commits;
    private final Archiving archiving = new Archiving();
    /** The replicas that were beyond the limit for readers at the last check; one such look is forgiven. */
    private List<String> lagging = List.of();

    Primary(Members members, Findings findings, CommitWatch commits) {
        this.commits = commits;
        this.members = members;
        this.findings = findings;
    }

    /**
     * Whether the server is writable because a promotion by the cluster has been completed. One by hand begins another
     * timeline, and removes {@code standby.signal}.
     */
    static boolean isOpen(Round round) {
        return round.server().is(Server.Phase.PRIMARY) && round.server().ours() && round.facts.view().isPresent()
                && round.isRecordsPrimary()
                && (round.data().timeline() == round.record().timeline() || round.data().has(Data.Flag.STANDBY_SIGNAL))
                && round.data().mark().equals(Optional.of(Mark.of(round.record().generation(), Mark.Phase.FOLLOWING)));
    }

    /**
     * For a server whose commits may not have waited for the members. A node holds the primary's lock as long as its
     * state says so; the caller publishes another one next.
     */
    static Round dropMembers(Round round) {
        return round.isRecordsPrimary() && round.view().hasPrimary()
                ? round.then(new Step.Store(round.record().withMembers(List.of())))
                        .warn("the server was writable outside the cluster, so no replica can take over") : round;
    }

    Round next(Round round) {
        if (isOpen(round)) {
            round.publish(NodeState.primary(round.record().generation())).score(Scores.PRIMARY);
            boolean changing = members.tend(round);
            if (!round.isEmpty()) {
                return round;
            }
            if (changing && round.isPatient()) {
                return round.await();
            }
            if (round.call.isCheck()) {
                report(round);
            }
            // On a stalled disk, the supervisor's own writes would hang too.
            if (round.call.isCheck() && commits.trouble().isEmpty()) {
                keepUp(round);
            } else if (round.call.isCheck() && Room.isUsedUp(round)) {
                Slots.tendPrimary(round, round.upkeep().orElseThrow());
            }
        } else if (round.facts.view().isPresent()) {
            String note = "is writable, but its data does not match the cluster's record";
            findings.publish(dropMembers(round).standBy(NodeState.NONE, note), List.of(Trouble.plain(note)), List.of());
        }
        return round.then(new Step.Answer(Step.Result.PRIMARY, ""));
    }

    private void report(Round round) {
        var connected = members.following(round);
        boolean exempt = round.options.synchronous() != Options.Synchronous.OFF
                && round.upkeep().filter(upkeep -> !upkeep.commitsWait()).isPresent();
        var texts = new ArrayList<String>();
        commits.trouble().or(() -> findings.trouble(round)).ifPresent(texts::add);
        Flaw.ofParts(round.facts.inventory()).map(Flaw::text).ifPresent(texts::add);
        if (exempt) {
            texts.add("commits do not wait for replicas, because synchronous_commit is off or local");
        }
        round.upkeep().ifPresent(upkeep -> round.facts.wal()
                .ifPresent(wal -> archiving.troubles(round, upkeep.archiver(), wal).forEach(texts::add)));
        var troubles = Stream.concat(members.troubles(),
                Stream.concat(texts.stream().map(Trouble::plain), Trouble.ofTrials(round, true).stream())).toList();
        findings.publish(round.put(Attribute.LAG, ""), troubles, connected);
        if (troubles.isEmpty()) {
            round.note(summary(round, connected));
        }
        round.server().session().ifPresent(session -> reportReplicas(round, session, connected));
    }

    private static String summary(Round round, List<String> connected) {
        var standbys = Members.standbys(round);
        var members = round.record().members();
        if (round.options.synchronous() == Options.Synchronous.OFF) {
            return "commits do not wait for replicas";
        }
        if (standbys.equals(Standbys.NONE)) {
            return "no replica: commits go on, and only this node can be the primary";
        }
        if (standbys.nodes().stream().noneMatch(connected::contains)) {
            return "no replica: commits wait until one is back";
        }
        return members.isEmpty() ? "commits wait for one of " + String.join(" ", standbys.nodes())
                + "; no failover until it has caught up" : "commits wait for one of " + String.join(" ", members);
    }

    private void reportReplicas(Round round, Session session, List<String> connected) {
        var lags = new TreeMap<String, Long>();
        session.senders().stream().filter(sender -> connected.contains(sender.node())).forEach(sender ->
                lags.merge(sender.node(), Math.max(0, session.flushed() - sender.replayed()), Math::min));
        var behind = connected.stream().filter(node -> lags.get(node) > round.options.maxLagBytes()).toList();
        var readable = connected.stream().filter(node -> !behind.contains(node) || !lagging.contains(node)
                && round.view().value(node, Attribute.READABLE).equals("1")).toList();
        lagging = behind;
        lags.forEach((node, lag) -> reportReplica(round, node, lag));
        for (String node : round.view().online()) {
            if (round.view().state(node).hasCopy()) {
                boolean reads = node.equals(round.self()) ? readable.isEmpty() : readable.contains(node);
                round.put(node, Attribute.READABLE, reads ? "1" : "");
            }
        }
    }

    /** A replica with trouble of its own keeps its score and its note. */
    private static void reportReplica(Round round, String node, long lag) {
        boolean member = round.record().members().contains(node);
        round.put(node, Attribute.LAG, Long.toString(lag));
        if (Findings.has(round.view(), node, Trouble.Grade.ATTENTION)) {
            return;
        }
        if (member && round.view().value(node, Attribute.SCORE).equals(Long.toString(Scores.UNFIT))) {
            // It would learn of its membership only at its next check.
            round.put(node, Attribute.SCORE, Long.toString(Scores.MEMBER));
        }
        boolean confirms = member && round.options.synchronous() != Options.Synchronous.OFF;
        round.put(node, Attribute.NOTE, (confirms ? "synchronous" : "asynchronous") + ", lag " + size(lag));
    }

    /** As {@code pg_size_pretty} writes it. */
    static String size(long bytes) {
        var units = List.of("bytes", "kB", "MB", "GB", "TB");
        int unit = 0;
        while (unit < units.size() - 1 && bytes >= 10 * Math.pow(1024, unit + 1)) {
            unit++;
        }
        return Math.round(bytes / Math.pow(1024, unit)) + " " + units.get(unit);
    }

    private void keepUp(Round round) {
        var data = round.data();
        if (data.has(Data.Flag.PROMOTE_REQUEST) || data.has(Data.Flag.CLONE_REQUEST)) {
            round.warn("removing quorate.promote and quorate.clone from " + round.options.data()
                    + ", because this node is the primary").then(new Step.RemoveRequests());
        }
        if (!data.has(Data.Flag.STANDBY_SIGNAL)) {
            round.then(new Step.WriteMark(data.mark().orElseThrow()));
        }
        if (data.timeline() != round.record().timeline()) {
            // Release 0.3.0 recorded the next number, even if PostgreSQL skipped that because of the archive.
            round.then(new Step.Store(round.record().at(data.timeline(), round.record().port())));
        }
        round.upkeep().ifPresent(upkeep -> {
            // Before its first checkpoint, PostgreSQL 15 cannot be the source of a rewind.
            if (data.control().timeline() < data.timeline()
                    && round.server().checkpoints() != Server.Checkpoints.RUNNING) {
                round.then(new Step.Checkpoint(1));
            }
            if (!upkeep.roleCurrent()) {
                round.then(new Step.EnsureRole());
            }
            // A step that fails ends the check, and the server may have no room for another slot.
            round.facts.wal().ifPresent(wal -> archiving.tend(round, upkeep, wal));
            Slots.tendPrimary(round, upkeep);
        });
    }
}

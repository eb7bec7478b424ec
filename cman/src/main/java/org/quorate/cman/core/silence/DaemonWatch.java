package org.quorate.cman.core.silence;

import static org.quorate.protocol.cman.WatchedDaemon.DLMD;
import static org.quorate.protocol.cman.WatchedDaemon.RGMANAGER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.Complaint;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEffect.SendTo;
import org.quorate.cman.core.state.MembershipEffect.TellClient;
import org.quorate.cman.core.state.MembershipEffect.WakeAt;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.cman.NodeName;
import org.quorate.protocol.cman.SilentDaemon;
import org.quorate.protocol.cman.SilentDaemon.Remedy;
import org.quorate.protocol.cman.WatchedDaemon;
import org.quorate.protocol.pulse.Pulse;
import org.quorate.protocol.pulse.PulseQuestion;
import org.quorate.time.Moment;

/**
 * Asks the daemons of this node for their pulse, and applies the {@link Ladder} to those that are silent. Nothing
 * crosses the network until one is. The other members then hear of it at each look, and say whether they wait for it.
 *
 * <p>A daemon of another node is judged here only if its local peer misses it and its own cmand says nothing. The
 * daemon may have a pulse, and still not do its work.
 */
public final class DaemonWatch {
    private final LocalMember me;
    private final SilenceBoard board;
    private final BiFunction<Complaint, Moment, List<MembershipEffect>> complain;
    /** Every daemon that has ever sent a pulse. A look is pending exactly while there is one. */
    private final SortedMap<WatchedDaemon, LocalDaemon> daemons = new TreeMap<>();
    /** Whether the last announcement had a daemon in it, so that the other members must hear of its end. */
    private boolean announced;
    /** The epoch at the last pulse of rgmanager. */
    private Epoch knownToManager = Epoch.NONE;

    /** Watches nothing yet. {@code complain} has another member removed. */
    public DaemonWatch(LocalMember me, BiFunction<Complaint, Moment, List<MembershipEffect>> complain) {
        this.me = me;
        this.complain = complain;
        board = new SilenceBoard(me);
    }

    /** The silent daemons of all members. */
    public List<SilentDaemon> silent() {
        return board.all().stream().filter(one -> me.epoch().names().contains(one.node())).toList();
    }

    /** A local daemon has sent a pulse. */
    public List<MembershipEffect> heard(long client, Pulse pulse, Moment now) {
        var effects = new ArrayList<MembershipEffect>();
        if (daemons.isEmpty()) {
            effects.add(nextLook(now));
        }
        knownToManager = pulse.daemon() == RGMANAGER ? me.epoch() : knownToManager;
        boolean wasSilent = isSilent(pulse.daemon());
        daemons.computeIfAbsent(pulse.daemon(), _ -> new LocalDaemon(pulse)).heard(client, pulse);
        if (wasSilent) {
            effects.addAll(publish(board.of(me.self().peer()).stream()
                    .filter(one -> !isOwn(one) || one.daemon() != pulse.daemon()).toList(), now));
        }
        board.members().stream().filter(one -> pulse.waits().awaited().contains(one.id()))
                .forEach(one -> effects.add(new SendTo(one.peer(), new CmanMessage.Awaits(pulse.daemon()))));
        return effects;
    }

    /** A local program has disconnected. */
    public void gone(long client) {
        daemons.values().forEach(daemon -> daemon.gone(client));
    }

    /** Another cmand has spoken of a silence. */
    public List<MembershipEffect> hear(Peer from, CmanMessage.OfSilence message, Moment now) {
        if (from.equals(me.self().peer()) || board.member(from).isEmpty()) {
            return List.of();
        }
        var effects = new ArrayList<MembershipEffect>();
        switch (message) {
            case CmanMessage.Silences(var silent) -> {
                effects.addAll(board.post(from, silent, now));
                if (silent.stream().anyMatch(this::hasToGo)) {
                    effects.add(new SendTo(from, new CmanMessage.RemovalAgreed()));
                }
            }
            case CmanMessage.Awaits(var daemon) -> find(daemon).ifPresent(one -> one.awaited(now));
            // The agreement proves that somebody is left to take over, and has the reason in its log.
            case CmanMessage.RemovalAgreed() -> own(now).filter(this::hasToGo).findFirst()
                    .ifPresent(one -> effects.add(new MembershipEffect.Die(Ground.DAEMON_SILENT, one.line())));
        }
        return effects;
    }

    private boolean hasToGo(SilentDaemon silent) {
        return silent.isDue(Remedy.REMOVAL) && board.keepsQuorumWithout(silent.node());
    }

    /**
     * An interval has passed.
     *
     * @param current whether the epoch is the latest, with no exchange under way
     */
    public List<MembershipEffect> look(boolean current, Moment now) {
        var effects = new ArrayList<>(List.of(nextLook(now)));
        board.expire(ladder().shortDeadline(RGMANAGER), now);
        daemons.forEach((name, daemon) -> daemon.look(current, now).ifPresent(client -> effects.add(new TellClient(
                client, new PulseQuestion(board.othersWithSilent(name)).event(me.self().id())))));
        var found = Stream.concat(own(now), daemons.keySet().stream().flatMap(this::missedBy)).toList();
        effects.addAll(publish(found, now));
        found.forEach(one -> effects.addAll(isOwn(one) ? remedyHere(one, now) : remedyElsewhere(one, current, now)));
        return effects;
    }

    private static MembershipEffect nextLook(Moment now) {
        return new WakeAt(now.plus(LocalDaemon.INTERVAL), new MembershipEvent.PulseDue());
    }

    private List<MembershipEffect> publish(List<SilentDaemon> found, Moment now) {
        var effects = new ArrayList<>(board.post(me.self().peer(), found, now));
        var own = found.stream().filter(this::isOwn).toList();
        if ((announced || !own.isEmpty()) && board.members().size() > 1) {
            effects.add(new Multicast(new CmanMessage.Silences(own)));
        }
        announced = !own.isEmpty();
        return effects;
    }

    private List<MembershipEffect> remedyHere(SilentDaemon silent, Moment now) {
        var daemon = daemons.get(silent.daemon());
        if (silent.isDue(Remedy.RESTART)) {
            daemon.killed(now);
            return List.of(new MembershipEffect.KillDaemon(silent.daemon()));
        }
        return List.of();
    }

    private List<MembershipEffect> remedyElsewhere(SilentDaemon silent, boolean current, Moment now) {
        return current && hasToGo(silent) ? complain.apply(new Complaint(me.lastHeard(silent.node()).peer(),
                me.self().name() + " says: " + silent.line()), now) : List.of();
    }

    /** A killed daemon that is gone stays silent until its successor speaks, but only if services need that. */
    private Stream<SilentDaemon> own(Moment now) {
        return daemons.keySet().stream().filter(this::isSilent)
                .filter(name -> daemons.get(name).isConnected() || name == RGMANAGER && me.voting().services() > 0)
                .map(name -> ladder().judge(me.self().name(), new Ladder.Silence(name, daemons.get(name).silence(),
                        isAwaited(name, now), daemons.get(name).killedAt(), restartOf(name),
                        removalOf(me.self().name(), name))));
    }

    private Stream<SilentDaemon> missedBy(WatchedDaemon name) {
        var daemon = daemons.get(name);
        board.members().stream().filter(node -> board.of(node.peer()).stream()
                        .anyMatch(one -> one.daemon() == name && one.node().equals(node.name())))
                .forEach(node -> daemon.missed().remove(node.id()));
        return board.members().stream().filter(node -> daemon.missed().getOrDefault(node.id(), Duration.ZERO)
                        .compareTo(ladder().shortDeadline(RGMANAGER)) > 0)
                .map(node -> ladder().judge(node.name(), new Ladder.Silence(name, daemon.missed().get(node.id()),
                        false, Optional.empty(), Ladder.Restart.IMPOSSIBLE, removalOf(node.name(), name))));
    }

    private boolean isAwaited(WatchedDaemon name, Moment now) {
        var daemon = daemons.get(name);
        return daemon.isConnected() && (daemon.isAwaited(now) || switch (name) {
            case FENCED -> !me.victims().isEmpty();
            case DLMD -> daemons.values().stream().anyMatch(one -> one.waits().forLock());
            case RGMANAGER -> !me.epoch().quorate() || hasUnattendedLoss();
            case CCSD -> false;
        });
    }

    /** Whether a node is gone, and no manager is left that could say whether its services wait. */
    private boolean hasUnattendedLoss() {
        return (!me.victims().isEmpty() || !me.epoch().names().containsAll(knownToManager.names()))
                && noOtherManagerAnswers();
    }

    private boolean noOtherManagerAnswers() {
        var silent = board.othersWithSilent(RGMANAGER);
        return me.epoch().groupMembers(Keepers.OWNER).stream()
                .allMatch(node -> node.equals(me.self().id()) || silent.contains(node));
    }

    /** The locks of a dlmd die with it, and a new rgmanager must get its locks from dlmd. */
    private Ladder.Restart restartOf(WatchedDaemon name) {
        var daemon = daemons.get(name);
        if (!daemon.isSupervised() || name == DLMD || name == RGMANAGER && isSilent(DLMD)) {
            return Ladder.Restart.IMPOSSIBLE;
        }
        if (daemon.keepsFallingSilent()) {
            return Ladder.Restart.FRUITLESS;
        }
        boolean disturbs = isSilent(DLMD) || !board.othersWithSilent(DLMD).isEmpty()
                || name == RGMANAGER && noOtherManagerAnswers();
        return disturbs ? Ladder.Restart.DISTURBING : Ladder.Restart.POSSIBLE;
    }

    /** The other members fence without a silent fenced, and a silent ccsd only holds up updates. */
    private Ladder.Removal removalOf(NodeName node, WatchedDaemon name) {
        if (name != DLMD && name != RGMANAGER) {
            return Ladder.Removal.NEEDLESS;
        }
        return board.keepsQuorumWithout(node) ? Ladder.Removal.POSSIBLE : Ladder.Removal.LOSES_QUORUM;
    }

    private Optional<LocalDaemon> find(WatchedDaemon name) {
        return Optional.ofNullable(name).map(daemons::get);
    }

    private boolean isSilent(WatchedDaemon name) {
        return find(name).filter(LocalDaemon::isSilent).isPresent();
    }

    private boolean isOwn(SilentDaemon silent) {
        return silent.node().equals(me.self().name());
    }

    private Ladder ladder() {
        return new Ladder(me.settings().silence());
    }
}

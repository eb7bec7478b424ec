package org.quorate.cman.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.cman.core.decision.Agreement;
import org.quorate.cman.core.message.CmanMessage;
import org.quorate.cman.core.message.NodeReport;
import org.quorate.cman.core.message.Peer;
import org.quorate.cman.core.quorum.Settings;
import org.quorate.cman.core.state.LocalMember;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEffect.Multicast;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.time.Moment;

/**
 * The news that is not urgent, and that all members tend to have at about the same time: a daemon has joined its group,
 * or another cluster.conf is in use. It waits, so that one epoch takes in that of many nodes. Any round that begins
 * meanwhile tells it too.
 *
 * <p>An update needs no epoch if it leaves the membership's settings and the votes as they are. The members then only
 * tell each other the version. If one does not, an epoch follows, from which that member learns what it has missed.
 */
final class GatheredNews {
    /** An epoch of so few nodes costs less than a wait. */
    private static final int FEW = 8;
    private static final Duration FOR_EACH_NODE = Duration.ofMillis(400);
    private static final int LONGEST_IN_SILENCES = 4;

    private final LocalMember me;
    /** The latest version that each peer has announced; only of members, and of peers heard since the last epoch. */
    private final SortedMap<Peer, Integer> versions = new TreeMap<>();
    /** When the gathered news is told; empty if there is none. */
    private Optional<Moment> due = Optional.empty();
    /** Until when the other members may take to announce this node's version; empty if they are not awaited. */
    private Optional<Moment> awaitedUntil = Optional.empty();
    /** Whether the update that is awaited needs an epoch in any case. */
    private boolean changesSettings;

    GatheredNews(LocalMember me) {
        this.me = me;
    }

    /** A report is going out, and has all news so far. */
    void told() {
        due = Optional.empty();
        awaitedUntil = Optional.empty();
        changesSettings = false;
    }

    /** There is news that can wait, for a time that grows with the cluster. */
    List<MembershipEffect> add(Moment now) {
        var wait = FOR_EACH_NODE.multipliedBy(Math.max(0, me.settings().nodes().size() - FEW));
        var longest = me.settings().silence().dividedBy(LONGEST_IN_SILENCES);
        if (due.isPresent()) {
            return List.of();
        }
        due = Optional.of(now.plus(wait.compareTo(longest) < 0 ? wait : longest));
        return wait.isZero() ? List.of() : List.of(wakeAt(due.get()));
    }

    /** Takes over a configuration that is newer, or has taken the place of another of its version. */
    List<MembershipEffect> configure(Settings read, boolean replaced, Moment now) {
        var before = me.settings();
        if (read.version() < before.version() || read.version() == before.version() && !replaced) {
            return List.of();
        }
        var effects = new ArrayList<>(me.configure(read));
        if (replaced || !me.hasRecord()) {
            effects.addAll(add(now));
            return effects;
        }
        changesSettings |= !read.equals(before.withVersion(read.version()));
        if (awaitedUntil.isEmpty()) {
            awaitedUntil = Optional.of(now.plus(read.silence().dividedBy(2)));
            effects.add(wakeAt(awaitedUntil.get()));
        }
        effects.add(new Multicast(new CmanMessage.UsesVersion(read.version())));
        return effects;
    }

    private static MembershipEffect wakeAt(Moment when) {
        return new MembershipEffect.WakeAt(when, new MembershipEvent.NewsDue());
    }

    void heard(Peer from, int version) {
        versions.merge(from, version, Math::max);
        me.noteVersions(versions);
    }

    /** A member may have announced a version since it reported for this epoch. */
    void epochInstalled(Agreement agreement) {
        versions.keySet().retainAll(new TreeSet<>(agreement.nodes().stream().map(NodeReport::peer).toList()));
        me.noteVersions(versions);
    }

    /**
     * Asks for a round if it is time for one.
     *
     * @param atRest whether no round is under way, which might change the votes
     */
    void follow(boolean atRest, Moment now) {
        if (atRest && awaitedUntil.isPresent() && me.epoch().members().stream()
                .allMatch(member -> member.configVersion() >= me.settings().version())) {
            awaitedUntil = Optional.empty();
            if (changesSettings || !me.agreement().orElseThrow().outlastsUpdate()) {
                me.hasNews();
            }
        }
        if (Stream.concat(due.stream(), awaitedUntil.stream()).anyMatch(end -> !now.isBefore(end))) {
            me.hasNews();
        }
    }
}

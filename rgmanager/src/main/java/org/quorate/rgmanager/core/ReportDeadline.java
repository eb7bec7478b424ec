package org.quorate.rgmanager.core;

import java.time.Duration;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.api.cman.Epoch;
import org.quorate.api.cman.Member;
import org.quorate.rgmanager.core.agreement.ReportCollection;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;

/**
 * Ends the wait for a manager that does not report: nobody takes over what a failed node ran before all have spoken.
 * One of those that have asks for the end of its node; should that one hang too, the next does.
 */
final class ReportDeadline {
    private final CoreContext context;
    /** Since when each manager owes a report. It outlasts epochs: a node that keeps rebooting makes many. */
    private final SortedMap<Integer, Moment> awaitedSince = new TreeMap<>();
    /** The highest version of cluster.conf among the members of the last epoch. */
    private int configVersion;
    /** When the collection of this epoch began, or last came nearer to its end. */
    private Moment progress = Moment.START;

    ReportDeadline(CoreContext context) {
        this.context = context;
    }

    /** Another epoch is in force, and the members have been told. */
    void install(Epoch epoch) {
        int version = epoch.members().stream().mapToInt(Member::configVersion).max().orElse(0);
        if (version > configVersion) {
            // Such an update begins the exchange anew, so a slow manager has had no chance to be heard.
            awaitedSince.clear();
        }
        configVersion = version;
        awaitedSince.keySet().removeIf(node -> !epoch.quorate() || !context.members().managers().containsKey(node));
    }

    /** This manager has sent its report. */
    void begin(ReportCollection reports) {
        follow(reports);
        var left = silence().minus(awaitedSince.values().stream().min(Comparator.naturalOrder())
                .orElse(context.now()).until(context.now()));
        wake(left.compareTo(shortestWait()) > 0 ? left : shortestWait(), 0);
    }

    /** Something has arrived. */
    void follow(ReportCollection reports) {
        progress = context.now();
        var missing = new TreeSet<>(reports.missing());
        awaitedSince.keySet().retainAll(missing);
        missing.forEach(node -> awaitedSince.putIfAbsent(node, context.now()));
    }

    /** The time may be over. While reports still arrive, it is the network or this manager that is slow. */
    void late(ReportCollection reports, int round) {
        var calm = progress.plus(shortestWait());
        if (context.now().isBefore(calm)) {
            wake(context.now().until(calm), round);
            return;
        }
        var spoken = reports.heard();
        boolean mine = !spoken.isEmpty() && spoken.get(round % spoken.size()) == context.self();
        awaitedSince.forEach((node, since) -> judge(node, since.until(context.now()), mine));
        wake(silence(), round + 1);
    }

    private void judge(int node, Duration silent, boolean mine) {
        if (silent.compareTo(silence()) < 0) {
            return;
        }
        String line = "rgmanager on " + context.nameOf(node) + " has not reported its services for "
                + silent.toSeconds() + " s";
        if (mine) {
            context.put(new ServicesEffect.KillNode(context.nameOf(node), line));
        } else {
            context.say(Weight.WARNING, line);
        }
    }

    private void wake(Duration later, int round) {
        context.wake(later, new ServicesEvent.ReportsLate(context.members().epoch(), round));
    }

    private Duration silence() {
        return PeerCalls.silence(context.configuration().tokenTimeout());
    }

    /** The time that a manager gets in each epoch, however long it was silent before. */
    private Duration shortestWait() {
        return silence().dividedBy(3);
    }
}

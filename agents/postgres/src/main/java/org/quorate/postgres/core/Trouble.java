package org.quorate.postgres.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.LoginReport;
import org.quorate.protocol.rgmanager.ServiceFacts;

/**
 * Something that is wrong with a running instance.
 *
 * @param impossible whether no failure explains it, so that commits may be lost already. That is critical
 */
record Trouble(Grade grade, String text, boolean impossible) {
    /** A replica that catches up keeps its disk busy, so this is longer than for the primary. */
    private static final Duration SLOWEST_WRITE = Duration.ofSeconds(10);

    Trouble(Grade grade, String text) {
        this(grade, text, false);
    }

    /** How much it matters. Each grade includes those before it, and is a word in the instance's findings. */
    enum Grade {
        /** It ends "well". */
        ATTENTION,
        /** A switchover needs {@code --force}, and a failover prefers another node. */
        SWITCHOVER,
        /** The node is no refuge from a stalled primary. */
        STALLED;

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The failed trials of a primary, or of a replica that streams. */
    static List<Trouble> ofTrials(Round round, boolean primary) {
        var trials = round.facts.trials();
        var all = new ArrayList<Trouble>();
        if (!primary && trials.diskWait().compareTo(SLOWEST_WRITE) >= 0) {
            all.add(new Trouble(Grade.STALLED, "its disk takes no writes"));
        }
        if (!trials.ownLogin().isEmpty()) {
            all.add(new Trouble(Grade.SWITCHOVER, "the supervisor could not log in again: " + trials.ownLogin()));
        }
        if (!trials.fileFault().isEmpty()) {
            all.add(new Trouble(Grade.ATTENTION, "correct its configuration: " + trials.fileFault()));
        }
        if (!round.options.neverSynchronous().contains(round.self())) {
            refusal(round.view())
                    .ifPresent(why -> all.add(new Trouble(primary ? Grade.ATTENTION : Grade.SWITCHOVER, why)));
        }
        Room.of(round).flatMap(Room::trouble).ifPresent(all::add);
        new RolePorts(round.view()).trouble(trials.ports(), primary).ifPresent(all::add);
        if (!primary && !round.options.rulesOut(round.self())) {
            Slots.uncopied(round).ifPresent(slot -> all.add(new Trouble(Grade.SWITCHOVER,
                    "has no lasting copy of the logical slot " + slot + " yet; let its consumer catch up")));
        }
        return all;
    }

    private static Optional<String> refusal(ClusterView view) {
        return view.online().stream().flatMap(node -> Stream.ofNullable(LoginReport.of(view, node).refusals()
                .get(view.self())).map(why -> node + " cannot log in to this server: " + why)).findFirst();
    }

    static Trouble plain(String text) {
        return new Trouble(Grade.ATTENTION, text);
    }

    static Trouble impossible(String text) {
        return new Trouble(Grade.ATTENTION, text, true);
    }

    /** Their words in the instance's findings. */
    static List<String> words(List<Trouble> all, boolean ofFiles) {
        var details = new ArrayList<String>();
        if (all.stream().anyMatch(Trouble::impossible)) {
            details.add(ServiceFacts.Finding.IMPOSSIBLE);
        }
        if (ofFiles) {
            details.add(ServiceFacts.Finding.FILES);
        }
        return Stream.of(Grade.values()).filter(grade -> reaches(all, grade)).map(grade -> grade.word()
                + (grade == Grade.ATTENTION && !details.isEmpty() ? "=" + String.join(",", details) : "")).toList();
    }

    static boolean reaches(List<Trouble> all, Grade grade) {
        return all.stream().anyMatch(one -> one.grade().compareTo(grade) >= 0);
    }
}

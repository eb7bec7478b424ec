package org.quorate.postgres.core;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.postgres.core.fact.Attribute;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Server;
import org.quorate.postgres.core.fact.Upkeep;

/** An instance's findings for {@code quorate check}: pending restarts, settings that differ, and other trouble. */
final class Findings {
    /** How long a server may accept connections while the supervisor has none. */
    private static final Duration LOCKED_OUT = Duration.ofSeconds(10);
    /** An attribute has at most 1024 characters. */
    private static final int MOST_SETTINGS = 128;
    private static final int MOST_NAMES = 8;
    /** Marks the digest of the access rules. */
    private static final String RULES = "rules:";
    /** Settings that name something of one node, or that only make sense on one. */
    private static final Pattern LOCAL = Pattern.compile(
            "listen_addresses|cluster_name|.*_director(y|ies)|.*_file|recovery_.*|restore_command|primary_.*"
                    + "|synchronous_standby_names");

    private final Stall withoutSession = new Stall();

    /** Trouble that keeps the supervisor from doing its work. */
    Optional<String> trouble(Round round) {
        var server = round.server();
        if (server.session().isPresent() || !server.is(Server.Phase.PRIMARY, Server.Phase.STANDBY)) {
            withoutSession.reset();
        } else if (withoutSession.exceeds(LOCKED_OUT, 0, round.now)) {
            return Optional.of("the supervisor cannot log in; see " + round.options.log());
        }
        return mistake(round);
    }

    /** Such a server could not be told to let commits through. */
    static Optional<String> mistake(Round round) {
        return round.upkeep().map(Upkeep::mistake).filter(place -> !place.isEmpty())
                .map(place -> "the server ignores changes of its settings; correct " + place);
    }

    static boolean has(ClusterView view, String node, Trouble.Grade grade) {
        return List.of(view.value(node, Attribute.FINDINGS).split("[ =]")).contains(grade.word());
    }

    /** Publishes the findings, with the troubles as the note. The settings are compared with those of these nodes. */
    void publish(Round round, List<Trouble> troubles, List<String> others) {
        var words = new ArrayList<>(Trouble.words(troubles, !round.facts.trials().fileFault().isEmpty()));
        if (!troubles.isEmpty()) {
            round.note(troubles.stream().map(Trouble::text).collect(Collectors.joining("; ")));
        }
        round.put(Attribute.TRIALS, round.facts.trials().logins().text());
        round.put(Attribute.PORT, round.facts.trials().ports().text());
        OwnHoldings.of(round).ifPresent(holdings -> round.put(Attribute.HOLDINGS, holdings.text()));
        round.upkeep().ifPresent(upkeep -> {
            add(words, "restart", upkeep.pendingRestart().stream());
            if (!round.facts.trials().fileFault().isEmpty()) {
                // Such files say nothing of the settings in force.
                round.put(Attribute.SETTINGS, "");
                return;
            }
            var shared = upkeep.files().keySet().stream().filter(LOCAL.asMatchPredicate().negate())
                    .limit(MOST_SETTINGS).toList();
            Function<String, String> digest = name -> digest(name + "=" + upkeep.files().get(name));
            String rules = RULES + digest(String.join("\n", round.facts.trials().clientRules()));
            round.put(Attribute.SETTINGS, Stream.concat(Stream.of("1", rules), shared.stream().map(digest))
                    .collect(Collectors.joining(" ")));
            var theirs = others.stream().map(node -> round.view().value(node, Attribute.SETTINGS))
                    .filter(text -> !text.isEmpty()).map(text -> List.of(text.split(" "))).toList();
            var access = Stream.of("pg_hba.conf").filter(_ -> theirs.stream().flatMap(List::stream)
                    .anyMatch(word -> word.startsWith(RULES) && !word.equals(rules)));
            add(words, "differs", Stream.concat(access, shared.stream()
                    .filter(name -> theirs.stream().anyMatch(digests -> !digests.contains(digest.apply(name))))));
        });
        round.put(Attribute.FINDINGS, String.join(" ", words));
    }

    /** For an instance without a server. */
    static Round withdraw(Round round) {
        return withdraw(round, List.of());
    }

    /** Clears what an instance without a server has published, and publishes only these troubles. */
    static Round withdraw(Round round, List<Trouble> troubles) {
        return round.put(Attribute.FINDINGS, String.join(" ", Trouble.words(troubles, false)))
                .put(Attribute.SETTINGS, "").put(Attribute.SLOTS, "").put(Attribute.ROOM, "")
                .put(Attribute.TRIALS, "").put(Attribute.PORT, "");
    }

    private static void add(List<String> words, String kind, Stream<String> settings) {
        String names = settings.limit(MOST_NAMES).collect(Collectors.joining(","));
        if (!names.isEmpty()) {
            words.add(kind + "=" + names);
        }
    }

    /** Short enough to say nothing of a password in a setting. */
    private static String digest(String setting) {
        return Integer.toString(setting.hashCode() * 0x9E3779B1 >>> 7, Character.MAX_RADIX);
    }
}

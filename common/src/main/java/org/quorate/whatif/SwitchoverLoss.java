package org.quorate.whatif;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.config.AcceptedWarning;
import org.quorate.health.ProblemKind;

/**
 * The things that a database loses when another node becomes its primary.
 *
 * @param slots    the replication slots that only the primary has
 * @param tables   the unlogged tables
 * @param target   the next primary; empty if that is not known yet
 * @param uncopied the slots that the replicas should have, and that the target lacks
 */
public record SwitchoverLoss(ServiceName service, List<String> slots, List<String> tables, String target,
        List<String> uncopied) {
    /** A sentence for each kind of loss. */
    public Stream<String> lines() {
        return Stream.of(ofSlots(slots), ofUncopied(uncopied), ofTables()).flatMap(some -> some);
    }

    /** The sentences for what needs no {@code --force}. */
    public Stream<String> notes(List<AcceptedWarning> accepted) {
        return Stream.concat(Stream.concat(ofSlots(among(slots, accepted, true)),
                ofUncopied(among(uncopied, accepted, true))).map(line -> line + ", as cluster.conf accepts"),
                ofTables());
    }

    /** The sentences for the rest, with the other ways. */
    public Stream<String> risks(List<AcceptedWarning> accepted) {
        String name = ProblemKind.typed(service.text());
        return Stream.concat(ofSlots(among(slots, accepted, false)).map(line -> line + " ('quorate service restart "
                + name + " --in-place' and 'quorate postgres set " + name + " --in-place' restart without a"
                + " switchover, and 'quorate accept " + ProblemKind.SLOT_ONLY_ON_PRIMARY.text() + " " + name
                + " --for TIME --reason TEXT' accepts the loss)"), ofUncopied(among(uncopied, accepted, false)));
    }

    private List<String> among(List<String> names, List<AcceptedWarning> accepted, boolean wanted) {
        return names.stream().filter(slot -> wanted == ProblemKind.SLOT_ONLY_ON_PRIMARY.ofService(service.text(), slot)
                .unless(accepted).accepted()).toList();
    }

    private Stream<String> ofSlots(List<String> names) {
        return line("loses the replication slot", names, "");
    }

    private Stream<String> ofUncopied(List<String> names) {
        return line("loses the replication slot", names, ", of which " + target + " has no copy yet");
    }

    private Stream<String> ofTables() {
        return line("empties the unlogged table", tables, "");
    }

    private Stream<String> line(String verb, List<String> names, String end) {
        return names.isEmpty() ? Stream.empty() : Stream.of("a new primary of " + service + " " + verb
                + (names.size() > 1 ? "s " : " ") + String.join(", ", names) + end);
    }
}

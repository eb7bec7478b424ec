package org.quorate.prediction;

import java.util.List;
import java.util.stream.Stream;
import org.quorate.config.AcceptedWarning;
import org.quorate.health.ProblemKind;
import org.quorate.protocol.rgmanager.ServiceName;

/**
 * The things that a database loses when another node becomes its primary.
 *
 * @param slots    the replication slots that only the primary has
 * @param tables   the unlogged tables with rows
 * @param target   the next primary; empty if that is not known yet
 * @param uncopied the slots that the replicas should have, and that the target lacks
 */
public record SwitchoverLoss(ServiceName service, List<String> slots, List<String> tables, String target,
        List<String> uncopied) {
    private static final ProblemKind SLOT = ProblemKind.SLOT_ONLY_ON_PRIMARY;
    private static final ProblemKind TABLE = ProblemKind.UNLOGGED_TABLES;

    /** A sentence for each kind of loss. */
    public Stream<String> lines() {
        return Stream.of(ofSlots(slots), ofUncopied(uncopied), ofTables(tables)).flatMap(some -> some);
    }

    /** The sentences for what cluster.conf accepts. */
    public Stream<String> notes(List<AcceptedWarning> accepted) {
        return Stream.of(ofSlots(among(SLOT, slots, accepted, true)), ofUncopied(among(SLOT, uncopied, accepted, true)),
                        ofTables(among(TABLE, tables, accepted, true))).flatMap(some -> some)
                .map(line -> line + ", as cluster.conf accepts");
    }

    /** The sentences for the other slots, with the other ways. */
    public Stream<String> slotRisks(List<AcceptedWarning> accepted) {
        return Stream.concat(ofSlots(among(SLOT, slots, accepted, false)).map(line -> line + otherWays(SLOT)),
                ofUncopied(among(SLOT, uncopied, accepted, false)));
    }

    /** The same for the other tables. */
    public Stream<String> tableRisks(List<AcceptedWarning> accepted) {
        return ofTables(among(TABLE, tables, accepted, false)).map(line -> line + otherWays(TABLE));
    }

    private String otherWays(ProblemKind kind) {
        String name = ProblemKind.typed(service.text());
        return " ('quorate service restart " + name + " --in-place' and 'quorate postgres set " + name + " --in-place'"
                + " restart without a switchover, and 'quorate accept " + kind.text() + " " + name
                + " --for TIME --reason TEXT' accepts the loss)";
    }

    private List<String> among(ProblemKind kind, List<String> names, List<AcceptedWarning> accepted, boolean wanted) {
        return names.stream().filter(name -> wanted == kind.ofService(service.text(), name).unless(accepted).accepted())
                .toList();
    }

    private Stream<String> ofSlots(List<String> names) {
        return line("loses the replication slot", names, "");
    }

    private Stream<String> ofUncopied(List<String> names) {
        return line("loses the replication slot", names, ", of which " + target + " has no copy yet");
    }

    private Stream<String> ofTables(List<String> names) {
        return line("empties the unlogged table", names, "");
    }

    private Stream<String> line(String verb, List<String> names, String end) {
        return names.isEmpty() ? Stream.empty() : Stream.of("a new primary of " + service + " " + verb
                + (names.size() > 1 ? "s " : " ") + String.join(", ", names) + end);
    }
}

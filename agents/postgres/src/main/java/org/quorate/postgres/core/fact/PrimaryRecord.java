package org.quorate.postgres.core.fact;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The one value that the cluster stores for a database. Only the holder of the primary's lock writes it. Its text is
 * that of release 0.3.0.
 *
 * @param generation counts promotions; 0 before the first
 * @param system     PostgreSQL's system identifier
 * @param version    PostgreSQL's major version
 * @param timeline   of this generation's primary
 * @param oldest     the first generation whose copies can be rewound
 * @param primary    the node that has every acknowledged commit
 * @param members    replicas whose WAL is a prefix of the primary's. If there are any, one has every such commit
 */
public record PrimaryRecord(int generation, String system, int version, int port, int timeline, int oldest,
        String primary, List<String> members) {
    /** Before the first promotion. */
    public static final PrimaryRecord NONE = new PrimaryRecord(0, "", 0, 0, 0, 0, "", List.of());

    private static final Pattern FORM = Pattern.compile("[0-9]{1,9} [0-9]+( [0-9]{1,9}){4}( \\S+)+");

    public PrimaryRecord {
        members = members.stream().distinct().sorted().toList();
    }

    /** Empty if the text is damaged. */
    public static Optional<PrimaryRecord> parse(String text) {
        if (!FORM.matcher(text).matches()) {
            return Optional.of(NONE).filter(_ -> text.isEmpty());
        }
        var words = List.of(text.split(" "));
        return Optional.of(new PrimaryRecord(Integer.parseInt(words.get(0)), words.get(1),
                Integer.parseInt(words.get(2)), Integer.parseInt(words.get(3)), Integer.parseInt(words.get(4)),
                Integer.parseInt(words.get(5)), words.get(6), words.subList(7, words.size())));
    }

    /** The inverse of {@link #parse}. */
    public String text() {
        return generation + " " + system + " " + version + " " + port + " " + timeline + " " + oldest + " "
                + String.join(" ", nodes());
    }

    /** The primary, then the members. */
    public List<String> nodes() {
        return Stream.concat(Stream.of(primary), members.stream()).toList();
    }

    /** The same with other members. */
    public PrimaryRecord withMembers(List<String> others) {
        return new PrimaryRecord(generation, system, version, port, timeline, oldest, primary, others);
    }

    /** The same with another timeline and port. */
    public PrimaryRecord at(int otherTimeline, int otherPort) {
        return new PrimaryRecord(generation, system, version, otherPort, otherTimeline, oldest, primary, members);
    }
}

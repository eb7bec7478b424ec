package org.quorate.protocol.rgmanager;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The head of an unfinished drill or patch, which is a stored attribute of the cluster. Every user may see it, so it
 * quotes no agent.
 *
 * @param command  the words after {@code quorate}, without the command of a patch
 * @param progress for people
 * @param chunks   the number of attributes that hold its journal
 * @param id       the time at which it began; 0 if release 0.5.0 has stored it
 * @param node     the node of its present step; may be empty
 * @param drained  the node that it has drained and not resumed; may be empty
 * @param driver   the member on which its driver runs; empty if there is none. It is not stored
 */
public record WalkNote(String command, String progress, int chunks, long id, String node, String drained,
        String driver) {
    /** The attribute's name. Those of the journal have a number behind it. */
    public static final String ATTRIBUTE = "quorate-walk";
    /** The attribute of the node on which the driver runs. Its value says what that waits for. */
    public static final String DRIVER = ATTRIBUTE + "-driver";
    /** The attribute with the walk's id, and the nodes that somebody else has drained meanwhile. */
    public static final String ADOPTED = ATTRIBUTE + "-adopted";
    /** The attribute with the id of a walk whose drains are soft in cluster.conf. So a hard one is not its own. */
    public static final String SOFT = ATTRIBUTE + "-soft";
    /** The passing attribute with the id of a walk that has ended while the cluster could store nothing. */
    public static final String ENDED = ATTRIBUTE + "-ended";
    /** The value of {@link #DRIVER} while the driver waits for nothing worth a line. */
    public static final String AT_WORK = "-";

    /** Release 0.5.0 takes the last part, which format 2 has added, for the end of the progress. */
    private static final Pattern FORM = Pattern.compile(
            "1 ([0-9]{1,4}) ([^|]*)\\|([^|]*)(?:\\|2 ([0-9]{1,18}) ([^|]*)\\|([^|]*))?");
    private static final int LONGEST_PART = 220;
    private static final int LONGEST_NAME = 255;

    public WalkNote {
        progress = progress.replaceFirst("\\|.*", "");
        node = node == null ? "" : node;
        drained = drained == null ? "" : drained;
        driver = driver == null ? "" : driver;
    }

    /** Reads formats 1 and 2. */
    public static Optional<WalkNote> parse(String text) {
        return Optional.of(FORM.matcher(text)).filter(Matcher::matches)
                .map(form -> new WalkNote(form.group(2), form.group(3), Integer.parseInt(form.group(1)),
                        form.group(4) == null ? 0 : Long.parseLong(form.group(4)), form.group(5), form.group(6), ""));
    }

    /** This note with the member that drives the walk. */
    public WalkNote drivenBy(String member) {
        return new WalkNote(command, progress, chunks, id, node, drained, member);
    }

    /** Whether the drain of a node is this walk's alone, by the value of {@link #ADOPTED}. */
    public boolean ownsDrainOf(String name, String adopted) {
        return drained.equals(name) && !isAdopted(name, adopted);
    }

    /** Whether somebody else has drained a node during this walk, by the value of {@link #ADOPTED}. */
    public boolean isAdopted(String name, String adopted) {
        var words = List.of(adopted.split(" ", -1));
        return words.lastIndexOf(name) > 0 && has(words.getFirst());
    }

    /** Whether it has this id. */
    public boolean has(String someId) {
        return Long.toString(id).equals(someId);
    }

    /** The attribute's value. */
    public String text() {
        return "1 " + chunks + " " + plain(command, LONGEST_PART) + "|" + plain(progress, LONGEST_PART) + "|2 " + id
                + " " + plain(node, LONGEST_NAME) + "|" + plain(drained, LONGEST_NAME);
    }

    private static String plain(String part, int longest) {
        return part.substring(0, Math.min(part.length(), longest)).replaceAll("[|\\v\\p{Cc}]", " ");
    }
}

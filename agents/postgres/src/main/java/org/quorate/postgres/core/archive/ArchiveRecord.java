package org.quorate.postgres.core.archive;

/**
 * The progress of the archive, which the primary stores in the cluster. This is format 1.
 *
 * @param system   PostgreSQL's system identifier
 * @param timeline that of the last primary which has taken over the archiving
 * @param position the start of the oldest WAL segment that may be missing from the archive, apart from a gap
 * @param history  the newest timeline whose history file is archived
 * @param gap      the position before which a restore may lack WAL, until a backup begins behind it; else 0
 * @param doubt    the position before which a failed primary may have archived more than it has told
 */
public record ArchiveRecord(String system, int timeline, long position, int history, long gap, long doubt) {
    /** Nothing is archived. */
    public static final ArchiveRecord NONE = new ArchiveRecord("", 0, 0, 0, 0, 0);

    /** A text of another form counts as {@link #NONE}. */
    public static ArchiveRecord parse(String text) {
        var words = text.split(" ", -1);
        return !text.matches("1 [0-9]+( [0-9]{1,9} [0-9]{1,18}){2} [0-9]{1,18}") ? NONE : new ArchiveRecord(words[1],
                Integer.parseInt(words[2]), Long.parseLong(words[3]), Integer.parseInt(words[4]),
                Long.parseLong(words[5]), Long.parseLong(words[6]));
    }

    /** The inverse of {@link #parse}. */
    public String text() {
        return equals(NONE) ? "1" : "1 " + system + " " + timeline + " " + position + " " + history + " " + gap + " "
                + doubt;
    }

    /** The same with another gap. */
    public ArchiveRecord withGap(long end) {
        return new ArchiveRecord(system, timeline, position, history, end, doubt);
    }
}

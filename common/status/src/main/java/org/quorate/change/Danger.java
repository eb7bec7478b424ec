package org.quorate.change;

/**
 * A reason why an update must not come into force unless somebody insists.
 *
 * @param text one line for people, whose wording may change
 */
public record Danger(Kind kind, String text) {
    /** The kinds of danger. A later release may have more. */
    public enum Kind {
        /** A member would leave cluster.conf, or get another id. */
        MEMBER,
        /** A failed node could no longer be fenced. */
        VICTIM,
        /** Absent nodes could take over by their old cluster.conf. */
        OUTDATED_NODE,
        /** The cluster would forget the services of a paused node. */
        PAUSED_NODE,
        /** A cluster file system that may still be mounted would lose its protection. */
        SHARED_MOUNT,
        /** A member would lose its only working link. */
        LAST_LINK,
        /** The members would have no majority of the new votes. */
        QUORUM;

        /** A danger of this kind. */
        public Danger of(String text) {
            return new Danger(this, text);
        }
    }
}

package org.quorate.protocol.ccs;

/**
 * A file, folder or symbolic link that belongs to a service, as one node has it. Only root gets these.
 *
 * @param content the digest of a file, or the target of a link; else empty
 * @param mode    the nine permission bits
 */
public record ServiceFile(String path, Kind kind, String content, int mode, String owner, String group) {
    /** What is at the path. */
    public enum Kind { FILE, FOLDER, LINK, ABSENT }

    /** The order to remove what is at a path. */
    public static ServiceFile absent(String path) {
        return new ServiceFile(path, Kind.ABSENT, "", 0, "", "");
    }

    /**
     * The summary of all that is at or below a path of a service.
     *
     * @param state equal on nodes that have the same there
     */
    public record Summary(String service, String path, String state) {
        /** The state of a path that cluster.conf names, and that does not exist. */
        public static final String MISSING = "missing";
        /** The state of a path that cannot be compared. */
        public static final String TOO_LARGE = "too large or unreadable";

        /** Whether the state is a digest. */
        public boolean isCompared() {
            return !state.equals(MISSING) && !state.equals(TOO_LARGE);
        }
    }
}

package org.quorate.postgres.core.archive;

/**
 * A server's archiver.
 *
 * @param lastArchived the file of its last success; may be empty
 * @param failsAt      the file of its last failure, unless it has succeeded since; else empty
 */
public record Archiver(Mode mode, String lastArchived, String failsAt) {
    /** The server has none. */
    public static final Archiver OFF = new Archiver(Mode.OFF, "", "");

    /** The setting {@code archive_mode}. */
    public enum Mode { OFF, ON, ALWAYS }
}

/**
 * The facts about the WAL archive: the stored progress, the files in pg_wal, and the server's archiver.
 *
 * <p><b>Must not know:</b> what is done about a fact, or how it is observed.
 */
package org.quorate.postgres.core.archive;

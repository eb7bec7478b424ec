/**
 * The evidence about commits that comes from the copies' own disks: how far their WAL can be read, which commits lie
 * behind a fork, and which of those waited for a replica. None of it comes from the cluster's stored values.
 *
 * <p><b>Must not know:</b> what is done about a fact, or how it is observed.
 */
package org.quorate.postgres.core.proof;

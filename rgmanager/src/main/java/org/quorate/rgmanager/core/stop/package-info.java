/**
 * Decides when the stop of a resource has ended, after its agent has reported success.
 *
 * <p><b>Knows:</b> the processes that are left, how they react to signals, and the answers of a status check.
 * <b>Must not know:</b> how the processes are found or signalled, resource trees, or the cluster.
 *
 * <p>Source: signal(7), rgmanager(8).
 */
package org.quorate.rgmanager.core.stop;

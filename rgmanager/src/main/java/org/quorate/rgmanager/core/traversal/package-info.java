/**
 * Start, stop and status of a resource tree, one agent call at a time.
 *
 * <p><b>Knows:</b> {@code core.tree}, {@code core.rule}. <b>Must not know:</b> other nodes, locks, how agents are run;
 * threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.traversal;

/**
 * The grant, convert and wait queues of one lock resource on its master.
 *
 * <p><b>Knows:</b> lock modes and flags, {@code core.message}. <b>Must not know:</b> the directory, clients; threads,
 * clocks, files, sockets.
 */
package org.quorate.dlm.core.queue;

/**
 * The lock daemon's events and effects, and the members and victims of the current epoch.
 *
 * <p><b>Knows:</b> {@code org.quorate.api}, {@code core.message}. <b>Must not know:</b> lock queues, recovery; threads,
 * clocks, files, sockets.
 */
package org.quorate.dlm.core.state;

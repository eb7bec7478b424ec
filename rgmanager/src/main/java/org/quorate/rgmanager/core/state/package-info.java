/**
 * The bottom layer of the manager: its events and effects, and the state that all workers share.
 *
 * <p><b>Knows:</b> {@code core.agreement}, {@code core.policy}. <b>Must not know:</b> {@code core}, {@code
 * core.worker}; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.state;

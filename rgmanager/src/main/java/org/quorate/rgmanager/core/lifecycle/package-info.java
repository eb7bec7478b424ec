/**
 * The phases of one manager: its start, the agreement with the others in each epoch, the change to a new cluster.conf,
 * the emergency stop after a loss of quorum, and its end.
 *
 * <p><b>Knows:</b> the other packages below {@code core}. <b>Must not know:</b> {@code core} itself; threads, clocks,
 * files, sockets.
 */
package org.quorate.rgmanager.core.lifecycle;

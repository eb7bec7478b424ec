/**
 * The actions that the cluster takes without being asked: it starts and moves services that are not where they should
 * be, runs the event scripts, empties nodes in maintenance, and has a node fenced that cannot stop a service.
 *
 * <p><b>Knows:</b> {@code core.placement} (where a service should be), {@code core.central}, {@code core.worker}.
 * <b>Must not know:</b> {@code core.order}, {@code core.lifecycle}; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.recovery;

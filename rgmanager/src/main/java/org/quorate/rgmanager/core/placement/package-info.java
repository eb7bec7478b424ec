/**
 * The one answer to what should happen to a service now: {@link org.quorate.rgmanager.core.placement.Targets} computes
 * it from the configuration, the orders, the records and the members. The reconciler and the event master carry it out,
 * and {@code clustat --why} prints it.
 *
 * <p><b>Knows:</b> {@code core.policy}, the wording of {@code core.request}. <b>Must not know:</b> who acts, workers,
 * messages; threads, clocks, files, sockets.
 */
package org.quorate.rgmanager.core.placement;

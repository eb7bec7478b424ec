/**
 * Starts the processes of an open drill or patch on this node, and ends its driver with rgmanager.
 *
 * <p><b>Knows:</b> the attributes, as agents see them. <b>Must not know:</b> the steps. No decision of rgmanager
 * depends on a walk.
 */
package org.quorate.rgmanager.drill;

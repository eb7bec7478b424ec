/**
 * Evidence that a victim still runs, which disproves a fence device's success and an administrator's confirmation.
 *
 * <p><b>Knows:</b> the victims, their addresses and cmand's port.
 * <b>Must not know:</b> how or when a node is fenced. Silence proves nothing here, and releases nothing.
 */
package org.quorate.fenced.alive;

/**
 * Finds out what the members lack for a service, before it is stopped for a move.
 *
 * <p><b>Knows:</b> node attributes, and when a test is due. <b>Must not know:</b> how a node is tested, or where a
 * service goes.
 */
package org.quorate.rgmanager.core.readiness;

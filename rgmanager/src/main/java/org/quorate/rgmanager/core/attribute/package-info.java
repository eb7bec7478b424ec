/**
 * Node attributes: small values that agents and rgmanager set for a node, and that all members know.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol.rgmanager}. <b>Must not know:</b> the rest of the core; how the values
 * are sent or stored.
 */
package org.quorate.rgmanager.core.attribute;

/**
 * Connections between nodes: the cluster key and the TLS derived from it.
 *
 * <p><b>Knows:</b> {@code wire}, {@code wire.server}. <b>Must not know:</b> what messages mean.
 */
package org.quorate.wire.peer;

/**
 * Connections between nodes: the cluster keys, their files, and the TLS derived from them.
 *
 * <p><b>Knows:</b> {@code wire}, {@code wire.server}, {@code system}. <b>Must not know:</b> what messages mean.
 */
package org.quorate.wire.peer;

/**
 * The server side of a connection: listening sockets and sessions.
 *
 * <p><b>Knows:</b> {@code wire}. <b>Must not know:</b> what messages mean.
 */
package org.quorate.wire.server;

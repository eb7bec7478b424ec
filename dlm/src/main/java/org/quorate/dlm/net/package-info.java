/**
 * The event loop of dlmd and the framed connections on it.
 *
 * <p><b>Knows:</b> Netty, {@code org.quorate.wire}. <b>Must not know:</b> what the frames mean.
 */
package org.quorate.dlm.net;

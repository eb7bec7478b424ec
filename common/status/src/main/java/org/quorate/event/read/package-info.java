/**
 * Reads a cluster's history, for commands and the console.
 *
 * <p><b>Knows:</b> the other packages of {@code event}, and ccsd's socket. <b>Must not know:</b> {@code health}, or any
 * daemon.
 */
package org.quorate.event.read;

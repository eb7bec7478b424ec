/**
 * This node's last minutes: samples of its state in a file that outlasts a reset, and the events that they yield. It
 * is in ccsd because that sees cmand from outside, and because no failover waits for ccsd. Nothing reads it back but
 * the next boot.
 *
 * <p><b>Knows:</b> {@code event}, {@code system}. <b>Must not know:</b> the rest of ccsd, or sockets.
 */
package org.quorate.ccsd.nodeagent.minutes;

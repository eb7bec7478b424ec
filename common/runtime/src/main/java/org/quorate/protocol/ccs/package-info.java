/**
 * The messages between {@code ccsd} and other daemons, commands and nodes: the configuration, its
 * version, and how a newer one comes into force on all members or on none.
 *
 * <p>Source: ccsd(8), ccs_tool(8).
 */
package org.quorate.protocol.ccs;

/**
 * {@code ccs_tool import}: converts a Pacemaker configuration to a cluster.conf. See docs/pacemaker.md.
 *
 * <p><b>Knows:</b> {@code config}, the installed OCF agents. <b>Must not know:</b> the daemons; it changes nothing.
 */
package org.quorate.tools.pacemaker;

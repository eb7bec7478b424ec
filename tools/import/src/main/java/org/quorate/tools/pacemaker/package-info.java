/**
 * {@code ccs_tool import}: converts a Pacemaker configuration to a cluster.conf. See docs/pacemaker.md.
 *
 * <p><b>Knows:</b> {@code config}, the installed OCF agents, {@code whatif}. <b>Must not know:</b> the daemons; it
 * changes nothing.
 */
package org.quorate.tools.pacemaker;


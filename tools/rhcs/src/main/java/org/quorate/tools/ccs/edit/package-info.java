/**
 * The commands of {@code ccs_tool} that create, list and edit a cluster.conf file.
 *
 * <p><b>Knows:</b> {@code config}, {@code ccs.query}, the wait of {@code service}. <b>Must not know:</b> how an update
 * reaches the cluster.
 */
package org.quorate.tools.ccs.edit;

/**
 * Identification of this machine among the nodes of cluster.conf.
 *
 * <p><b>Knows:</b> {@code config}, the host's names and addresses. <b>Must not know:</b> daemons, the running cluster.
 */
package org.quorate.config.host;

/**
 * Pacemaker's configuration as Pacemaker reads it: references, templates, defaults, resource sets and old spellings are
 * resolved. Source: Pacemaker Explained, and corosync.conf(5).
 *
 * <p><b>Knows:</b> {@code config.xml}, notes. <b>Must not know:</b> what anything becomes in cluster.conf.
 */
package org.quorate.tools.pacemaker.cib;

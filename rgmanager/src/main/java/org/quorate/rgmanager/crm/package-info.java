/**
 * The commands of Pacemaker that resource agents call, such as {@code crm_attribute}, answered by rgmanager.
 *
 * <p><b>Knows:</b> their options, output and exit codes, and the FIFOs of the shell client.
 * <b>Must not know:</b> rgmanager's core, or what an attribute means. It sees the cluster through
 * {@link org.quorate.rgmanager.crm.ClusterAccess}.
 *
 * <p>Source: the manual pages of Pacemaker 2.1.5, and the calls in resource-agents 4.12, PAF 2.3 and drbd-utils 9.22.
 */
package org.quorate.rgmanager.crm;

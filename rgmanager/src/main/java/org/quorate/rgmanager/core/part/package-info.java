/**
 * The real objects behind the resources of cluster.conf: an address, a device, a VM, the file of a script.
 *
 * <p>Names in cluster.conf change, and resources move from service to service. What must not be on two nodes at once is
 * the thing itself, so it is the thing that is locked.
 *
 * <p><b>Knows:</b> {@code org.quorate.rgmanager.core.tree}. <b>Must not know:</b> who holds what; how locks are taken.
 */
package org.quorate.rgmanager.core.part;

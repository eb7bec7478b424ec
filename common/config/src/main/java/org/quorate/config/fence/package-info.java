/**
 * The fencing settings of cluster.conf: the fence daemon, the devices and each node's methods.
 *
 * <p><b>Must not know:</b> the other sections, or how agents are run.
 */
package org.quorate.config.fence;

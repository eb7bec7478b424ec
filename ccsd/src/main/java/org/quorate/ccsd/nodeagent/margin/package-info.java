/**
 * This node's record of margins, in memory and on the disk.
 *
 * <p><b>Must not know:</b> the other nodes, or the distribution of cluster.conf. Nothing waits for its file.
 */
package org.quorate.ccsd.nodeagent.margin;

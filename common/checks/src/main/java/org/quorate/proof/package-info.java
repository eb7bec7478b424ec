/**
 * The memory of what has really worked: a service on a node, and a fence method against a node.
 *
 * <p><b>Must not know:</b> who has tried it, or why. No decision of a daemon depends on a proof.
 */
package org.quorate.proof;

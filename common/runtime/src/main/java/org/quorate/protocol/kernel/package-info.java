/** What dlmd tells other programs of the kernel's lockspaces. */
package org.quorate.protocol.kernel;

/** {@code quorate fence}: the fence devices, and the confirmation that a node is off. */
package org.quorate.tools.admin.fence;

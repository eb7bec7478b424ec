/** {@code quorate node}, and the commands that start, stop and pause nodes. */
package org.quorate.tools.admin.node;

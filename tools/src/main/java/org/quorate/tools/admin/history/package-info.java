/** {@code quorate history}: the daemons' logs of all nodes as one timeline. It judges nothing. */
package org.quorate.tools.admin.history;

/** {@code quorate history}: the record of events as incidents, and the daemons' logs of all nodes as one timeline. */
package org.quorate.tools.admin.history;

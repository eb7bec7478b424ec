/**
 * The second link of cmand: its sockets, and the state of both links to each member.
 *
 * <p>Every datagram is sent on both links, so nothing fails over. The state serves display and notification.
 *
 * <p><b>Must not know:</b> JGroups, what datagrams mean, the core.
 */
package org.quorate.cman.link;

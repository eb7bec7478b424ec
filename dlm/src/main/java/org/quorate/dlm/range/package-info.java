/**
 * The POSIX locks of one kernel lockspace, which programs take on GFS2 with {@code fcntl}. {@link
 * org.quorate.dlm.range.RangeLocks} is the entry, and docs/dev/posix-locks.md gives the rules.
 *
 * <p><b>Knows:</b> node ids, and the requests of /dev/dlm_plock. <b>Must not know:</b> epochs, fencing, Quorate's own
 * locks; threads, clocks, files, sockets.
 */
package org.quorate.dlm.range;

/**
 * The margins: how close silences and calls have come to their time limits, day by day.
 *
 * <p><b>Must not know:</b> files, sockets, or how a limit follows from cluster.conf. No decision of a daemon depends on
 * a margin.
 */
package org.quorate.margin;

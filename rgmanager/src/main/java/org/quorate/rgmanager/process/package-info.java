/**
 * Knows the processes of each resource on this node: those in its control group, and those that have left the group or
 * were never in it.
 *
 * <p><b>Knows:</b> agent calls, the kernel's tables of processes and control groups, pid files, and systemd's units.
 * <b>Must not know:</b> when a process is signalled, which {@code core.stop} decides, or what a service is.
 *
 * <p>Source: cgroups(7), proc(5), PR_SET_TIMERSLACK(2const), systemd.resource-control(5).
 */
package org.quorate.rgmanager.process;

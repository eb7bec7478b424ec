/**
 * The shell of the kernel's controller: configfs, sysfs, uevents, and the devices of the module {@code dlm}.
 *
 * <p><b>Knows:</b> the kernel's files, and the events and effects of {@code org.quorate.dlm.kernel}. <b>Must not
 * know:</b> when a lockspace may start.
 *
 * <p>Source: fs/dlm/config.c, lockspace.c, user.c and plock.c of Linux.
 */
package org.quorate.dlm.sysfs;

/**
 * The controller of the kernel's lock manager: it decides when each of the kernel's lockspaces stops, and with which
 * members it starts again. GFS2 and lvmlockd use those lockspaces.
 *
 * <p>{@link org.quorate.dlm.kernel.KernelLockspaces} takes events and gives back effects. A start gives away the locks
 * and the journal of every node that is missing from its list, so it happens only in an epoch that may grant and has no
 * victims, and after all members have stopped. docs/dev/kernel-lockspaces.md has the argument.
 *
 * <p><b>Knows:</b> epochs, and {@code org.quorate.dlm.range} for POSIX locks. <b>Must not know:</b> files, threads,
 * clocks or loggers; dlmd's own locks, except through {@link org.quorate.dlm.kernel.LockManager}.
 */
package org.quorate.dlm.kernel;

/**
 * Watches the main processes of resources, so that a status check follows as soon as one exits.
 *
 * <p><b>Knows:</b> agent calls and their exit codes, pid files, and the kernel's process descriptors.
 * <b>Must not know:</b> what an exit means for the service. Only the resource's agent decides that.
 *
 * <p>Source: pidfd_open(2), poll(2), eventfd(2).
 */
package org.quorate.rgmanager.watch;

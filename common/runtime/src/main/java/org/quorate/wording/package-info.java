/**
 * The names of states and commands in messages, which differ between {@code quorate} and RHCS's commands. It knows the
 * wire format, and no daemon.
 */
package org.quorate.wording;

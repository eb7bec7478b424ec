/**
 * Failures as an administrator sees them: the installed programs, run for real on two hosts
 * of their own, must say in one line what is the matter, end with the status that their manual page names, and never
 * hang.
 */
package org.quorate.systemtest.trouble;

/**
 * The option parser of daemons and RHCS commands. It follows getopt(3), messages included, and loads few classes, since
 * scripts start these commands often. Also the formatting that their messages share.
 *
 * <p><b>Knows:</b> the JDK. <b>Must not know:</b> any particular program.
 */
package org.quorate.cli;

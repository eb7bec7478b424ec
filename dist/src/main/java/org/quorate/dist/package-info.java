/**
 * Programs that the build runs to make the installation tree. They are not installed.
 *
 * <p><b>Must not know:</b> the daemons' code.
 */
package org.quorate.dist;

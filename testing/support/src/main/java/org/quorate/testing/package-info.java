/**
 * Aids that the tests of several modules share. No product code uses them.
 *
 * <p><b>Must not know:</b> anything but the JDK.
 */
package org.quorate.testing;

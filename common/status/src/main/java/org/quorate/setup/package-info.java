/** The tests of machines that are to become a cluster, for {@code quorate setup} and the console. */
package org.quorate.setup;

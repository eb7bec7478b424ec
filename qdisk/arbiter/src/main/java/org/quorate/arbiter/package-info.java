/**
 * The program quorate-arbiter: it stores the status blocks of many clusters, and decides nothing.
 *
 * <p><b>Must not know:</b> what a block means, cluster.conf, or any library. Its package has only the JDK, and each
 * class that it loads counts towards its memory.
 */
package org.quorate.arbiter;

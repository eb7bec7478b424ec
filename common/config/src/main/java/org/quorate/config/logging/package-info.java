/**
 * The logging settings of cluster.conf.
 *
 * <p><b>Must not know:</b> the logging library.
 */
package org.quorate.config.logging;

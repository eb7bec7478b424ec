/**
 * The results of an import: the elements of cluster.conf, and notes on what could not be converted exactly.
 *
 * <p><b>Knows:</b> {@code config.xml}. <b>Must not know:</b> the CIB, or how it is converted.
 */
package org.quorate.tools.pacemaker.output;

/**
 * cluster.conf as XML: elements with their positions, typed access to attributes, and problems found while reading.
 *
 * <p><b>Must not know:</b> what the sections mean.
 */
package org.quorate.config.xml;

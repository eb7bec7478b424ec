/**
 * Edits of cluster.conf that keep the rest of the text byte for byte.
 *
 * <p><b>Knows:</b> the elements of {@code config} and their positions. <b>Must not know:</b> what the settings mean.
 */
package org.quorate.config.edit;

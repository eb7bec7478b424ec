/**
 * Messages between Quorate's own programs that are no API, and so may change with any release. Every new message
 * belongs here: {@link org.quorate.wire.internal.InternalProtocol} gives it a number. This package is in neither the
 * client library nor its Javadoc.
 *
 * <p><b>Knows:</b> {@code wire}, {@code api.cman}, {@code api.rgmanager}. <b>Must not know:</b> any daemon, or
 * {@code wire.server}.
 */
package org.quorate.wire.internal;

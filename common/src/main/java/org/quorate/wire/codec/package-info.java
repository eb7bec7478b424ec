/**
 * CBOR codecs for records and their components. They use Jackson's streaming API, because loading its data binding
 * would slow down the start of every command.
 *
 * <p><b>Must not know:</b> frames, connections or particular messages.
 */
package org.quorate.wire.codec;

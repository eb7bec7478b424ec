/**
 * CBOR codecs for records and their components. They write with Jackson's streaming API, because its data binding
 * would slow down the start of every command.
 *
 * <p><b>Must not know:</b> frames, connections or particular messages.
 */
package org.quorate.wire.codec;

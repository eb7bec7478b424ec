/**
 * The protocol between qdiskd and an arbiter, and its key; docs/dev/arbiter.md describes both.
 *
 * <p><b>Must not know:</b> what a block means, or any library: the arbiter runs on the JDK alone.
 */
package org.quorate.wire.arbiter;

/**
 * Messages between the programs of one node that are no API. They travel inside the API's messages.
 *
 * <p><b>Knows:</b> {@code wire}, {@code api.cman}. <b>Must not know:</b> any daemon.
 */
package org.quorate.wire.internal;

/**
 * Messages between dlmds over TCP: a link to each other node that loses and doubles nothing within an epoch, however
 * often its connection breaks or changes to the other network, and the acceptors at which those of other nodes come in.
 *
 * <p><b>Must not know:</b> what the messages mean.
 */
package org.quorate.dlm.peer;

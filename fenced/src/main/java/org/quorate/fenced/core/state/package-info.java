/**
 * The fence domain's events, effects and messages, its policy, and this node's view of it.
 *
 * <p><b>Knows:</b> {@code org.quorate.protocol}. <b>Must not know:</b> the decisions in {@code core}; threads, clocks,
 * files, sockets.
 */
package org.quorate.fenced.core.state;

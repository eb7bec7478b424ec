/**
 * The cause of a node's loss, judged from a history. All of it is pure. {@link org.quorate.event.loss.NodeLoss} is the
 * result, and {@code CauseRule} has the rule.
 *
 * <p><b>Knows:</b> {@code event}, {@code event.incident}. <b>Must not know:</b> files, sockets or clocks.
 */
package org.quorate.event.loss;

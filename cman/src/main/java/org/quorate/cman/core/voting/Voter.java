package org.quorate.cman.core.voting;

import org.quorate.protocol.cman.NodeName;

/**
 * A member of an exchange, as the rules see it.
 *
 * @param name        its name
 * @param incarnation of its present start
 * @param remembers   whether it has any record
 */
public record Voter(NodeName name, long incarnation, boolean remembers) {}

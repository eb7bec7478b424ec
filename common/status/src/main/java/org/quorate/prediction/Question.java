package org.quorate.prediction;

import java.util.List;

/**
 * A request for predictions.
 *
 * @param draft     the bytes of a cluster.conf that is applied before the failure; empty for none
 * @param offline   whether all nodes have just started, whatever runs now
 * @param votesOnly whether the services are left out
 */
public record Question(List<Scenario> scenarios, byte[] draft, boolean offline, boolean votesOnly) {
    public Question {
        draft = draft == null ? new byte[0] : draft;
    }
}

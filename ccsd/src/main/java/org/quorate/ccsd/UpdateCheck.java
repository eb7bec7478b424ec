package org.quorate.ccsd;

import java.util.List;
import org.quorate.config.ClusterConfig;

/** A check of an update that needs more of the running cluster than its epoch. */
interface UpdateCheck {
    /** Why the update is unsafe, a line each. */
    List<String> dangers(ClusterConfig now, ClusterConfig next);
}

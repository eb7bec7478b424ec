package org.quorate.margin;

import java.util.List;

/** The limits that a daemon puts on some calls. */
public interface LimitsInForce {
    /** The version of cluster.conf that they are by. */
    int version();

    /** In the order of the question. */
    List<Limit> all();
}

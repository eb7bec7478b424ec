package org.quorate.simulation.invariant;

import java.util.Optional;
import org.quorate.simulation.daemon.Site;

/** Something that has to be so in the end. */
@FunctionalInterface
public interface Eventually {
    /** What is not so yet. */
    Optional<String> missing(Site site);
}

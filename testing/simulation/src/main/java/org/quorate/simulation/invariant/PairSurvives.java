package org.quorate.simulation.invariant;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.simulation.world.WorldEvent.PowerCut;

/** Two nodes never switch each other off, however late their devices carry the orders out. */
public final class PairSurvives implements Invariant {
    private final Set<PowerCut> cuts = new HashSet<>();

    @Override
    public Optional<String> judge(WorldEvent happening) {
        if (!(happening instanceof PowerCut cut)) {
            return Optional.empty();
        }
        boolean answered = cuts.contains(new PowerCut(cut.by(), cut.bootOfSender(), cut.node(), cut.boot()));
        cuts.add(cut);
        return answered ? Optional.of("node " + cut.node() + " and node " + cut.by() + " have switched each other off")
                : Optional.empty();
    }
}

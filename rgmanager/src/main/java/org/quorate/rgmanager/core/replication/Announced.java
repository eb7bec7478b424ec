package org.quorate.rgmanager.core.replication;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.rgmanager.core.plan.Plan;

/**
 * What the agents of one service were last told. Whatever differs from the records is told with the next plan: that
 * is how they hear of a fenced node, and of the rest of a plan whose coordinator died. Every manager keeps it.
 */
final class Announced {
    private final Instances instances;
    /** The nodes that the agents know to have an instance. */
    private final SortedSet<Integer> active = new TreeSet<>();
    /** The node that they know to be the primary; 0 for none. */
    private int primary;

    /** A manager that has heard no plan assumes that the agents know what runs. */
    Announced(Instances instances) {
        this.instances = instances;
        active.addAll(instances.nodes(node -> instances.recordOn(node).is(STARTED)));
        primary = instances.head().is(STARTED) ? instances.head().owner() : 0;
    }

    /** The agents are being told that a step is over. */
    void ended(Plan plan, Plan.Step step) {
        switch (step) {
            case DEMOTE -> primary = 0;
            case STOP -> plan.stop().forEach(active::remove);
            // A node that only refused for the moment has nothing whose end would have to be told.
            case START -> plan.start().stream()
                    .filter(node -> instances.mayRun(node) || instances.fault(node).isPresent()).forEach(active::add);
            case PROMOTE -> primary = plan.promote().getFirst();
        }
    }

    SortedSet<Integer> active() {
        return Collections.unmodifiableSortedSet(active);
    }

    int primary() {
        return primary;
    }
}

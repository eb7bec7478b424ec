package org.quorate.rgmanager.core.plan;

/** What the coordinator of a plan asks of one node. */
public record PlanCall(Plan plan, Plan.Step step, Phase phase) {
    /** The part of a step that is asked for. */
    public enum Phase {
        /** Notify the instance that the step is about to begin. */
        PRE,
        /** Carry out the step. */
        RUN,
        /** Answer once the instance is checked after the step, so that its score and any failure are known. */
        CHECKED,
        /** Answer once the promotions are over; the content of the primary may still be starting. */
        PROMOTED,
        /** Notify the instance that the step is over. */
        POST
    }
}

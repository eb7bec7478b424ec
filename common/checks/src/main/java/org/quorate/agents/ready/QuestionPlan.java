package org.quorate.agents.ready;

import java.util.List;

/**
 * All questions that a node has for its agents about one cluster.conf.
 *
 * @param mounts the value of {@code QUORATE_MOUNTS}
 */
record QuestionPlan(List<Use> uses, String mounts) {
    /**
     * The question about one resource of a service.
     *
     * @param mayRunHere if not, only what starts at boot matters
     */
    record Use(String service, String type, Question question, boolean mayRunHere) {}
}

package org.quorate.health;

/** The reason why this machine is no member of a cluster, as far as the machine itself can tell. */
public enum Absence {
    /** It has no cluster.conf. */
    NO_CLUSTER(Remedy.SET_UP),
    /** The daemons cannot start without the cluster key. */
    NO_KEY(Remedy.COPY_KEY),
    /** The daemons cannot start with this cluster.conf. */
    BAD_FILE(Remedy.CORRECT_FILE),
    /** cmand has ended instead of joining, and has left the reason. */
    REFUSED(Remedy.REMOVE_OBSTACLE),
    /** The daemons are starting, and may be waiting for something. */
    JOINING(Remedy.AWAIT_JOIN),
    /** cmand accepts connections and does not answer. */
    CMAND_HANGS(Remedy.EXAMINE_CMAND),
    /** cmand does not run, and nothing is known that would keep it from starting. */
    STOPPED(Remedy.START_NODE);

    private final Remedy remedy;

    Absence(Remedy remedy) {
        this.remedy = remedy;
    }

    /** The problem of a machine that is no member, with the title and remedy for this reason. */
    HealthProblem explain(HealthProblem problem) {
        return problem.is(ProblemKind.NO_MEMBER) ? problem.advised(remedy)
                // A cluster of one node, for which the usual advice is right unless something is in the way.
                : this == STOPPED || this == JOINING ? problem : problem.advised(remedy, "the other nodes");
    }
}

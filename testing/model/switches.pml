/* The switches of voting.pml: -DNODES=3 -DSTEPS=4 -DFEATURES=WITNESS+LOCKS [-DSHORT_CUT=MERGE_ANY_STATE] */

/* What can happen, besides restarts and exchanges. */
#define WITNESS       1     /* a quorum disk with NODES - 1 votes */
#define COMMANDS      2     /* a new record gives each participant its vote or none */
#define DOUBLE_VOTES  4     /* with COMMANDS: and any nodes two */
#define LOST_FILES    8     /* a node or the witness loses its history */
#define CONF_STARTS  16     /* a majority of cluster.conf may take over, whatever the records say */
#define OVERRIDES    32     /* any partition may take over */
#define CLEAN_START  64     /* clean_start="1", or a node that has only its watchdog */
#define LOCKS       128     /* one lock, and fencing that leaves the victim running */
#define WATCHDOG    256     /* a victim counts as fenced after a wait */
#define WAIT_FOR_ALL 512    /* wait_for_all="1" */
#define FIRST_STARTS 1024   /* all nodes may take over, and so may a majority of cluster.conf without any record */

/* A cluster without fence devices, as cmand sets it up. */
#define WATCHDOG_ONLY (WATCHDOG + CLEAN_START + FIRST_STARTS)

#ifndef FEATURES
#define FEATURES 0
#endif
#define WITH(feature) (((FEATURES) & (feature)) != 0)

/* Wrong rules. Each must lead to a counterexample; docs/dev/voting-model.md describes them. */
mtype = {
    WITNESS_STORES_NOTHING, OVERRIDE_FENCES_KNOWN_FAILURES, RESTART_COUNTS_BY_CLUSTER_CONF, OFF_ONE_BY_ONE,
    INSTALL_WITHOUT_STORED, ONLY_FORMED_COUNTS, ONLY_LAST_COUNTS, RELEASE_WHEN_AGENT_RETURNS, BLANK_NODE_VOTES,
    MERGE_ANY_STATE, NEWS_NAMES_PENDING_ENTRIES,
    WATCHDOG_SERVES_TAKEOVER, CONFIRM_UNTIL_INSTALLED, FIRST_START_WITH_PENDING_RECORD,
    CONFIRM_BY_KEPT_RECORDS, LEASE_BY_INSTALLED_VOTES
}

#ifndef SHORT_CUT
#define SHORT_CUT 0
#endif
#define WRONG(rule) (SHORT_CUT == rule)

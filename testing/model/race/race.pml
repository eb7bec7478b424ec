/*
 * The race of a pair with storage fencing and watchdogs, for Spin. docs/dev/node-safety.md explains the rules, and
 * docs/dev/voting-model.md says how to run this.
 *
 * Both nodes hold locks at first, and each takes the other for failed. Any step may be late by any time.
 * WRONG(...) is false unless a short cut is switched on.
 */
mtype = { SUCCESS_RELEASES, LEASE_IGNORES_KEY, LEASE_FROM_ANSWER, WINNER_CONFIRMS, WINNER_NEEDS_NO_KEY, ASKS_AFTER_GAP }
#ifndef SHORT_CUT
#define SHORT_CUT 0
#endif
#define WRONG(rule) (SHORT_CUT == rule)
#define WHEN(condition, action)  if :: (condition) -> action :: else fi

/* In ticks. A node drops its locks when its lease ends; the real wait adds the time that the watchdog needs. */
#define LEASE 3

mtype = { IDLE, ASKED, KEPT, LOST, CHECKED, VERIFIED, WON }

typedef Node {
    bool key = true;
    bool holds = true;      /* its old locks; a node without them stays in the race */
    bool released;          /* it has given the locks of its peer away */
    byte lease = LEASE;     /* the ticks that are left */
    mtype query = IDLE;     /* IDLE, ASKED, then KEPT or LOST while the answer is on its way */
    byte worth;             /* the ticks of lease that this answer would give */
    bool askedAfterWin, keptAfterWin;
    mtype agent = IDLE;     /* IDLE, CHECKED, VERIFIED, WON */
    byte wait               /* the ticks that a winner still waits */
}

Node node[2];

#define me   node[n]
#define peer node[1 - n]

inline age(one) {
    WHEN(one.lease > 0, one.lease--);
    WHEN(one.worth > 0 && !WRONG(LEASE_FROM_ANSWER), one.worth--);
    WHEN(one.wait > 0, one.wait--);
    one.holds = one.holds && one.lease > 0
}

active proctype clock() {
    do :: d_step { age(node[0]); age(node[1]) } od
}

active [2] proctype member() {
    byte n = _pid - 1;
    do
    /* The link may pass a confirmation at any time. */
    :: d_step { peer.agent != WON || WRONG(WINNER_CONFIRMS) -> me.lease = LEASE }

    :: d_step { me.query == IDLE && (me.lease > 0 || WRONG(ASKS_AFTER_GAP)) ->
        me.query = ASKED; me.worth = LEASE; me.askedAfterWin = me.agent == WON }
    :: d_step { me.query == ASKED -> me.query = (me.key || WRONG(LEASE_IGNORES_KEY) -> KEPT : LOST) }
    :: d_step { me.query == KEPT ->
        WHEN(me.worth > me.lease, me.lease = me.worth);
        me.keptAfterWin = me.keptAfterWin || me.askedAfterWin; me.query = IDLE; me.worth = 0 }
    /* A query may also fail. That the loser ends its cmand is no part of the argument. */
    :: d_step { me.query != IDLE -> me.query = IDLE; me.worth = 0 }

    /* With several disks, two agents that began with their keys can both succeed. */
    :: d_step { me.agent == IDLE && me.key -> me.agent = CHECKED }
    :: d_step { me.agent == CHECKED -> peer.key = false; me.agent = VERIFIED }
    :: d_step { me.agent == VERIFIED -> me.agent = WON; me.wait = (WRONG(SUCCESS_RELEASES) -> 0 : LEASE) }

    /* Somebody unfences a loser whose lease has ended. */
    :: d_step { peer.agent == WON && me.lease == 0 && me.query == IDLE -> me.key = true }

    :: d_step { me.agent == WON && me.wait == 0 && (me.keptAfterWin || WRONG(WINNER_NEEDS_NO_KEY)) ->
        me.released = true; assert(!peer.holds && !peer.released) }
    od
}

/*
 * A node that has only storage fencing and a watchdog, and a majority that boots without a link to it, for Spin.
 * docs/dev/node-safety.md explains the rules, and docs/dev/voting-model.md says how to run this.
 *
 * The node is a member with the others at first. It may take over alone once they are off. Any step may be late by
 * any time. WRONG(...) is false unless a short cut is switched on.
 */
mtype = { SUCCESS_RELEASES, LEASE_IGNORES_KEY, LEASE_FROM_ANSWER, OWN_VOTE_SUFFICES }
#ifndef SHORT_CUT
#define SHORT_CUT 0
#endif
#define WRONG(rule) (SHORT_CUT == rule)
#define WHEN(condition, action)  if :: (condition) -> action :: else fi

/* In ticks. The node drops its locks when its lease ends; the real wait adds the time that the watchdog needs. */
#define LEASE 3

mtype = { MEMBER, ALONE, COLD, RUNNING, OFF, BOOTED, CUT, RELEASED, IDLE, ASKED, KEPT, LOST }

mtype node = MEMBER;        /* MEMBER, ALONE after its takeover, COLD after a restart */
mtype others = RUNNING;     /* RUNNING, OFF, BOOTED, CUT once they have removed the key, RELEASED */
bool key = true;
bool holds = true;
bool vouched;               /* somebody has told this start of the node, truly, that the others are off */
byte lease = LEASE;         /* the ticks that are left */
mtype query = IDLE;         /* IDLE, ASKED, then KEPT or LOST while the answer is on its way */
byte worth;                 /* the ticks of lease that this answer would give */
byte wait;                  /* the ticks that the others still wait */

active proctype cluster() {
    do
    :: d_step {
        WHEN(lease > 0, lease--);
        WHEN(worth > 0 && !WRONG(LEASE_FROM_ANSWER), worth--);
        WHEN(wait > 0, wait--);
        holds = holds && lease > 0 }

    :: d_step { node == MEMBER && others == RUNNING -> lease = LEASE }
    :: d_step { node == ALONE && WRONG(OWN_VOTE_SUFFICES) -> lease = LEASE }
    :: d_step { node != COLD && lease > 0 -> holds = true }
    :: d_step { others == OFF -> vouched = true }
    :: d_step { vouched -> node = ALONE }
    /* A start registers the key. The node then has no quorum, and nobody has vouched for anything. */
    :: d_step { node = COLD; key = true; holds = false; vouched = false; lease = 0; query = IDLE; worth = 0 }

    /* Unlike a node of a pair, it also asks after a gap in its lease. */
    :: d_step { node == ALONE && query == IDLE -> query = ASKED; worth = LEASE }
    :: d_step { query == ASKED -> query = (key || WRONG(LEASE_IGNORES_KEY) -> KEPT : LOST) }
    :: d_step { query == KEPT -> WHEN(worth > lease, lease = worth); query = IDLE; worth = 0 }
    :: d_step { query != IDLE -> query = IDLE; worth = 0 }

    :: d_step { others != OFF -> others = OFF; wait = 0 }
    :: d_step { others == OFF -> others = BOOTED }
    :: d_step { others == BOOTED -> key = false; others = CUT; wait = (WRONG(SUCCESS_RELEASES) -> 0 : LEASE) }
    :: d_step { others == CUT && wait == 0 -> others = RELEASED }
    :: assert(others != RELEASED || !holds)
    od
}

/*
 * The race of a pair for each other's power, for Spin. docs/dev/daemon-rules.md explains the rules, and
 * docs/dev/voting-model.md says how to run this.
 *
 * The nodes lose each other at time 0, and node 0 has the first turn. It may also lose its power at any time.
 * WRONG(...) is false unless a short cut is switched on.
 */
mtype = { UNTESTED_OFF_COUNTS, TURN_FROM_REMOVAL, NO_SECOND_QUERY, SLOT_ENDS_AT_ORDER }
#ifndef SHORT_CUT
#define SHORT_CUT 0
#endif
#define WRONG(rule) (SHORT_CUT == rule)

/* In ticks. */
#define TOKEN     5
#define NOTICING  1
#define SWITCHING 3
#define SLOT      (NOTICING + (WRONG(SLOT_ENDS_AT_ORDER) -> 0 : SWITCHING) + 1)
#define END       (2 * TOKEN + NOTICING + 2 * (NOTICING + SWITCHING + 1))

/* A spare plug is one that feeds something else. It says "off" at any time, and reports success. */
mtype = { TESTED, UNTESTED, SPARE }
mtype = { MEMBER, OUT_OF_TURN, WAITING, ORDERED, WON }

typedef Node {
    bool on = true;
    bool fenced;            /* its device has cut its power */
    mtype plug;
    mtype stage = MEMBER;
    bool toldOff;           /* its peer's device has said "off" */
    byte turn;              /* when it may give its order */
    byte cutBy              /* when its device carries out an order at the latest; 0 without one */
}

Node node[2];
byte now;

#define me   node[n]
#define peer node[1 - n]
#define DUE(one) (one.cutBy > 0 && now >= one.cutBy || one.on && (one.stage == OUT_OF_TURN \
    || one.stage == WAITING && now >= one.turn || one.stage == MEMBER && now >= TOKEN + NOTICING))

inline order() {
    me.stage = ORDERED;
    if :: peer.plug != SPARE -> peer.cutBy = now + SWITCHING :: else fi
}

proctype member(byte n) {
end:
    do
    :: d_step { me.on && me.stage == MEMBER && now >= TOKEN -> me.stage = WAITING; me.turn = now + n * SLOT }

    /* Any device may say "off" wrongly once. That removes the peer, which still waits for the token. */
    :: d_step { me.on && !me.toldOff && (me.stage == MEMBER || me.stage == WAITING) ->
        me.toldOff = true;
        if
        :: me.stage == MEMBER -> me.turn = now + n * (SLOT + (WRONG(TURN_FROM_REMOVAL) -> 0 : TOKEN))
        :: else
        fi;
        me.stage = (peer.plug == TESTED || WRONG(UNTESTED_OFF_COUNTS) -> OUT_OF_TURN : WAITING) }

    /* Out of turn, the method asks once more. */
    :: d_step { me.on && me.stage == OUT_OF_TURN ->
        if
        :: !peer.on || peer.plug == SPARE || WRONG(NO_SECOND_QUERY) -> order()
        :: else -> me.stage = WAITING
        fi }
    :: d_step { me.on && me.stage == WAITING && now >= me.turn -> order() }

    /* A device obeys even if the node that gave the order has died. */
    :: d_step { me.cutBy > 0 ->
        me.cutBy = 0; me.fenced = me.fenced || me.on; me.on = false; assert(!(me.fenced && peer.fenced)) }

    :: d_step { me.on && me.stage == ORDERED && peer.cutBy == 0 -> me.stage = WON; assert(!peer.on) }
    od
}

init {
    /* A spare plug for the second node is a documented limit: the first believes its success. */
    if :: node[0].plug = TESTED :: node[0].plug = UNTESTED :: node[0].plug = SPARE fi;
    if :: node[1].plug = TESTED :: node[1].plug = UNTESTED fi;
    atomic { run member(0); run member(1) }
end:
    do
    :: d_step { now < END && !DUE(node[0]) && !DUE(node[1]) -> now++ }
    :: d_step { node[0].on -> node[0].on = false }
    od
}

/*
 * The rule for rgmanager's stored values, for Spin. docs/dev/stored-values.md explains it, and says how to run this.
 *
 * Any set of managers may be in a quorum at any time. That covers stopped rgmanagers, a quorum disk or arbiter, last
 * node standing and overrides. WRONG(...) is false unless a short cut is switched on. An administrator may force
 * FORCES starts, at most two.
 */
mtype = { FORMER_RELEASE, WRITE_BEFORE_RECORD, RECORD_BEFORE_STORED, MAJORITY_OF_VIEW, NEWCOMER_KEEPS,
    NO_RIVALS, FORCE_ALWAYS_WINS }
#ifndef FORCES
#define FORCES 0
#endif
#ifndef SHORT_CUT
#define SHORT_CUT 0
#endif
#define WRONG(rule) (SHORT_CUT == rule)

/* Sets of nodes are bit masks. */
#define ALL            ((1 << NODES) - 1)
#define IN(set, n)     (((set) >> (n)) & 1)
#define COUNT(set)     (IN(set, 0) + IN(set, 1) + IN(set, 2) + IN(set, 3))
#define MAJORITY       (NODES / 2 + 1)
#define EACH(n)        for (n : 0 .. NODES - 1)
#define WHEN(condition, action)  if :: (condition) -> action :: else fi
#define ERA_STEP       16

/*
 * A copy. Its stamp is era and writes. A blank one has no view. The last three are sets: the forced starts that it has,
 * those that came before its last cold start, and the values of its branch.
 */
typedef Copy { byte era, writes, view, value, forces, resumed, branch }
/* The keepers in a voting record. */
typedef Keepers { byte era, nodes, needed }

Copy disk[NODES], table;    /* the managers of an epoch have equal tables */
byte complete, keeping;     /* the managers with that table, and those of them that have been keepers */
bool writable;              /* the present epoch's record names its keepers */
Keepers newest;             /* of the record that formed last */
Keepers abandoned;          /* of the record that a takeover has left behind; its majority may start again */
byte recorded[NODES];       /* the highest era in each node's voting records */
byte informed;              /* the nodes that know of that takeover */
byte confirmed, written;    /* the highest value that was confirmed, and that was written */
byte steps;
byte forced, forcedEra[2];  /* the number of forced starts, and the first era of each */
byte wanted;                /* the set of confirmed values */
byte following;             /* the values that follow the first forced start */
byte abandoned_by[2];       /* the values that each gives up */

/* The variables of one step. */
Keepers seen;
byte met, sources, stored, top, last;
bool enough, takeover, rivals;
hidden int n, m, best, running, leading, missing;
hidden Copy reported[NODES];

inline choose(subset, from) {
    subset = (from);
    do :: subset != 0 -> subset = (subset - 1) & (from) :: break od;
    skip
}

inline assign(to, from) {
    to.era = from.era; to.writes = from.writes; to.view = from.view; to.value = from.value;
    to.forces = from.forces; to.resumed = from.resumed; to.branch = from.branch
}
inline name(to, from) { to.era = from.era; to.nodes = from.nodes; to.needed = from.needed }

inline store() {
    choose(stored, met);
    d_step { EACH(n) { WHEN(IN(stored, n), assign(disk[n], table)) }; skip }
}

inline take_newest_of(set) {
    best = NODES;
    EACH(n) {
        WHEN(IN(set, n) && (best == NODES || reported[n].era > reported[best].era ||
            reported[n].era == reported[best].era && reported[n].writes > reported[best].writes), best = n)
    }
    assign(table, reported[best])
}

/* The forced starts of copy b that copy a lacks. */
#define MISSED(a, b)   (reported[b].forces & ~reported[a].forces)

/* Rivals.among. */
inline compare() {
    leading = stored; rivals = false;
    EACH(n) { EACH(m) {
        missing = MISSED(n, m) >> 1;
        WHEN(IN(stored, m) && !IN(running, n) && n != best && MISSED(n, m) && !MISSED(m, n) &&
            reported[n].era < forcedEra[missing] && (!IN(reported[n].resumed, missing) || WRONG(FORCE_ALWAYS_WINS)),
            leading = leading & ~(1 << n))
    } }
    EACH(n) { EACH(m) {
        WHEN(IN(leading, n) && IN(leading, m) && MISSED(n, m) && !WRONG(NO_RIVALS), rivals = true)
    } }
    skip
}

/* AttributeTable.force. */
inline force() {
    top = ((top + 1) / ERA_STEP + 1) * ERA_STEP - 1;
    forcedEra[forced] = top + 1;
    abandoned_by[forced] = wanted & ~table.branch & ~(IN(table.forces, 0) -> 0 : following);
    table.forces = table.forces | 1 << forced;
    forced++; sources = 0; keeping = met; enough = true
}

/* ReadQuorum.of. */
inline read() {
    stored = 0; top = 0; last = 0;
    EACH(n) {
        WHEN(IN(met, n) && recorded[n] > seen.era, seen.era = recorded[n]; seen.nodes = 0; seen.needed = 0);
        if :: IN(complete, n) -> assign(reported[n], table) :: else -> assign(reported[n], disk[n]) fi;
        WHEN(IN(met, n) && reported[n].view, stored = stored | (1 << n));
        WHEN(IN(met, n) && reported[n].era > top, top = reported[n].era)
    }
    EACH(n) { WHEN(IN(met, n) && reported[n].era == top, last = last | reported[n].view) }
    sources = met & (keeping | complete & (seen.nodes | WRONG(NEWCOMER_KEEPS) * ALL));
    running = sources;
    if
    :: sources != 0 -> enough = true; best = NODES
    :: else ->
        take_newest_of(met);
        if
        :: WRONG(FORMER_RELEASE) ->
            last = (table.view -> table.view : ALL); sources = met;
            enough = 2 * COUNT(last & met) > COUNT(last) || (last & met) && COUNT(met) >= MAJORITY
        :: !WRONG(FORMER_RELEASE) && seen.nodes && top <= seen.era ->
            sources = seen.nodes & stored;
            enough = COUNT(sources) >= seen.needed;
            WHEN(enough, take_newest_of(sources))
        :: !WRONG(FORMER_RELEASE) && !seen.nodes && top == 0 && seen.era == 0 && (!stored || complete) ->
            sources = met; enough = COUNT(met) >= MAJORITY
        :: else ->
            enough = ((last -> last : ALL) & ~(top -> stored : met)) == 0 && (seen.era <= top || met == ALL) ||
                WRONG(MAJORITY_OF_VIEW) && 2 * COUNT(last & stored) > COUNT(last)
        fi
    fi;
    WHEN(top == table.era, table.view = table.view | last);
    table.view = table.view | met | seen.nodes;
    compare();
    enough = enough && !rivals;
    WHEN(table.era < seen.era && enough && !WRONG(FORMER_RELEASE), table.era = seen.era; table.writes = 0);
    WHEN(table.era > top, top = table.era);
    WHEN(seen.era > top, top = seen.era);
    EACH(n) { WHEN(n < 2 && IN(table.forces, n) && forcedEra[n] > top, top = forcedEra[n] - 1) }
    skip
}

/* Succession.keepersAmong, the record, and the epoch that has it. That epoch may not come. */
inline succeed() {
    d_step {
        WHEN(WRONG(RECORD_BEFORE_STORED) || WRONG(FORMER_RELEASE), stored = met);
        enough = stored == met || COUNT(stored) >= MAJORITY && (stored & sources);
        WHEN(enough,
            WHEN(takeover, name(abandoned, newest); informed = 0);
            informed = informed | met;
            seen.era = top + 1; seen.nodes = stored;
            seen.needed = (COUNT(stored) > MAJORITY -> COUNT(stored) - MAJORITY + 1 : 1))
    }
    if
    :: enough -> d_step { name(newest, seen); EACH(n) { WHEN(IN(met, n), recorded[n] = seen.era) }; skip }
    :: enough && WRONG(WRITE_BEFORE_RECORD) -> skip
    :: else
    fi;
    skip;
    if
    :: enough ->
        WHEN(!keeping, table.resumed = (1 << forced) - 1);
        writable = true; keeping = seen.nodes; table.era = seen.era; table.writes = 0; table.view = seen.nodes
    :: skip
    fi
}

/*
 * Any managers meet, of which any have restarted. A majority of the records sees the newest one. A takeover sees no
 * keepers. A manager keeps its table through one only in the race of the last two, whose loser has no majority.
 */
inline epoch() {
    select(met : 1 .. ALL);
    choose(stored, complete & met);
    complete = stored;
    keeping = keeping & complete; writable = false; takeover = false;
    if
    :: name(seen, newest)
    :: takeover = true; seen.era = 0; seen.nodes = 0; seen.needed = 0
    :: abandoned.nodes && !(informed & met) && !complete -> name(seen, abandoned)
    fi;
    takeover = takeover && !complete;
    d_step { read() }
    printf("managers %d meet; they are a read quorum: %d\n", met, enough);
    if
    :: !enough && !rivals && forced < FORCES -> d_step { force() }
    :: skip
    fi;
    if
    :: enough ->
        WHEN(!forced, assert(table.value >= confirmed));
        d_step {
            missing = 0;
            EACH(n) { WHEN(IN(met, n), missing = missing | disk[n].branch & wanted & ~table.branch) }
            EACH(n) { WHEN(n < 2 && IN(table.forces, n), missing = missing & ~abandoned_by[n]) }
            assert(missing == 0)
        }
        complete = met;
        store();
        succeed()
    :: else -> complete = 0; keeping = 0
    fi
}

/* A write reaches any disks. */
inline write() {
    met = complete;
    written++; table.value = written; table.writes++;
    WHEN(FORCES, table.branch = table.branch | 1 << (written - 1));
    WHEN(IN(table.forces, 0), following = following | 1 << (written - 1));
    store();
    WHEN(COUNT(stored & keeping) > COUNT(keeping) - seen.needed, confirmed = written; wanted = wanted | table.branch);
    printf("value %d is stored by %d; %d is confirmed\n", written, stored, confirmed)
}

init {
    do
    :: atomic {
        steps < STEPS -> steps++;
        if
        :: epoch()
        :: writable -> write()
        fi;
        met = 0; sources = 0; stored = 0; top = 0; last = 0; enough = 0; takeover = 0; rivals = 0;
        WHEN(!writable, seen.era = 0; seen.nodes = 0; seen.needed = 0);
        WHEN(!complete, table.era = 0; table.writes = 0; table.view = 0; table.value = 0;
            table.forces = 0; table.resumed = 0; table.branch = 0)
    }
    :: else -> break
    od
}

/*
 * The rule for rgmanager's stored values, for Spin. docs/dev/stored-values.md explains it, and says how to run this.
 *
 * Any set of managers may be in a quorum at any time. That covers stopped rgmanagers, a quorum disk or arbiter, last
 * node standing and overrides. WRONG(...) is false unless a short cut is switched on.
 */
mtype = { FORMER_RELEASE, WRITE_BEFORE_RECORD, RECORD_BEFORE_STORED, MAJORITY_OF_VIEW, NEWCOMER_KEEPS }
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

/* A copy. Its stamp is era and writes. A blank one has no view. */
typedef Copy { byte era, writes, view, value }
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

/* The variables of one step. */
Keepers seen;
byte met, sources, stored, top, last;
bool enough, takeover;
hidden int n, best;
hidden Copy reported[NODES];

inline choose(subset, from) {
    subset = (from);
    do :: subset != 0 -> subset = (subset - 1) & (from) :: break od;
    skip
}

inline assign(to, from) { to.era = from.era; to.writes = from.writes; to.view = from.view; to.value = from.value }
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
    if
    :: sources != 0 -> enough = true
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
    WHEN(table.era < seen.era && !WRONG(FORMER_RELEASE), table.era = seen.era; table.writes = 0);
    WHEN(table.era > top, top = table.era);
    WHEN(seen.era > top, top = seen.era)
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
    :: enough -> writable = true; keeping = seen.nodes; table.era = seen.era; table.writes = 0; table.view = seen.nodes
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
    :: enough ->
        assert(table.value >= confirmed);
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
    store();
    WHEN(COUNT(stored & keeping) > COUNT(keeping) - seen.needed, confirmed = written);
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
        met = 0; sources = 0; stored = 0; top = 0; last = 0; enough = 0; takeover = 0;
        WHEN(!writable, seen.era = 0; seen.nodes = 0; seen.needed = 0);
        WHEN(!complete, table.era = 0; table.writes = 0; table.view = 0; table.value = 0)
    }
    :: else -> break
    od
}

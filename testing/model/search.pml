/* Sets, free choices, and what keeps the search small. No rule of the cluster is in this file. */

/* Sets are bit masks. Participants are the nodes 0 .. NODES - 1 and the witness; records are slots of a table. */
#define BIT(i)        (1 << (i))
#define IN(set, i)    (((set) >> (i)) & 1)
#define COUNT(set)    (IN(set, 0) + IN(set, 1) + IN(set, 2) + IN(set, 3) + IN(set, 4))
#define ONLY(set)     (IN(set, 1) + 2 * IN(set, 2) + 3 * IN(set, 3) + 4 * IN(set, 4) + 5 * IN(set, 5))
#define SINGLE(set)   (set != 0 && (set & (set - 1)) == 0)
#define ALL_NODES     (BIT(NODES) - 1)
#define DISK          (WITH(WITNESS) * BIT(NODES))
#define EVERYBODY     (ALL_NODES | DISK)

#define EACH_NODE(i)         for (i : 0 .. NODES - 1)
#define EACH_PARTICIPANT(i)  for (i : 0 .. NODES)
#define EACH_RECORD(i)       for (i : 1 .. STEPS + 1)
#define WHEN(condition, action)  if :: (condition) -> action :: else fi

/* Temporaries. None is read outside the d_step that wrote it. */
hidden int n, v, r, q, top, entry, those, these;

byte steps;     /* taken so far */
byte unmarked;  /* the nodes whose file has the record that they have installed, but not its formed mark */
byte greatest;  /* the highest number of any record */
byte twins;     /* bit n: swapping the nodes n and n + 1 would not change the state */
byte alike;     /* the same, after the choices of the present step */
bool changed, counted;

/* Gives up the present step, which must not have changed the cluster yet, unless the condition holds. */
inline require(condition) {
    if
    :: (condition)
    :: else -> goto next
    fi
}

#ifdef RANDOM_RUN
/* Any subset of `from` that is acceptable. The loop below would leave a random run with hardly any small ones. */
inline choose(subset, from, acceptable) {
    subset = (from);
    if
    :: acceptable
    :: EACH_PARTICIPANT(n) { if :: subset = subset & ~BIT(n) :: skip fi }
    fi;
    require(acceptable)
}

/* These two steer a random run, which would else be spent on restarts and never end a takeover. */
#define seldom() if :: skip :: goto next :: goto next fi
#define often(condition, action) if :: (condition) -> action :: skip fi
#else
#define seldom() skip
#define often(condition, action) skip

/* Any subset of `from` that is acceptable. Of twins, the lower ones are taken first. */
inline choose(subset, from, acceptable) {
    subset = (from);
    do
    :: ((subset >> 1) & alike & ~subset) == 0 && (acceptable) -> break
    :: subset != 0 -> subset = (subset - 1) & (from)
    :: else -> goto next
    od;
    alike = alike & ~(subset ^ (subset >> 1))
}
#endif

/* Asserts a property of the partition that has met. Only a broken one shows in a printed run. */
inline check(property) {
    WHEN(!(property), printf("<%d> may go on with holders <%d>, while <%d> may hold locks\n", met, holders, serving));
    assert(property)
}

/* Announces that the present step changes the cluster, and gives it up at the bound. */
inline count_step_unless(free) {
    require(free || steps < STEPS);
    counted = !(free);
    changed = true
}

#define SPLIT(set) twins = twins & ~((set) ^ ((set) >> 1))

/* Ends a step: erases the records that nobody has any more, and updates the variables above. */
inline tidy() {
    steps = steps + counted;
    those = 0; unmarked = 0; greatest = 0;
    EACH_PARTICIPANT(n) {
        if
        :: IN(node[n].history & ~node[n].formed, node[n].epoch) -> unmarked = unmarked | BIT(n)
        :: else -> WHEN(!WITH(LOCKS + WATCHDOG), node[n].epoch = 0)    /* only fence() would read it */
        fi;
        those = those | node[n].history | BIT(node[n].epoch)
    }
    heirs = heirs & those;
    twins = ALL_NODES >> 1;
    SPLIT(serving); SPLIT(owners); SPLIT(takers); SPLIT(still_on);
    EACH_PARTICIPANT(n) { SPLIT(node[n].refuses) }
    EACH_RECORD(r) {
        if
        :: record[r].number == 0
        :: record[r].number != 0 && IN(those, r) ->
            WHEN(record[r].number > greatest, greatest = record[r].number);
            SPLIT(record[r].voters); SPLIT(record[r].doubled); SPLIT(record[r].members);
            for (n : 0 .. NODES - 2) { WHEN(record[r].since[n] != record[r].since[n + 1], twins = twins & ~BIT(n)) }
        :: else ->
            record[r].number = 0; record[r].voters = 0; record[r].doubled = 0; record[r].members = 0;
            EACH_NODE(n) { record[r].since[n] = 0 }
        fi
    }
    for (n : 0 .. NODES - 2) {
        WHEN(node[n].history != node[n + 1].history || node[n].formed != node[n + 1].formed
            || node[n].epoch != node[n + 1].epoch || node[n].refuses != node[n + 1].refuses,
            twins = twins & ~BIT(n));
        EACH_NODE(v) {
            WHEN(node[n].news[v] != node[n + 1].news[v] || node[v].news[n] != node[v].news[n + 1],
                twins = twins & ~BIT(n))
        }
    }
    skip
}

/* Clears the variables of a step, so that they tell no states apart. */
inline forget() {
    alike = twins;
    met = 0; merged = 0; marked = 0; highest = 0; quorate = 0; quorate_alone = 0; warm = 0;
    holders = 0; takeover = 0; voters = 0; doubled = 0; storing = 0; stored = 0; installed = 0; slot = 0;
    chosen = 0; victim = 0; lost_marks = 0; confirmed = 0; exiting = 0; named = 0; changed = 0; counted = 0;
    EACH_NODE(v) { carried[v] = 0 }
    skip
}

/*
 * The voting rules, for Spin. docs/dev/voting-model.md explains them, and ./check runs them.
 *
 * One process takes any step of the cluster that is possible. Any set of nodes may meet at any time, so there is no
 * network. A node never notices by itself that it is cut off. WRONG(...) is false unless a short cut is switched on:
 * skip those terms on first reading. ./check prints each <%d> as a set of names. The lines that begin with @ are for
 * the test that replays a run through the Java code; skip them too.
 */
#include "switches.pml"

/*
 * A record names only the incarnations that are running. An entry of one that has ended can be removed by fencing
 * news or by its goodbye. The model removes it at once, which is the worst case.
 */
typedef Record {
    byte number;
    byte voters, doubled;   /* who has a vote, and who has two */
    byte members;
    byte since[NODES]       /* the holder entries; 0: not a holder */
}

typedef Participant {
    short history, formed;  /* in its file: a set of records, and those of them that are marked as formed */
    byte epoch;             /* in memory: the record that it has installed, or 0 */
    byte refuses;           /* in memory: the nodes that a record, later than their installed one, may have left out */
    short news[NODES]       /* in memory: for each victim, the set of `since` of the entries that it has fenced */
}

Record record[STEPS + 2];
Participant node[NODES + 1];    /* the last one is the witness */
byte owners;                    /* the nodes that believe that they hold the lock */
byte takers, still_on;          /* the members of a takeover in progress, and whom they have yet to switch off */

/* For the properties only. */
byte serving;                   /* the nodes that have installed a record, and have not been fenced since */
short heirs;                    /* the record that formed last, and the pending ones that were made from it */

/* The variables of one step. */
byte met, highest, named, exiting, holders, carried[NODES];
byte voters, doubled, storing, stored, installed, slot, chosen, victim, lost_marks, confirmed;
short merged, marked;
bool quorate, quorate_alone, warm, takeover;

#include "search.pml"

#define FRESH 255   /* in carried[]: the node has several entries */
#define EPOCH_OF(i) record[node[i].epoch]
#define MEMBERS (met & ALL_NODES)
#define VOTES(set, ones, twos) (COUNT((set) & (ones) & ALL_NODES) + COUNT((set) & (twos)) \
    + IN((set) & (ones), NODES) * (NODES - 1))
#define MAJORITY(set, ones, twos) (VOTES(set, ones, twos) > VOTES(~(set), ones, twos))
#define MAJORITY_OF(i, set) MAJORITY(set, record[i].voters, record[i].doubled)
#define MAJORITY_OF_CONF MAJORITY(met, EVERYBODY, 0)

/* The properties. */
#define all_are_holders(set) ((serving & ~(set)) == 0)
#define knows_newest_record ((merged & heirs) != 0)
#define one_owner_among(set) (COUNT(owners & (set)) <= 1)
#define MAY_FORGET_RECORDS WITH(OVERRIDES + CONF_STARTS + FIRST_STARTS)

/* Rule 1. The union of the reported records, without those numbered below the newest formed one. */
inline merge() {
    EACH_PARTICIPANT(n) {
        WHEN(IN(met, n), merged = merged | node[n].history;
            marked = marked | node[n].formed | (BIT(node[n].epoch) & node[n].history))
    }
    top = 0;
    EACH_RECORD(r) { WHEN(IN(marked, r) && record[r].number > top, top = record[r].number) }
    EACH_RECORD(r) {
        WHEN(record[r].number < top, merged = merged & ~BIT(r));
        WHEN(IN(merged, r) && record[r].number > highest, highest = record[r].number)
    }
}

/* Rule 1, compaction. Of pending records with equal votes, a member stores only the highest. */
inline compact() {
    these = merged & ~marked;
    EACH_RECORD(r) {
        WHEN(IN(these, r), EACH_RECORD(q) {
            WHEN(IN(these, q) && record[q].number > record[r].number && record[q].voters == record[r].voters
                && record[q].doubled == record[r].doubled, merged = merged & ~BIT(r))
        })
    }
}

/*
 * Rule 2. A majority of every merged record. A participant without a record has no vote, except in one that was made
 * with its present incarnation: it cannot have lost a later one.
 */
inline count_votes(set, result) {
    those = 0;
    EACH_PARTICIPANT(n) { WHEN(IN(set, n) && (node[n].history || WRONG(BLANK_NODE_VOTES)), those = those | BIT(n)) }
    result = merged != 0;
    EACH_RECORD(r) {
        WHEN(IN(merged, r) && !MAJORITY_OF(r, those | (record[r].members & (set)))
            && !(WRONG(ONLY_FORMED_COUNTS) && !IN(marked, r))
            && !(WRONG(ONLY_LAST_COUNTS) && record[r].number < highest), result = false)
    }
}

/*
 * Rule 3. A member is in the newest formed record with its present incarnation. After a takeover by nodes that had
 * lost their files, several formed records may have that number. Then each needs such a member.
 * Rule 8. clean_start skips this; with wait_for_all, only if all nodes are present.
 */
inline find_warm() {
    warm = (merged & marked) != 0;
    EACH_RECORD(r) { WHEN(IN(merged & marked, r) && (record[r].members & met) == 0, warm = false) }
    warm = warm || WITH(CLEAN_START) && (!WITH(WAIT_FOR_ALL) || MEMBERS == ALL_NODES)
}

/* Rule 6. Reported news filters out the entries that it names. Several entries of one node become a fresh one. */
inline carry_holders() {
    holders = MEMBERS;
    EACH_NODE(v) {
        those = 0;
        EACH_NODE(n) { WHEN(IN(met, n), those = those | node[n].news[v]) }
        EACH_RECORD(r) {
            entry = IN(merged, r) * record[r].since[v];
            WHEN(entry && IN(those, entry), named = named | BIT(v));
            WHEN(entry && !IN(those, entry), holders = holders | BIT(v);
                carried[v] = (carried[v] == 0 || carried[v] == entry -> entry : FRESH))
        }
    }
}

/*
 * Rule 7. A node with state exits if it is not in the newest warm record that a member knows as formed. It also exits
 * if it is reported fenced, unless that is true of all present members of that record.
 */
inline find_exiting() {
    these = 0;
    EACH_NODE(n) { WHEN(IN(met, n), these = these | node[n].formed | (BIT(node[n].epoch) & node[n].history)) }
    top = 0; those = MEMBERS;
    EACH_RECORD(r) {
        WHEN(IN(these, r) && (record[r].members & met) && record[r].number > top,
            top = record[r].number; those = record[r].members & met)
    }
    WHEN(those & ~named, those = those & ~named);
    WHEN(!WRONG(MERGE_ANY_STATE), exiting = owners & met & ~those)
}

/* Who installs a record without victims may take the lock, unless a member holds it. A fenced owner stays cut off. */
inline install() {
    d_step {
        EACH_NODE(n) { WHEN(IN(installed, n), node[n].epoch = slot) }
        EACH_PARTICIPANT(n) { node[n].refuses = node[n].refuses & ~installed }
        serving = serving | (installed & ~owners);
        printf("@ install %d\n", installed)
    }
    WHEN(WITH(LOCKS) && holders == MEMBERS && (owners & met) == 0,
        choose(chosen, installed, COUNT(chosen) <= 1); owners = owners | chosen);
    printf("    installed by <%d>; the lock is held by <%d>\n", installed, owners);
    assert(one_owner_among(serving))
}

/* Rule 4. Any votes of which the participants have a majority. The witness stores only if it is needed, or blank. */
inline propose() {
    if
    :: WITH(COMMANDS) ->
        choose(voters, EVERYBODY, true);
        choose(doubled, WITH(DOUBLE_VOTES) * (voters & ALL_NODES), MAJORITY(met, voters, doubled))
    :: else -> voters = (MAJORITY_OF_CONF -> EVERYBODY : met)
    fi;
    storing = met;
    WHEN(quorate == quorate_alone && MAJORITY(MEMBERS, voters, doubled) && node[NODES].history
        || WRONG(WITNESS_STORES_NOTHING), storing = MEMBERS)
}

/* Adds the nodes that have installed a record below one of the participant's, unless that keeps them as members. */
inline refuse(participant, keeps) {
    EACH_NODE(v) {
        EACH_RECORD(r) {
            WHEN(WITH(WATCHDOG) && node[v].epoch && IN(node[participant].history, r)
                && record[r].number > EPOCH_OF(v).number && !(keeps),
                node[participant].refuses = node[participant].refuses | BIT(v))
        }
    }
    skip
}

/* Rule 4. The participants store the merged records and the new one. Who hears Stored from all installs it. */
inline form() {
    count_step_unless(takeover);
    propose();
    choose(stored, storing, stored != 0);
    WHEN(stored == storing || WRONG(INSTALL_WITHOUT_STORED), choose(installed, stored & ALL_NODES, true));
    /* The number of a takeover comes from a clock, which may be wrong. */
    do :: takeover && highest < greatest -> highest++ :: break od;
    highest++;
    d_step {
        do :: slot == 0 || record[slot].number != 0 -> slot++ :: else -> break od;
        record[slot].number = highest;
        record[slot].voters = voters; record[slot].doubled = doubled; record[slot].members = MEMBERS;
        EACH_NODE(v) {
            record[slot].since[v] = IN(holders, v) * (IN(met, v) || carried[v] == FRESH -> highest : carried[v])
        }
        WHEN(knows_newest_record, heirs = (installed -> 0 : heirs) | BIT(slot));
        merged = merged | BIT(slot);
        compact();
        EACH_PARTICIPANT(n) {
            WHEN(IN(stored, n), those = node[n].history; node[n].history = merged; node[n].formed = marked & merged;
                refuse(n, those && IN(record[r].members, v)))
        }
        WHEN(takeover || (takers & stored), takers = 0; still_on = 0);
        printf("@ form %d %d %d %d %d %d", takeover, highest, voters, doubled, storing, stored);
        EACH_NODE(v) { printf(" %d", record[slot].since[v]) }
        printf("\n<%d> propose record %d with holders <%d>, votes for <%d>, two for <%d>\n    stored by <%d>\n",
            met, highest, holders, voters, doubled, stored)
    }
    install()
}

/* Rule 4. If nothing has changed since the formed record, nothing is written. */
inline form_again() {
    require(SINGLE(merged) && (merged & marked) && named == 0);
    do :: !IN(merged, slot) -> slot++ :: else -> break od;
    require(record[slot].members == MEMBERS);
    choose(installed, MEMBERS, installed != 0);
    count_step_unless(false);
    printf("@ keep\n<%d> keep record %d\n", met, record[slot].number);
    install()
}

/* A crash, a clean leave, or fencing by power. The mark of the installed record may not have reached the file. */
inline restart(set) {
    choose(lost_marks, (set) & unmarked, true);
    d_step {
        EACH_NODE(n) {
            WHEN(IN(set, n),
                WHEN(IN(unmarked & ~lost_marks, n), node[n].history = BIT(node[n].epoch);
                    node[n].formed = node[n].history);
                node[n].epoch = 0;
                EACH_RECORD(r) { record[r].members = record[r].members & ~BIT(n); record[r].since[n] = 0 }
                EACH_NODE(v) { node[n].news[v] = 0; node[v].news[n] = 0 }
                EACH_PARTICIPANT(v) { node[v].refuses = node[v].refuses & ~BIT(n) }
                node[n].refuses = 0; refuse(n, false))
        }
        serving = serving & ~(set); owners = owners & ~(set); still_on = still_on & ~(set);
        WHEN(takers & (set), takers = 0; still_on = 0);
        WHEN(set, printf("@ restart %d %d\n", set, lost_marks);
            printf("restart of <%d>; the formed mark is lost by <%d>\n", set, lost_marks))
    }
}

/*
 * The watchdog. A node feeds it while those that confirm it are a majority of its installed record, and of each one
 * that it has stored since. A participant confirms until it has stored a later record without the node as a member.
 * Compaction may drop that record, so it remembers; and after a restart or a lost file, any later record counts.
 */
inline find_confirmed(among) {
    EACH_NODE(v) {
        those = 0;
        EACH_PARTICIPANT(n) {
            WHEN(IN(among, n) && node[n].history, those = those | BIT(n));
            these = (WRONG(CONFIRM_UNTIL_INSTALLED) -> BIT(node[n].epoch) : node[n].history);
            top = IN(node[n].refuses, v) && !WRONG(CONFIRM_BY_KEPT_RECORDS);
            EACH_RECORD(r) {
                WHEN(IN(these, r) && record[r].number > EPOCH_OF(v).number && (top || !IN(record[r].members, v)),
                    those = those & ~BIT(n))
            }
        }
        WHEN(MAJORITY_OF(node[v].epoch, those), confirmed = confirmed | BIT(v));
        EACH_RECORD(r) {
            WHEN(IN(node[v].history, r) && !MAJORITY_OF(r, those) && !WRONG(LEASE_BY_INSTALLED_VOTES)
                && record[r].number > EPOCH_OF(v).number, confirmed = confirmed & ~BIT(v))
        }
    }
    skip
}

/*
 * Rule 5. At one moment all other nodes are off; with one absent node, that is any reboot. They may run again before
 * the members form their record, in a later step.
 */
inline begin_takeover() {
    count_step_unless(false);
    printf("@ begin\n<%d> begin a takeover\n", met);
    takers = MEMBERS;
    victim = ALL_NODES & ~met;
    WHEN(WRONG(OFF_ONE_BY_ONE), still_on = victim; choose(victim, still_on, SINGLE(victim)));
    WHEN(WRONG(WATCHDOG_SERVES_TAKEOVER), d_step { find_confirmed(~met) }; victim = victim & ~confirmed);
    restart(victim)
}

#define MAY_GO_ON (warm && (quorate || WRONG(OVERRIDE_FENCES_KNOWN_FAILURES)))
#define KNOWS_NO_RECORD (merged == 0 || WRONG(FIRST_START_WITH_PENDING_RECORD) && (merged & marked) == 0)
#define IS_FIRST_START (WITH(FIRST_STARTS) && (MEMBERS == ALL_NODES || MAJORITY_OF_CONF && KNOWS_NO_RECORD))
#define NEEDS_NO_ORDER (quorate || IS_FIRST_START \
    || MAJORITY_OF_CONF && (WITH(CONF_STARTS) || WRONG(RESTART_COUNTS_BY_CLUSTER_CONF) && !warm))
#define MAY_TAKE_OVER (NEEDS_NO_ORDER || WITH(OVERRIDES))

/* Any nodes meet, with or without the witness. If one must exit, it restarts or the others meet without it. */
inline exchange() {
    choose(met, EVERYBODY, MEMBERS != 0);
    often(takers, met = takers | (met & DISK));
    d_step {
        merge(); count_votes(met, quorate); count_votes(MEMBERS, quorate_alone); find_warm(); carry_holders();
        find_exiting();
        printf("@ meet %d %d %d %d %d %d\n", met, owners, exiting, MAY_GO_ON, holders, NEEDS_NO_ORDER)
    }
    require(exiting == 0);
    WHEN(MAY_TAKE_OVER && !MAY_FORGET_RECORDS, check(knows_newest_record));
    if
    :: MAY_GO_ON -> skip
    :: MAY_TAKE_OVER && takers == MEMBERS && still_on == 0 -> takeover = true; holders = MEMBERS; printf("@ end\n")
    :: !MAY_GO_ON && MAY_TAKE_OVER -> begin_takeover(); goto next
    :: else -> goto next
    fi;
    check(all_are_holders(holders));
    check(one_owner_among(met));
    if
    :: form()
    :: !takeover -> form_again()
    fi
}

/* Rule 6. A node settles a holder that goes on running. The news names the entry in its installed record. */
inline fence() {
    choose(chosen, ALL_NODES, SINGLE(chosen));
    choose(victim, ALL_NODES & ~chosen, SINGLE(victim) && EPOCH_OF(ONLY(chosen)).since[ONLY(victim)]);
    if
    :: WITH(LOCKS) ->
        printf("<%d> cuts <%d> off the storage\n", chosen, victim);
        serving = serving & ~victim
    :: WITH(WATCHDOG) && (EPOCH_OF(ONLY(chosen)).members & victim) == 0 ->
        /* The wait is so long that an unconfirmed victim has dropped its locks. Its reset is a restart. */
        d_step { find_confirmed(EVERYBODY) }
        printf("<%d> has waited for the watchdog of <%d>; <%d> are confirmed\n", chosen, victim, confirmed);
        serving = serving & ~(victim & ~confirmed); owners = owners & ~(victim & ~confirmed)
    :: else -> goto next
    fi;
    d_step {
        n = ONLY(chosen); v = ONLY(victim);
        these = BIT(node[n].epoch) | WRONG(NEWS_NAMES_PENDING_ENTRIES) * (node[n].history & ~node[n].formed);
        EACH_RECORD(r) {
            WHEN(IN(these, r) && record[r].since[v], node[n].news[v] = node[n].news[v] | BIT(record[r].since[v]))
        }
        printf("@ news %d %d %d\n", chosen, victim, node[n].news[v])
    }
}

/* A short cut: a node that has fenced its victims releases their locks, without an exchange. */
inline release_early() {
    choose(chosen, ALL_NODES, SINGLE(chosen));
    d_step {
        n = ONLY(chosen); met = EPOCH_OF(n).members; holders = met;
        EACH_NODE(v) {
            WHEN(node[n].news[v] && !IN(met, v), named = named | BIT(v));
            WHEN(EPOCH_OF(n).since[v] && !IN(named, v), holders = holders | BIT(v))
        }
        skip
    }
    WHEN(named && holders == met, check(all_are_holders(holders)))
}

/* At the start, all have formed record 1 with the votes of cluster.conf. */
inline start() {
    record[1].number = 1; record[1].voters = EVERYBODY; record[1].members = ALL_NODES;
    EACH_NODE(n) { record[1].since[n] = 1; node[n].history = BIT(1); node[n].formed = BIT(1); node[n].epoch = 1 }
    node[NODES].history = WITH(WITNESS) * BIT(1);
    serving = ALL_NODES; heirs = !MAY_FORGET_RECORDS * BIT(1)
}

init {
    atomic {
        d_step { start() }
        if :: WITH(LOCKS) -> owners = BIT(0) :: skip fi;
        d_step { tidy(); forget() }
    }
    do
#ifdef RANDOM_RUN
    :: steps == STEPS -> break
#endif
    :: atomic {
        if
        :: exchange()
        :: WRONG(RELEASE_WHEN_AGENT_RETURNS) -> release_early()
        :: steps < STEPS ->
            seldom();
            if
            :: choose(chosen, ALL_NODES, SINGLE(chosen)); restart(chosen)
            :: WITH(LOST_FILES) ->
                choose(chosen, EVERYBODY, SINGLE(chosen)); restart(chosen & ALL_NODES);
                node[ONLY(chosen)].history = 0; node[ONLY(chosen)].formed = 0; node[ONLY(chosen)].refuses = 0;
                printf("@ blank %d\n<%d> has lost its file\n", chosen, chosen)
            :: node[NODES].history ->
                choose(chosen, ALL_NODES, SINGLE(chosen));
                node[NODES].history = node[NODES].history | node[ONLY(chosen)].history;
                d_step { refuse(NODES, IN(record[r].members, v)) }
                printf("@ late %d\n", chosen);
                printf("a late write adds the records of <%d> to the witness, as pending\n", chosen)
            :: WITH(LOCKS + WATCHDOG) -> fence()
            fi;
            count_step_unless(false)
        fi;
next:   skip;
        d_step { WHEN(changed, tidy()); forget() }
    }
    od
}

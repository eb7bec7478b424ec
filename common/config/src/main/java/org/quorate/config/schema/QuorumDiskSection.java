package org.quorate.config.schema;

import static org.quorate.config.schema.Occurs.ANY;
import static org.quorate.config.schema.Occurs.AT_MOST_ONCE;

/** The section that qdiskd reads. */
final class QuorumDiskSection {
    private QuorumDiskSection() {}

    static ElementRule quorumd() {
        return ElementRule.of("quorumd", AT_MOST_ONCE, "qdiskd", "quorum disk", """
                device | path | - | daemon | block device; it, label or arbiter must be written
                label | text | - | daemon | label on the disk; wins over device
                arbiter | host[:port] | - | daemon | server in place of a disk; the default port is 5420
                cman_label | text | device | daemon | name under which its votes appear
                votes | int 0.. | nodes - 1 | now | added to the partition of the disk's master
                interval | s 1.. | 1 | daemon | length of a cycle
                tko | cycles 1.. | (token / 1000 - interval) / 2 | daemon | missed until a node is dead; 4 or more
                tko_up | cycles 2.. | tko / 3 | daemon | seen until a node is alive
                upgrade_wait | cycles 1.. | 2 | daemon | wait before bidding for master
                master_wait | cycles 0.. | tko / 2 | daemon | a bid must stay uncontested so long; at least tko_up + 1
                min_score | int 0.. | 0 | daemon | least score to be alive; 0 is half of all and one
                reboot | flag | 1, or 0 with arbiter | now | reboot when evicted, or when only this node lost its score
                allow_kill | flag | 1, or 0 with arbiter | now | have nodes killed that are dead on the disk
                stop_cman | flag | 0 | now | leave the cluster when the disk cannot be used at start
                paranoid | flag | 0 | now | reboot when a cycle took longer than interval x tko
                io_timeout | flag | 0 | now | reboot when no write worked for interval x tko
                max_error_cycles | int 0.. | 0 | now | exit after so many cycles with errors; 0 is no limit
                master_wins | flag | 0 | never | always on: only the master's partition has the votes
                use_uptime | flag | 1 | never | always on: time comes from the monotonic clock
                scheduler | rr, fifo or other | rr | now | scheduling class; the first letter counts
                priority | 1 to 100; -20 to 20 with other | 1 | now | in that class
                status_file | path | - | now | state written here each cycle
                log_level | 0 to 7 | - | old never | use logging
                log_facility | text | - | old never | use logging
                """,
                ElementRule.of("heuristic", ANY, "qdiskd", "a test of the node's health; at most 10", """
                        program | shell command | - | required daemon | success is exit status 0
                        score | int 1.. | 1 | daemon | weight
                        interval | s 1.. | 1 to 5, of interval x (tko - 1) | daemon | how often
                        tko | int 1.. | interval x (tko - 1) / its interval | daemon | failures in a row until down
                        """));
    }
}

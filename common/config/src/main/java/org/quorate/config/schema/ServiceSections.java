package org.quorate.config.schema;

import static org.quorate.config.schema.Occurs.ANY;
import static org.quorate.config.schema.Occurs.AT_MOST_ONCE;

/** Fencing, locks, logging and the resource manager. */
final class ServiceSections {
    private static final String LOG = """
            to_syslog | word yes no | yes | now | write to syslog
            to_logfile | word yes no | yes | now | write to a file
            syslog_facility | facility of syslog | daemon | now | facility for syslog messages
            syslog_priority | priority of syslog | info | now | lowest priority that is logged
            logfile_priority | priority of syslog | info | now | lowest priority that is logged
            logfile | path | /var/log/cluster/DAEMON.log | now | path of the log file
            debug | word on off | off | now | add debug messages
            """;
    private static final String OLD_LOCKS = """
            enable_withdraw | flag | 1 | old never | accepted for compatibility, ignored
            enable_plock | flag | 1 | old never | fallback for the same attribute of dlm
            plock_debug | flag | 0 | old never | fallback for the same attribute of dlm
            plock_rate_limit | int 0.. | 0 | old never | fallback for the same attribute of dlm
            plock_ownership | flag | 1 | old never | fallback for the same attribute of dlm
            drop_resources_time | ms 0.. | 10000 | old never | fallback for the same attribute of dlm
            drop_resources_count | int 0.. | 10 | old never | fallback for the same attribute of dlm
            drop_resources_age | ms 0.. | 10000 | old never | fallback for the same attribute of dlm
            """;

    private ServiceSections() {}

    static ElementRule fenceDaemon() {
        return ElementRule.of("fence_daemon", AT_MOST_ONCE, "fenced", "the fence domain", """
                post_join_delay | s 0.. | 6 | now | wait before fencing nodes absent at start; if set, even if on
                post_fail_delay | s 0.. | 0 | now | wait before fencing a node that failed
                override_time | s 0.. | 3 | now | delay between failed rounds, to allow a manual override
                override_path | path | /var/run/cluster/fenced_override | daemon | pipe for manual overrides
                clean_start | flag | 0 | now | at start, fence only the absent nodes that may hold locks
                skip_undefined | flag | 0 | old never | do not fence nodes without methods at start
                fence_check_delay | s 0.. | 5 | old never | used by the fencing check
                race_delay | s 0.. | 0.15 x token + device time + 1 s | now | first node's head start in a fence race
                watchdog | path | - | now | device with which each node resets itself when it is cut off
                watchdog_timeout | s 2..600 | 4 | now | time from the last feed to the reset
                """);
    }

    static ElementRule fenceDevices() {
        return ElementRule.of("fencedevices", AT_MOST_ONCE, "fenced", "the devices that fence nodes", "",
                ElementRule.of("fencedevice", ANY, "fenced", "a fence device", """
                        name | text | - | required now | unique name that starts with a letter and has no spaces
                        agent | program | - | required now | fence agent, found on the path
                        """).andOthers());
    }

    static ElementRule fenceXvmd() {
        return ElementRule.of("fence_xvmd", AT_MOST_ONCE, "-", "host side of fence_xvm (RHEL 5)", """
                debug | int 0.. | 0 | old never | level of debug messages
                port | int 1..65535 | 1229 | old never | UDP port
                use_uuid | flag | 0 | old never | identify VMs by UUID
                multicast_address | multicast address | 225.0.0.12 | old never | address that receives requests
                multicast_interface | interface | - | old never | interface that receives requests
                auth | text | - | old never | authentication of clients
                hash | text | - | old never | authentication of packets
                uri | text | - | old never | hypervisor
                key_file | path | - | old never | file of the shared key
                """);
    }

    static ElementRule dlm() {
        return ElementRule.of("dlm", AT_MOST_ONCE, "dlmd", "lock manager", """
                protocol | tcp, sctp or detect | detect | old never | transport for lock traffic; a prefix is enough
                timewarn | cs 0.. | 500 | daemon | lock wait that starts a deadlock search, with enable_deadlk
                kernel | flag | 0 | now | serve the kernel's lock manager, for shared LVM; a clusterfs implies it
                log_debug | flag | 0 | old never | debug messages
                enable_fencing | flag | 1 | old never | wait for fencing before recovery
                enable_quorum | flag | 0 | old never | wait for quorum before recovery
                enable_deadlk | flag | 0 | daemon | search for deadlocks between transactions automatically
                enable_plock | flag | 1 | old never | POSIX locks of cluster file systems; they are always on
                plock_ownership | flag | 1 | old never | keep POSIX locks on the node that uses them
                plock_debug | flag | 0 | old never | debug messages for POSIX locks
                plock_rate_limit | int 0.. | 0 | old never | POSIX lock operations per second; 0 is no limit
                drop_resources_time | ms 0.. | 10000 | old never | how often unused ownership is given up
                drop_resources_count | int 0.. | 10 | old never | number of ownerships given up at a time
                drop_resources_age | ms 0.. | 10000 | old never | idle time before an ownership is given up
                """,
                ElementRule.of("lockspace", ANY, "dlmd", "a namespace for locks; ignored", """
                        name | text | - | required old never | unique
                        nodir | flag | 0 | old never | choose masters by a fixed rule instead of a directory
                        """,
                        ElementRule.of("master", ANY, "dlmd", "a node that masters its locks; ignored", """
                                name | node | - | required old never | name of a clusternode
                                weight | int 0.. | 1 | old never | the node's share of the lock resources
                                """)));
    }

    static ElementRule gfsControld() {
        return ElementRule.of("gfs_controld", AT_MOST_ONCE, "dlmd", "GFS settings of RHEL 5; ignored", OLD_LOCKS);
    }

    static ElementRule group() {
        return ElementRule.of("group", AT_MOST_ONCE, "-", "group daemon", """
                groupd_compat | int 0..2 | 0 | old never | compatibility with RHEL 5's groupd
                """);
    }

    static ElementRule acceptedWarning() {
        return ElementRule.of("accepted_warning", ANY, "quorate check", "a known warning, from quorate accept", """
                kind | text | - | required now newer | kind of the warning, such as no-fencing
                names | text | - | now newer | all names in the warning, separated by spaces
                until | text | - | required now newer | end, such as 2030-01-31T18:00:00Z
                reason | text | - | required now newer | why it is accepted; any local user can read it
                """);
    }

    static ElementRule clvmd() {
        return ElementRule.of("clvmd", AT_MOST_ONCE, "-", "cluster logical volumes", """
                interface | word cman corosync openais | - | old never | cluster interface that clvmd uses
                """);
    }

    static ElementRule logging() {
        return ElementRule.of("logging", AT_MOST_ONCE, "all", "log levels and destinations", LOG,
                ElementRule.of("logging_daemon", ANY, "one daemon", "overrides for one daemon", """
                        name | daemon | - | required now | corosync, qdiskd, fenced, dlm_controld, rgmanager, ...
                        subsys | word CLM CPG MAIN SERV CMAN TOTEM QUORUM CONFDB CKPT EVT | - | now | part of corosync
                        """ + LOG));
    }

    static ElementRule rm() {
        return ElementRule.of("rm", AT_MOST_ONCE, "rgmanager", "resource manager", """
                status_poll_interval | s 1.. | 10 | now | how often rgmanager looks for due status checks
                status_child_max | int 1.. | no limit | now | maximum concurrent status checks
                transition_throttling | s 0.. | 5 | old never | how long events are gathered after a change
                central_processing | flag | 0 | now | one node places all services, using event scripts
                stop_failure | word wait fence | wait | now newer | whether a node that cannot stop a service is fenced
                keep_orders | flag | 0 | now newer | disable, enable, freeze and lock outlast a stop of all nodes
                disabled | flag | 0 | now | prevent rgmanager from running
                reboot_on_pid_exhaustion | flag | 0 | old never newer | reboot when no process can be created
                log_level | 0 to 7 | 5 | old now | obsolete; use the logging element
                log_facility | text | daemon | old now | obsolete; use the logging element
                """, failoverDomains(),
                ElementRule.of("resources", AT_MOST_ONCE, "rgmanager", "resources defined once, used by ref", ""),
                ElementRule.of("resource-defaults", AT_MOST_ONCE, "rgmanager", "defaults for resource types", ""),
                ElementRule.of("events", AT_MOST_ONCE, "rgmanager", "central processing", "", event()),
                notification(), check());
    }

    private static ElementRule check() {
        return ElementRule.of("check", ANY, "rgmanager", "a test that runs on every node, for require", """
                name | text | - | required now newer | unique; also the name of the node attribute that it sets
                program | command | - | required now newer | run by sh; exit code 0 passes
                interval | s 1.. | 2 | now newer | time between two runs
                tko | int 1.. | 3 | now newer | failed runs in a row until the node fails the check
                """);
    }

    private static ElementRule notification() {
        return ElementRule.of("notify", ANY, "rgmanager", "a notification; needs no central processing", """
                program | path | - | now newer | run for each event, with the event in its environment
                mail | addresses | - | now newer | recipients, separated by spaces or commas; needs sendmail
                class | word node service | any | now newer | match only this kind of event
                service | service | any | now newer | match only this service
                service_state | text | any | now newer | match only this state: started, stopped, failed, ...
                service_owner | node | any | now newer | match only services with this owner
                node | node | any | now newer | match only this node
                node_id | int 1.. | any | now newer | match only this node
                node_state | word 0 1 down up | any | now newer | match only this node state
                node_clean | flag | any | now newer | 0 matches only failed nodes that are not fenced yet
                timeout | s 1.. | 30 | now newer | time until the program is killed
                """);
    }

    private static ElementRule failoverDomains() {
        return ElementRule.of("failoverdomains", AT_MOST_ONCE, "rgmanager", "where services may and should run", "",
                ElementRule.of("failoverdomain", ANY, "rgmanager", "a set of nodes for services", """
                        name | text | - | required now | unique name, ignoring case
                        ordered | flag | 0 | now | prefer nodes by their priority
                        restricted | flag | 0 | now | services run on these nodes only
                        nofailback | flag | 0 | now | do not move a service when a preferred node joins
                        """,
                        ElementRule.of("failoverdomainnode", ANY, "rgmanager", "one of its nodes", """
                                name | node | - | required now | name of a clusternode
                                priority | 1 to 100 | 0 | now | in an ordered domain, lower wins; unset beats 1
                                """)));
    }

    private static ElementRule event() {
        return ElementRule.of("event", ANY, "rgmanager", "an event script, in a file or as the element's text", """
                name | text | - | required now | name for the log
                file | path | - | now | path of the script
                priority | 1 to 99 | 99 | now | lower numbers run first
                class | word node service resource rg config | any | now | match only this kind of event
                service | service | any | now | match only this service
                service_state | text | any | now | match only this state: started, stopped, failed, ...
                service_owner | node | any | now | match only services with this owner
                node | node | any | now | match only this node
                node_id | int 1.. | any | now | match only this node
                node_state | word 0 1 down up | any | now | match only this node state
                node_clean | text | any | now | 1 matches nodes that left cleanly or were fenced
                node_local | text | any | now | 1 matches the event master's own node
                timeout | s 1.. | 30 | now | time limit for the script, not counting its function calls
                """);
    }
}

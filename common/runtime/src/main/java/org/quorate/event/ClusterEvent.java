package org.quorate.event;

import java.util.List;

/**
 * Something that has happened in a cluster. Nodes are named as in cluster.conf, and services with their type, as in
 * {@code service:web}. An empty text means that the value is unknown or does not apply.
 *
 * <p>The names of the components and constants are stored, and appear in JSON. They must stay.
 */
public sealed interface ClusterEvent {
    /** An event that each member records by itself, as an equal value. A history has it once. */
    sealed interface Common extends ClusterEvent {}

    /** An event that only one node sees. That node gives other members a copy, which outlasts its loss. */
    sealed interface Relayed extends ClusterEvent {}

    /** An event about one service. These have files of their own, so that they cannot displace the others. */
    sealed interface OfService extends ClusterEvent {
        /** The service. */
        String service();
    }

    /**
     * A daemon of the recording node has started.
     *
     * @param boot differs after each boot of the node; see {@code Boot.ofUserSpace}
     */
    record DaemonStarted(String daemon, String release, String boot) implements ClusterEvent {}

    /** A daemon gives up the recording node: cmand aborts, or rgmanager reboots the machine. */
    record GaveUp(String daemon, Ground ground, String why) implements Relayed {
        /** Why a node gives up. */
        public enum Ground {
            /** The cluster does not admit it. */
            REFUSED,
            /** The other members go on without it. */
            REMOVED,
            /** Another node has ordered its end, for an administrator or a daemon. */
            KILLED,
            /** A daemon that held locks has died. */
            DAEMON_DIED,
            /** A daemon does not answer. */
            DAEMON_SILENT,
            /** Its watchdog cannot protect it. */
            WATCHDOG,
            /** It cannot store its state. */
            DISK_FAILED,
            /** It cannot stop a service. */
            STOP_FAILED
        }
    }

    /** A node has become a member. When two sides meet, the nodes of the smaller one join. */
    record NodeJoined(String node, long epoch) implements Common {}

    /** A member has left in order. */
    record NodeLeft(String node, long epoch) implements Common {}

    /**
     * A member is gone without having left.
     *
     * @param quorate whether the remaining members have quorum. If not, they may be the ones that were cut off
     */
    record NodeLost(String node, long epoch, boolean quorate) implements Common {}

    /**
     * The recording node has a sign that a member has failed. There may be several, and the member may yet stay.
     *
     * @param silentMillis for how long the member had not been heard; 0 if that is unknown
     * @param detail       the reason of a complaint or an order
     */
    record NodeSuspected(String node, Sign sign, long silentMillis, String detail) implements ClusterEvent {
        /** How a failure shows. */
        public enum Sign {
            /** No heartbeat has come for the token timeout. */
            SILENT,
            /** The node's kernel answers, and says that cmand's port is closed. */
            PROCESS_GONE,
            /** It is silent, and its fence device says that it is off. */
            POWER_OFF,
            /** A member wants to go on without it, although it may still be heard. */
            COMPLAINT,
            /** It was told to end its cmand. */
            KILLED,
            /** It could not stop a service, and asks to be fenced. */
            STOP_FAILED,
            /** It has stopped writing to the quorum disk. */
            EVICTED
        }
    }

    /**
     * The recording node has connected to the ccsd of a member that had fallen silent. The time is that of the try.
     *
     * @param silentMillis for how long the member had not been heard by then
     */
    record HostProbed(String node, Answer answer, long silentMillis) implements ClusterEvent {
        /** What came back. */
        public enum Answer {
            NONE,
            /** Its kernel or a firewall has refused the connection. */
            REFUSED,
            /** Its kernel has accepted the connection, but ccsd has not reacted. */
            KERNEL_ONLY,
            CCSD
        }
    }

    /**
     * The recording node has noticed something about itself. What it finds after a boot has the time at which it
     * happened.
     *
     * @param amount   in the unit that the trace names; a length of time ends at the time of the event
     * @param lasting  whether it was not over yet
     * @param subjects the nodes, the interface or the daemon that the trace names
     */
    record Noticed(Trace trace, long amount, boolean lasting, List<String> subjects, String detail) implements Relayed {
        public Noticed {
            subjects = List.copyOf(subjects);
        }

        /** Something without a length. */
        public static Noticed of(Trace trace, String detail) {
            return new Noticed(trace, 0, false, List.of(), detail);
        }
    }

    /** The members have gained or lost quorum. */
    record QuorumChanged(boolean quorate, int votes, int quorum, List<String> members, long epoch) implements Common {
        public QuorumChanged {
            members = List.copyOf(members);
        }
    }

    /** The state of a node's power according to a fence device. */
    enum Power { ON, OFF, UNKNOWN }

    /** fenced has asked the first fence method of a silent or lost node for its state, without switching. */
    record PowerAsked(String node, Power power, DeviceKind kind) implements Relayed {}

    /**
     * The recording node has run a fence method to its end.
     *
     * @param level   1 is the node's first method
     * @param before  what the devices said just before this run switched them. An earlier run may have caused an "off"
     * @param ordered whether a command such as {@code fence_node} ran the method, and not fenced
     * @param error   why it failed, in the agent's words
     * @param stopped whether it was stopped before its result, as when its victim has rejoined
     */
    record FenceTried(String node, int level, String method, List<String> devices, DeviceKind kind, Power before,
            boolean success, long tookMillis, boolean ordered, String error, boolean stopped) implements Relayed {
        public FenceTried {
            devices = List.copyOf(devices);
        }

        /** A run that has come to its result. */
        public FenceTried(String node, int level, String method, List<String> devices, DeviceKind kind, Power before,
                boolean success, long tookMillis, boolean ordered, String error) {
            this(node, level, method, devices, kind, before, success, tookMillis, ordered, error, false);
        }

        /** This run as it is told once its node is back. The words of a success are advice on a node that is off. */
        public FenceTried inRetrospect() {
            return new FenceTried(node, level, method, devices, kind, before, success, tookMillis, ordered,
                    success ? "" : error, stopped);
        }
    }

    /**
     * A victim is none any more.
     *
     * @param how     as in {@code CmanEvent.NodeFenced}; {@link #REJOINED} if it needed no fencing
     * @param by      the node that saw to it
     * @param through the epoch up to which its failures are settled
     */
    record NodeFenced(String node, String how, String by, long through) implements Common {
        /** The {@code how} of a victim that is back. */
        public static final String REJOINED = "member";
    }

    /**
     * A service has taken a step.
     *
     * @param node     where it runs, or ran last
     * @param instance whether this is about the instance on that node. Otherwise it is about the service or its primary
     * @param version  tells equal steps of a service apart
     * @param why      the reason of a stop; after a failure, the agent's error
     */
    record ServiceChanged(String service, Step step, String node, boolean instance, long version, String why)
            implements Common, OfService {
        /** The steps of a service. */
        public enum Step {
            STARTING,
            /** It has started, or has arrived by a migration. */
            STARTED,
            STOPPING,
            STOPPED,
            DISABLED,
            /** A check has failed, and the recovery begins. */
            FAILED,
            START_FAILED,
            /** It may still run in part. */
            STOP_FAILED,
            /** A resource or an instance has failed, and is recovered by itself. */
            PART_FAILED,
            /** Its node has failed. */
            LOST,
            FROZEN,
            THAWED;

            /** Whether an agent has reported a failure. */
            public boolean isFailure() {
                return this == FAILED || this == START_FAILED || this == STOP_FAILED || this == PART_FAILED;
            }
        }
    }

    /** A status check on the recording node has reached its time limit. The service has hung at least for so long. */
    record CheckTimedOut(String service, long afterMillis) implements Relayed, OfService {}

    /**
     * A version of cluster.conf has become active.
     *
     * @param node    where it was given
     * @param how     such as {@code update} or {@code rollback to version 5}
     * @param drained the nodes that are drained in this version
     */
    record ConfigChanged(int version, String node, String by, String how, List<String> drained) implements Common {}

    /**
     * A program of the recording node has given an order. The order may have been refused.
     *
     * @param subject a service or a node; empty for the whole cluster
     * @param target  a node, a resource or a number, as the verb requires
     * @param by      the user, and behind it in brackets the login that came through sudo
     */
    record Ordered(Verb verb, String subject, String target, String by, String program) implements Relayed {
        /** What is ordered. */
        public enum Verb {
            ENABLE, DISABLE, STOP, RESTART, RELOCATE, MIGRATE, FREEZE, THAW, CONVALESCE, BAN, LIFT_BAN, RESET_FAILURES,
            OVERRULE, MANAGE, UNMANAGE, APPLY_UPDATE, LOCK, UNLOCK, HANDS_OFF, HANDS_ON, SHUT_DOWN,
            /** The node is to leave the cluster. */
            LEAVE,
            /** The node is to end its cmand, so that it is fenced. */
            KILL,
            /** The node is to be fenced now. */
            FENCE,
            /** An administrator vouches that the node is off. */
            CONFIRM_OFF,
            SET_EXPECTED_VOTES, SET_VOTES
        }
    }

    /**
     * A command that changes the cluster begins to act on the recording node. Its orders follow.
     *
     * @param command such as {@code quorate service move}, without arguments, which may hold passwords
     * @param by      as in {@link Ordered}
     */
    record CommandGiven(String command, String by) implements Relayed {}

    /**
     * A drill or a patch has reached a stage.
     *
     * @param walk {@code drill} or {@code patch}
     * @param node the node that a step is about
     * @param text what the step does, or why the walk has failed
     * @param by   as in {@link Ordered}
     * @param aborted whether a person has ended it early. It is no stage, since release 0.6.0 could not read that
     */
    record WalkChanged(String walk, Stage stage, String node, String text, String by, boolean aborted)
            implements Relayed {
        /** A stage of a walk that nobody has aborted. */
        public WalkChanged(String walk, Stage stage, String node, String text, String by) {
            this(walk, stage, node, text, by, false);
        }

        /** The stages of a walk. */
        public enum Stage { BEGAN, STEP, FINISHED, FAILED }
    }
}

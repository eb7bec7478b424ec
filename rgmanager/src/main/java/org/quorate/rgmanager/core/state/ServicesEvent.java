package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.protocol.cman.CmanEvent;
import org.quorate.protocol.cman.Epoch;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.part.Identity;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/** An input to rgmanager's core. */
public sealed interface ServicesEvent {
    /**
     * The lock service answers, and this is what was left behind by the manager before this one.
     *
     * @param remembered what it wrote down as running here
     * @param kept       what it operated by another configuration than the one in use, and by which
     * @param orphans    services whose locks this node still holds
     * @param arrivals   VMs whose second locks it still holds: they may have been sent here
     * @param parts      what services are made of whose locks it still holds, and whether others may hold them too
     * @param clean      whether all services are to be stopped first, as after a boot; otherwise only those that the
     *                   previous manager may have run, and that cannot be adopted
     */
    record Began(List<VersionedRecord> remembered, Map<ServiceName, ServiceConfiguration> kept,
            List<ServiceName> orphans,
            List<ServiceName> arrivals, Map<Part, Boolean> parts, boolean clean) implements ServicesEvent {
        /** Everything was operated by the configuration in use, and no VM was expected. */
        public Began(List<VersionedRecord> remembered, List<ServiceName> orphans, boolean clean) {
            this(remembered, Collections.emptySortedMap(), orphans, List.of(), Collections.emptySortedMap(), clean);
        }
    }

    /** A new epoch is in force. */
    record EpochInstalled(Epoch epoch) implements ServicesEvent {}

    /**
     * A node's failures through an epoch are settled: it runs nothing of what it held locks for then.
     *
     * @param confirmed whether a fence agent or an administrator says so, and not a lease's end or the node's return
     */
    record NodeFenced(int node, long through, boolean confirmed) implements ServicesEvent {
        /** The meaning of cmand's report. */
        public static NodeFenced of(CmanEvent.NodeFenced told) {
            return new NodeFenced(told.node().number(), told.through(),
                    List.of("agent", "external", "override").contains(told.how()));
        }
    }

    /** A manager, perhaps this one, told the group something in the present epoch. */
    record Told(long epoch, int from, GroupMessage message) implements ServicesEvent {}

    /** The lock of a service is held by this node now; {@code number} is that of the asking. */
    record LockGranted(ServiceName service, long number) implements ServicesEvent {}

    /** The lock of a service is not to be had. */
    record LockRefused(ServiceName service, long number, String why) implements ServicesEvent {}

    /** The second lock of a VM is this node's, or nobody's where that was asked; or it is not to be had. */
    record ArrivalAnswered(ServiceName service, long number, boolean granted, String why) implements ServicesEvent {}

    /** The lock of a part is held by this node now; {@code number} is that of the asking. */
    record PartGranted(Part part, long number) implements ServicesEvent {}

    /** The lock of a part is not to be had. */
    record PartRefused(Part part, long number, String why) implements ServicesEvent {}

    /**
     * An agent call ended.
     *
     * @param node     its place in the tree
     * @param exitCode 1 unless the agent exited by itself
     * @param output   its last lines
     */
    record AgentEnded(ServiceName service, String node, int exitCode, String output, Cause cause, Identity identity)
            implements ServicesEvent {
        /** Why a call ended. */
        public enum Cause {
            /** The agent exited, or could not be run. */
            EXITED,
            /** Its time limit passed. */
            TIMED_OUT,
            /** {@link ServicesEffect.EndTheAgent} ended it, so it says nothing about the resource. */
            CANCELLED
        }

        /** The end of a call that has told no identity. Only probes tell one. */
        public AgentEnded(ServiceName service, String node, int exitCode, String output, Cause cause) {
            this(service, node, exitCode, output, cause, Identity.UNKNOWN);
        }

        /** The agent exited and printed nothing. */
        public AgentEnded(ServiceName service, String node, int exitCode) {
            this(service, node, exitCode, "", Cause.EXITED);
        }

        /** The agent was killed and printed nothing. */
        public static AgentEnded killed(ServiceName service, String node, Cause cause) {
            return new AgentEnded(service, node, 1, "", cause);
        }
    }

    /** A client on this node asks. */
    record Asked(long client, RgRequest request) implements ServicesEvent {}

    /** A client on this node gives an order that RHCS does not have. */
    record Ordered(long client, ServiceOrder order) implements ServicesEvent {}

    /** A client on this node asks for the facts that the verdict needs. */
    record FactsAsked(long client) implements ServicesEvent {}

    /** A client asks for the states of all resources. */
    record ResourcesAsked(long client) implements ServicesEvent {}

    /** So long a client should wait for the managers to agree, if it still does. */
    record PatienceOver(long client) implements ServicesEvent {}

    /** Another configuration is in force. */
    record Configured(ServiceConfiguration configuration) implements ServicesEvent {}

    /** This daemon is to end in order. */
    record EndAsked() implements ServicesEvent {}

    /** Somebody wants to see all that is known here. */
    record DumpAsked() implements ServicesEvent {}

    /** cmand or dlmd is gone: what runs here is not protected any more. */
    record ClusterLost(String why) implements ServicesEvent {}

    /** It is time to look whether a service is well. */
    record CheckDue(ServiceName service) implements ServicesEvent {}

    /** The main process of a resource has exited; {@code node} is the resource's place in the tree. */
    record ProcessExited(ServiceName service, String node) implements ServicesEvent {}

    /** The start of the resource at this path, whose end follows, has left a program running. */
    record ProgramStarted(ServiceName service, String node) implements ServicesEvent {}

    /**
     * The health check of the resource at this path has another answer or verdict than before.
     *
     * @param number that of the {@link ServicesEffect.WatchHealth}
     * @param answer one line, which may quote a program
     */
    record HealthAnswered(ServiceName service, String node, long number, HealthTally.Verdict verdict, String answer,
            Duration failingFor) implements ServicesEvent {}

    /** The address of the resource at this path in the tree may have left its interface. */
    record AddressRemoved(ServiceName service, String node) implements ServicesEvent {}

    /** A service's lock has been waited for quite long. */
    record LockLate(ServiceName service, long number) implements ServicesEvent {}

    /** A delay in the recovery of some service has passed; whoever waits for it knows by the time. */
    record RecoveryDue() implements ServicesEvent {}

    /** A waiting agent call may have its turn. */
    record AgentsDue() implements ServicesEvent {}

    /** It is time for the regular look at other managers and at slow agents. */
    record WatchDue() implements ServicesEvent {}

    /** A status check that something else waits for has had its time to finish. */
    record CheckInTheWay(ServiceName service) implements ServicesEvent {}

    /** A pause of a service's request is over. */
    record PauseOver(ServiceName service, long number) implements ServicesEvent {}

    /** An event script calls a function; {@code number} is that of its run. */
    record ScriptSaid(long number, String line) implements ServicesEvent {}

    /** An event script ended. */
    record ScriptEnded(long number, int exitCode) implements ServicesEvent {}

    /** An event script may have thought for too long, having been answered so many calls. */
    record ScriptLate(long number, long answers) implements ServicesEvent {}

    /** The event master's pause is over. */
    record EventStepDue(long number) implements ServicesEvent {}

    /** The stored node attributes, as this node's disk has them. It comes before {@link Began}. */
    record AttributesRead(StoredAttributes copy) implements ServicesEvent {}

    /** The disk has the stored node attributes of this copy. */
    record AttributesWritten(StoredAttributes copy) implements ServicesEvent {}

    /** The new keepers of the stored attributes may have waited long enough for a slow disk. */
    record KeepersDue() implements ServicesEvent {}

    /** The voting record of the epoch that is installed next names these keepers of the stored attributes. */
    record KeepersRecorded(long epoch, Keepers keepers) implements ServicesEvent {
        /** The event for a delivery of cmand, if that is about keepers. */
        public static Optional<KeepersRecorded> of(CmanEvent.Delivered delivered) {
            return Optional.of(delivered).filter(one -> one.group().equals(Keepers.GROUP))
                    .flatMap(one -> Keepers.read(one.payload()))
                    .map(keepers -> new KeepersRecorded(delivered.epoch(), keepers));
        }
    }

    /** An agent on this node wants an attribute written, if any, and then to see the cluster. */
    record AgentAsked(long client, Optional<NodeAttribute> write) implements ServicesEvent {}

    /** A {@code check} passes or fails on this node from now on. */
    record CheckEnded(String check, boolean passes) implements ServicesEvent {}

    /** This node's test has ended, with a line for each service for which it lacks something. */
    record ReadinessTested(Map<ServiceName, String> lacks) implements ServicesEvent {}

    /** The request with this number, made ahead of a start, may have waited long enough for that start. */
    record HandoverLate(ServiceName service, long number) implements ServicesEvent {}

    /** The members may have had their time for a test of their readiness. */
    record ReadinessDue() implements ServicesEvent {}

    /** A delay in the placement of a service, or in its plans, has passed. */
    record PlanDue(ServiceName service) implements ServicesEvent {}

    /** Stopping everything takes too long. */
    record StopLate(long number) implements ServicesEvent {}
}

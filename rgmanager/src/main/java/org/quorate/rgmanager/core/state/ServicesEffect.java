package org.quorate.rgmanager.core.state;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.event.ClusterEvent;
import org.quorate.protocol.cman.Keepers;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.attribute.AgentView;
import org.quorate.rgmanager.core.attribute.StoredAttributes;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.rgmanager.core.traversal.TraversalStep.RunAgent;
import org.quorate.rgmanager.core.tree.HealthCheck;
import org.quorate.rgmanager.core.trigger.EventTrigger;
import org.quorate.rgmanager.core.trigger.Recipient;
import org.quorate.time.Moment;
import org.quorate.wording.Wording;

/** An action for the shell to carry out: each once, in the order given. */
public sealed interface ServicesEffect {
    /** The effect as one line; empty if it is not worth one. */
    String line();

    /** The manager is to take part in the group of all managers. */
    record JoinGroup(String why) implements ServicesEffect {
        @Override
        public String line() {
            return "joining the resource managers: " + why;
        }
    }

    /** The manager is not to take part any more. */
    record LeaveGroup(String why) implements ServicesEffect {
        @Override
        public String line() {
            return "leaving the resource managers: " + why;
        }
    }

    /** The group is to be told. */
    record Tell(long epoch, GroupMessage message) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** The lock of a service is to be asked for; {@link ServicesEvent.LockGranted} comes when it is there. */
    record TakeLock(ServiceName service, long number) implements ServicesEffect {
        @Override
        public String line() {
            return "lock of " + service + " requested";
        }
    }

    /** The lock of a service is not wanted any more, granted or not. */
    record DropLock(ServiceName service, String why) implements ServicesEffect {
        @Override
        public String line() {
            return "lock of " + service + " released: " + why;
        }
    }

    /**
     * The second lock of a VM is to be taken, shared and without waiting: the VM may be sent here.
     * {@link ServicesEvent.ArrivalAnswered} comes with the answer.
     */
    record TakeArrival(ServiceName service, long number) implements ServicesEffect {
        @Override
        public String line() {
            return "preparing to receive " + service;
        }
    }

    /** The second lock of a VM is not wanted any more, granted or not. */
    record DropArrival(ServiceName service, String why) implements ServicesEffect {
        @Override
        public String line() {
            return service + " is not expected any more: " + why;
        }
    }

    /**
     * It is to be found out, without waiting, whether any node holds the second lock of a VM.
     * {@link ServicesEvent.ArrivalAnswered} comes with the answer: granted if none does.
     */
    record TryArrival(ServiceName service, long number) implements ServicesEffect {
        @Override
        public String line() {
            return "checking whether " + service + " may have migrated to another member";
        }
    }

    /**
     * The lock of what a service is made of is to be asked for; {@link ServicesEvent.PartGranted} comes when it is
     * there.
     *
     * @param shared whether other nodes may hold it too
     */
    record TakePart(Part part, boolean shared, long number) implements ServicesEffect {
        @Override
        public String line() {
            return "lock of " + part + " requested";
        }
    }

    /** Other nodes may hold the lock of this part too from now on. */
    record SharePart(Part part) implements ServicesEffect {
        @Override
        public String line() {
            return "lock of " + part + " is shared";
        }
    }

    /** The lock of a part is not wanted any more, granted or not. */
    record DropPart(Part part, String why) implements ServicesEffect {
        @Override
        public String line() {
            return "lock of " + part + " released: " + why;
        }
    }

    /** An agent is to be run; {@link ServicesEvent.AgentEnded} comes when it ended. */
    record RunTheAgent(ServiceName service, RunAgent agent) implements ServicesEffect {
        @Override
        public String line() {
            return service + ": " + agent.line();
        }
    }

    /**
     * The running agent call of a service is to be killed. It still ends with exactly one
     * {@link ServicesEvent.AgentEnded}: a cancelled one at once, or its own if that was under way already.
     */
    record EndTheAgent(ServiceName service) implements ServicesEffect {
        @Override
        public String line() {
            return service + ": ending the running agent";
        }
    }

    /**
     * A health check is to be repeated, in place of any other of its resource. {@link ServicesEvent.HealthAnswered}
     * comes whenever the answer or the verdict changes.
     */
    record WatchHealth(ServiceName service, long number, RunAgent call, HealthCheck check) implements ServicesEffect {
        @Override
        public String line() {
            return "watching the health of " + call.node();
        }
    }

    /** The health check of the resource at this path is to end. */
    record UnwatchHealth(String node) implements ServicesEffect {
        @Override
        public String line() {
            return "no longer watching the health of " + node;
        }
    }

    /**
     * An event script is to be run; its calls come as {@link ServicesEvent.ScriptSaid}, each of which waits for its
     * {@link TellScript}, and its end as {@link ServicesEvent.ScriptEnded}.
     *
     * @param number    of this run
     * @param name      of the event in cluster.conf
     * @param variables its environment
     */
    record RunScript(long number, String name, EventTrigger.Script script, SortedMap<String, String> variables)
            implements ServicesEffect {
        @Override
        public String line() {
            return "event script " + name + " runs";
        }
    }

    /** An event script is to get the answer to its call. */
    record TellScript(long number, String answer) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** An event script is to be ended with all that it started, at once. */
    record EndScript(long number, String name, String why) implements ServicesEffect {
        @Override
        public String line() {
            return "killing event script " + name + ": " + why;
        }
    }

    /**
     * What runs here is to be written down before anything else is done.
     *
     * @param running       the records of it
     * @param configuration edition of the configuration that it runs by, and has to be stopped by
     * @param kept          editions of the configurations that others run by: what is frozen, or left of a stop
     */
    record Remember(List<VersionedRecord> running, int configuration, SortedMap<ServiceName, Integer> kept)
            implements ServicesEffect {
        public Remember {
            running = List.copyOf(running);
            kept = Collections.unmodifiableSortedMap(new TreeMap<>(kept));
        }

        @Override
        public String line() {
            return "";
        }
    }

    /**
     * This node is to be tested for what it lacks; {@link ServicesEvent.ReadinessTested} always follows.
     *
     * @param survey whether the other services are tested too, as far as that is cheap
     */
    record TestReadiness(List<ServiceName> services, boolean survey) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** The clean-up at start-up has finished; the next manager of this boot need not repeat it. */
    record CleanedUp() implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** Node attributes are to be put on disk; {@link ServicesEvent.AttributesWritten} comes if that succeeds. */
    record StoreAttributes(StoredAttributes copy) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** The agents' tests of readiness are to know these stored identities, each by {@code TYPE:NAME} of its disk. */
    record ListDisks(SortedMap<String, String> identities) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** cmand is to name these keepers of the stored attributes in a voting record, unless the epoch is over. */
    record RecordKeepers(long epoch, Keepers keepers) implements ServicesEffect {
        @Override
        public String line() {
            return "nodes " + keepers.nodes() + " are to keep the stored attributes from era " + keepers.era() + " on";
        }
    }

    /**
     * An agent is to be answered.
     *
     * @param written false if its write has failed
     */
    record AnswerAgent(long client, boolean written, AgentView view) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** A client is to be answered. */
    record Answer(long client, RgReply reply) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** A client is to get the facts. */
    record AnswerFacts(long client, ServiceFacts facts) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** A client is to get the states of the resources. */
    record AnswerResources(long client, List<ResourceFact> all) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** An event is to go into the node's record; nothing waits for that. */
    record RecordEvent(ClusterEvent event) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** Subscribers are to be told what was written of a service. */
    record Publish(ServiceRecord record) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /**
     * People are to be told of an event; nothing waits for that.
     *
     * @param recipients who
     * @param variables  what happened, as event scripts are told; {@code event_text} is one line
     */
    record Notify(List<Recipient> recipients, SortedMap<String, String> variables) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** An event is to be fed in later. */
    record WakeAt(Moment when, ServicesEvent event) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /**
     * A decision is to be logged.
     *
     * @param known the words of RHCS that say so, for scripts that look for them; else empty
     */
    record Say(Weight weight, String line, String known) implements ServicesEffect {
        public Say {
            line = Wording.RHCS.text(line);
            known = Wording.RHCS.text(known);
        }

        /** What RHCS had no words for. */
        Say(Weight weight, String line) {
            this(weight, line, "");
        }

        /** How much it matters. */
        public enum Weight {
            /** Why something was decided. */
            DETAIL,
            /** Something happened in the cluster. */
            EVENT,
            /** Something failed and we go on. */
            WARNING,
            /** Somebody has to look after it. */
            HARM
        }
    }

    /** All that is known here is to be written down for those who look for a fault. */
    record WriteDump(String text) implements ServicesEffect {
        @Override
        public String line() {
            return "";
        }
    }

    /** Another node's cmand is to end, so that the node is fenced: its manager hangs, or cannot stop a service. */
    record KillNode(String node, String why) implements ServicesEffect {
        @Override
        public String line() {
            return node + " must be fenced: " + why;
        }
    }

    /** The node is to be started anew, at once: what runs on it cannot be stopped otherwise. */
    record Reboot(String why) implements ServicesEffect {
        @Override
        public String line() {
            return "rebooting this node: " + why;
        }
    }

    /**
     * This daemon is done.
     *
     * @param inOrder    false if the cluster went away under it
     * @param allStopped whether nothing can run here that needs a lock; the node may then rejoin without a reboot
     * @param left       for each service that may still run here, a line that says why
     */
    record End(boolean inOrder, boolean allStopped, String why, List<String> left) implements ServicesEffect {
        /** How long the last unlocks may take. They wait for an epoch, and that up to 60 s for a member's disk. */
        public static final Duration LONGEST_UNLOCK = Duration.ofSeconds(75);

        @Override
        public String line() {
            return why;
        }
    }
}

package org.quorate.rgmanager.core.agreement;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.Turn;
import org.quorate.protocol.rgmanager.TypedDecision;
import org.quorate.rgmanager.core.attribute.AttributeReport;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.Stamp;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.wire.peer.Digest;

/** An ordered message between rgmanagers, delivered within one epoch. */
public sealed interface GroupMessage {
    /** A message of the {@link ReportCollection} with which an epoch begins. */
    sealed interface Reporting extends GroupMessage {}

    /**
     * A report without the parts that the other managers probably have too.
     *
     * @param parts the digest of each {@link ReportPart}, in their order
     */
    record Summary(Report rest, List<Digest> parts) implements Reporting {
        public Summary {
            parts = List.copyOf(parts);
        }

        Digest digest(ReportPart part) {
            return parts.get(part.ordinal());
        }
    }

    /** A part that some manager lacks, as a report that has nothing else. */
    record Supplement(Digest digest, Report content) implements Reporting {}

    /**
     * What a manager knows when an epoch begins.
     *
     * @param fresh    whether it has taken part in no epoch since it was started or lost quorum
     * @param known    the managers of the last epoch that it has seen all reports of, with the number of their joining
     * @param records  all that it has seen written
     * @param running  what runs on its node and under its lock, though it is fresh
     * @param busy     services that it is doing something with
     * @param locked   whether starts are locked
     * @param lockings how often that was changed
     * @param wallSeconds its wall-clock time, for what is concluded from all reports
     * @param unhandled where one member decides for all: what happened and was not decided about yet
     * @param decided  how many decisions about each service it knows of, without the decisions
     * @param rules    always {@link #READINESS}, and read only by release 0.6.0
     * @param maintained whether its node is in maintenance by its cluster.conf
     * @param attributes its table of node attributes
     * @param failbacks what it remembers for the services of managers that have restarted
     */
    record Report(boolean fresh, SortedMap<Integer, Long> known, List<VersionedRecord> records,
            List<ServiceName> running, List<ServiceName> busy, boolean locked, long lockings,
            long wallSeconds, List<Occurrence> unhandled, List<Decided> decided, int rules,
            boolean maintained, AttributeReport attributes, List<OwedFailback> failbacks) implements Reporting {
        /** The rules of a manager that tests its node's readiness, compares identities and overrules findings. */
        public static final int READINESS = 5;

        public Report {
            known = Collections.unmodifiableSortedMap(known == null ? new TreeMap<>() : new TreeMap<>(known));
            records = records == null ? List.of() : List.copyOf(records);
            running = running == null ? List.of() : List.copyOf(running);
            busy = busy == null ? List.of() : List.copyOf(busy);
            unhandled = unhandled == null ? List.of() : List.copyOf(unhandled);
            attributes = attributes == null ? AttributeReport.NONE : attributes;
            decided = decided == null ? List.of() : List.copyOf(decided);
            failbacks = failbacks == null ? List.of() : List.copyOf(failbacks);
        }
    }

    /**
     * A record is to be written.
     *
     * @param record    what is to be written
     * @param version   one more than that of the record it is made from; void if somebody else wrote in between
     * @param event     whether services that depend on this one are to be looked at
     * @param forChange whether it is stopped for a change of cluster.conf, or freed when that is in use
     * @param decided   what was decided with it, for display and for the verdict
     * @param intent    the purpose of the write
     * @param failedStart whether it says that the start has failed; the service stays starting until its stop begins
     * @param successor node id of the member that is to start the service after the stop that begins; 0 for none
     */
    record Write(ServiceRecord record, long version, boolean event, boolean forChange, List<TypedDecision> decided,
            Intent intent, boolean failedStart, int successor) implements GroupMessage {
        public Write {
            decided = decided == null ? List.of() : List.copyOf(decided);
            intent = intent == null ? Intent.UNKNOWN : intent;
        }

        /** A write that tells of no failed start and no move. */
        public Write(ServiceRecord record, long version, boolean event, boolean forChange,
                List<TypedDecision> decided, Intent intent) {
            this(record, version, event, forChange, decided, intent, false, 0);
        }

        /** A write that no administrator asked for. */
        public Write(ServiceRecord record, long version, boolean event, boolean forChange,
                List<TypedDecision> decided) {
            this(record, version, event, forChange, decided, Intent.RUN);
        }
    }

    /**
     * Something was decided about a service, perhaps a while ago. No manager acts on it.
     *
     * @param number that of the last decision about it
     * @param last   the decisions
     */
    record Decided(ServiceName service, long number, List<TypedDecision> last) implements GroupMessage {
        public Decided {
            last = last == null ? List.of() : List.copyOf(last);
        }
    }

    /**
     * A request to one member, or an order to all that this member answers.
     *
     * @param to      node id
     * @param joining of the asking manager: a later one knows nothing of its questions
     * @param id      of the question among those of this manager; asked again after a new epoch it is the same
     * @param request the verb
     * @param service the service or instance that it is about
     * @param target  node id of the member that it is about, 0 for none
     * @param purpose what the request means beyond its verb
     * @param decide  whether the one asked is to decide what is done, as the master of all events
     * @param why     what it is asked for, one line
     * @param calls   the one call of a plan that this is, or none
     * @param orders  the one order that this is in place of the request, or none
     */
    record Ask(int to, long joining, long id, ServiceRequest request, ServiceName service, int target,
            RequestPurpose purpose, boolean decide, String why, List<PlanCall> calls, List<OrderCall> orders)
            implements GroupMessage {
        public Ask {
            assert purpose.canTravelWith(request) : request + " cannot travel with the purpose " + purpose;
            why = why == null ? "" : why;
            calls = calls == null ? List.of() : List.copyOf(calls);
            orders = orders == null ? List.of() : List.copyOf(orders);
        }

        /** A question outside any plan. */
        public Ask(int to, long joining, long id, ServiceRequest request, ServiceName service, int target,
                RequestPurpose purpose, boolean decide, String why) {
            this(to, joining, id, request, service, target, purpose, decide, why, List.of(), List.of());
        }
    }

    /**
     * Answers {@link Ask}.
     *
     * @param to      who asked
     * @param joining as asked
     * @param id      as asked
     * @param result  what came out
     * @param owner   node id of who runs the service now, 0 for nobody
     * @param why     one line, may be empty
     */
    record Reply(int to, long joining, long id, ServiceResult result, int owner, String why)
            implements GroupMessage {}

    /** Starts are locked or unlocked on all members. */
    record LockStarts(boolean locked) implements GroupMessage {}

    /** The master of all events has decided about something that happened. */
    record Handled(Occurrence what) implements GroupMessage {}

    /** An order to stop, move or restart a service waits at the sender. A start need not await its health checks. */
    record OrderWaits(ServiceName service) implements GroupMessage {}

    /** The sender's node is in maintenance from now on, or no more; {@code soft} as its cluster.conf has said. */
    record Maintained(boolean on, boolean soft) implements GroupMessage {}

    /** A node attribute is to be written; {@code id} tells the sender's writes apart. */
    record SetAttribute(long id, NodeAttribute attribute) implements GroupMessage {}

    /** The sender has the stored attributes of this age on its disk. */
    record AttributesStored(Stamp stamp) implements GroupMessage {}

    /**
     * An administrator ends the wait for nodes that may have newer stored attributes. Release 0.6.0 sends no component.
     *
     * @param node     the node id whose data is accepted; 0 for any
     * @param services by the name of each service with data, the node ids that may have some
     */
    record ForceAttributes(int node, long wallSeconds, SortedMap<String, List<Integer>> services)
            implements GroupMessage {
        public ForceAttributes {
            services = Collections.unmodifiableSortedMap(services == null ? new TreeMap<>() : new TreeMap<>(services));
        }
    }

    /**
     * All managers are to probe some services.
     *
     * @param asker    node id; 0 for a round that all members want, which is made once however many ask
     * @param id       tells the asker's rounds apart
     * @param version  the oldest version of cluster.conf to probe by
     * @param restarts whether an order is about to stop these services and start them again
     */
    record Probe(int asker, long id, ProbePurpose purpose, int version, List<ServiceName> services, boolean restarts)
            implements GroupMessage {
        public Probe {
            services = List.copyOf(services);
        }

        public boolean isShared() {
            return asker == 0;
        }
    }

    /**
     * The sender has probed, and has sent its sightings.
     *
     * @param round      the number of the round within the epoch, from 1
     * @param inactive   the objects whose status checks have said there that they are stopped
     * @param last       false if it needs the others' reports to judge its own readings, and reports again then
     * @param suspect    the other answers of its status checks, each with its object
     * @param identities by the name of its part, the identity of each inactive object that the sender may run
     */
    record Probed(long round, List<String> inactive, boolean last, List<String> suspect,
            SortedMap<String, String> identities) implements GroupMessage {
        public Probed {
            inactive = inactive == null ? List.of() : List.copyOf(inactive);
            suspect = suspect == null ? List.of() : List.copyOf(suspect);
            identities = Collections.unmodifiableSortedMap(identities == null ? new TreeMap<>()
                    : new TreeMap<>(identities));
        }
    }

    /** A message of a round in which the members test their readiness. */
    sealed interface OfReadiness extends GroupMessage {}

    /** All managers are to test whether their nodes are ready for these services. */
    record ReadinessAsked(String round, List<ServiceName> services) implements OfReadiness {
        public ReadinessAsked {
            services = List.copyOf(services);
        }
    }

    /** The sender has tested, and has written its findings. */
    record ReadinessAnswered(String round) implements OfReadiness {}

    /** A message between the driver of a drill or patch and one node. The shells exchange these without the cores. */
    sealed interface OfTurn extends GroupMessage {}

    /** The node with this id is to take a turn. */
    record TurnAsked(int to, long id, Turn turn) implements OfTurn {}

    /** Answers {@link TurnAsked}. */
    record TurnAnswered(int to, long id, String line) implements OfTurn {}

    /** The sender's manager ends: nothing is to be started there any more. */
    record Exiting() implements GroupMessage {}

    /** The managers of these nodes are to end. */
    record ShutDown(List<Integer> nodes) implements GroupMessage {
        public ShutDown {
            nodes = nodes == null ? List.of() : List.copyOf(nodes);
        }
    }
}

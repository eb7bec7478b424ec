package org.quorate.wire.internal;

import java.util.List;
import java.util.Map;
import org.quorate.margin.Margin;
import org.quorate.margin.Timed;
import org.quorate.protocol.cman.NodeId;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.Touched;

/** A request that is no API. A daemon takes it on the same sockets as the requests of its own protocol. */
public sealed interface InternalRequest {
    /** Asks cmand for {@link InternalReply.Exclusions}. */
    record ExclusionsQuery() implements InternalRequest {}

    /** Asks ccsd for {@link InternalReply.Probes}. A member that takes longer than the limit is unchecked. */
    record ProbesQuery(long limitMillis) implements InternalRequest {}

    /** Asks another node's ccsd for {@link InternalReply.OwnProbes}. */
    record OwnProbesQuery(long limitMillis) implements InternalRequest {}

    /** Asks cmand for {@link InternalReply.Watchdog}. */
    record WatchdogQuery() implements InternalRequest {}

    /** Asks cmand for {@link InternalReply.Silences}. */
    record SilencesQuery() implements InternalRequest {}

    /**
     * Tells cmand that a victim is cut off from its storage and may still run; answered with {@link
     * InternalReply.Noted}. That settles its failures up to this epoch only together with the wait for its watchdog.
     */
    record ReportCutOff(NodeId node, long through) implements InternalRequest {}

    /** Asks fenced for {@link InternalReply.FenceTests}. */
    record FenceTestsQuery() implements InternalRequest {}

    /**
     * Has the fence devices tested now, and is answered with {@link InternalReply.Untested} after that. fenced tests
     * them from its node, and so does a ccsd that another node asks. The local ccsd has all members do it in turn.
     */
    record TestFencing() implements InternalRequest {}

    /** Tells fenced the results of another program's test, and is answered with {@link InternalReply.FenceTests}. */
    record FencingTested(List<DeviceAnswer> answers) implements InternalRequest {
        public FencingTested {
            answers = List.copyOf(answers);
        }
    }

    /** Tells fenced how long another program took to switch a node off, and is answered like a test. */
    record FencingTimed(MethodTime time) implements InternalRequest {}

    /** Asks fenced, after a method's success, for {@link InternalReply.VictimRuns}. */
    record VictimQuery(String node) implements InternalRequest {}

    /** Tells fenced to ignore that a victim's cmand still answers, and is answered like a {@link VictimQuery}. */
    record IgnoreAnswers(String node) implements InternalRequest {}

    /**
     * Asks ccsd for {@link InternalReply.DraftTests}: the local one for all members, another node's for its own.
     *
     * @param owners the node of each service that runs whole
     */
    record TestDraft(byte[] document, Map<String, String> owners) implements InternalRequest {}

    /**
     * Asks the local ccsd for the {@link InternalReply.MarginsKept} of all members, and another one for its own.
     *
     * @param brief whether each has only the days of {@link Margin#brief}
     */
    record MarginsQuery(int mostOfKind, boolean brief) implements InternalRequest {}

    /** Tells the local ccsd of new peaks, and is answered with an empty {@link InternalReply.MarginsKept}. */
    record PeaksSeen(List<Margin> margins) implements InternalRequest {}

    /** Asks rgmanager or fenced for the {@link InternalReply.Limits} that it would now put on these calls. */
    record LimitsQuery(List<Timed> calls) implements InternalRequest {}

    /**
     * Asks the local ccsd for the {@link InternalReply.Events} of the cluster.
     *
     * @param ageMillis   how far to look back; the nodes' clocks may differ
     * @param limitMillis a node that takes longer is left out
     * @param brief       whether only a few members are asked, and only the time of the latest fault is returned
     * @param service     if not empty, a brief answer has the failures of this service instead
     */
    record EventsQuery(long ageMillis, long limitMillis, boolean brief, String service) implements InternalRequest {
        public EventsQuery {
            service = service == null ? "" : service;
        }
    }

    /** Asks another node's ccsd for its own {@link InternalReply.Events}, at most so many bytes of each series. */
    record OwnEventsQuery(long ageMillis, long limitMillis, int mostBytes) implements InternalRequest {}

    /**
     * Gives another node's ccsd copies of events, and is answered with an empty {@link InternalReply.Events}.
     *
     * @param clockMillis the sender's wall clock now
     * @param events      in the form of {@code EventBytes}
     */
    record KeepEvents(long clockMillis, byte[] events) implements InternalRequest {}

    /** Asks rgmanager for {@link InternalReply.Facts}. */
    record FactsQuery() implements InternalRequest {}

    /** Asks for {@link InternalReply.Resources}. The local ccsd completes its rgmanager's answer with the others'. */
    record ResourcesQuery() implements InternalRequest {}

    /** Asks ccsd for {@link InternalReply.ChangeState}, which the named node's ccsd gets from its rgmanager. */
    record ChangeQuery(String node, Touched touched, long ageMillis) implements InternalRequest {}

    /**
     * Asks rgmanager for the {@link InternalReply.Value} of a node's attribute, or without a node, of the cluster's.
     */
    record ValueQuery(String node, String name) implements InternalRequest {}

    /** Sets such an attribute as an agent would, or deletes it if the value is empty. One of the cluster is stored. */
    record SetValue(String node, String name, String value) implements InternalRequest {}

    /** An order of the client library for rgmanager. It travels by its own number, and gets an ordinary reply. */
    record Order(ServiceOrder order) implements InternalRequest {}
}

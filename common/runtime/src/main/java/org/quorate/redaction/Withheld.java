package org.quorate.redaction;

import java.util.List;
import java.util.Optional;
import org.quorate.event.ClusterEvent;
import org.quorate.margin.Limit;
import org.quorate.margin.Margin;
import org.quorate.margin.Margins;
import org.quorate.margin.Peak;
import org.quorate.margin.Timed;
import org.quorate.protocol.ccs.MemberProbes;
import org.quorate.protocol.ccs.NodeReadiness;
import org.quorate.protocol.fence.FenceReply;
import org.quorate.protocol.rgmanager.Decision;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.Instance;
import org.quorate.protocol.rgmanager.ResourceFact;
import org.quorate.protocol.rgmanager.ServiceFacts;
import org.quorate.protocol.rgmanager.Sighting;

/**
 * The daemons' replies for users other than root. A text that may quote an agent is left out whole: an agent can print
 * a password that cluster.conf does not have, so a search for known ones would not do.
 */
public final class Withheld {
    private static final String TEXT = "(only root sees the details)";
    private static final Limit NO_LIMIT_TOLD = new Limit(1, "");

    private Withheld() {}

    private static String text(String text) {
        return text.isEmpty() ? "" : TEXT;
    }

    /** Without the agents' errors. */
    public static FenceReply.Failures from(FenceReply.Failures failures) {
        return new FenceReply.Failures(
                failures.checks().stream().map(one -> new FenceReply.FailedCheck(one.node(), one.device(),
                        one.calledOff(), text(one.why()), one.sinceMillis())).toList(),
                failures.attempts().stream().map(one -> new FenceReply.Attempt(one.node(),
                        one.failure().isEmpty() ? text(one.step()) : "", text(one.failure()))).toList(),
                failures.faults().stream().map(Withheld::text).distinct().toList());
    }

    /** Without the agents' errors, and the arguments that somebody may have written after a script's path. */
    public static NodeReadiness from(NodeReadiness node) {
        var lacks = node.lacks().stream().map(one -> new NodeReadiness.Finding(one.service(),
                one.what().replaceFirst("(?s)(/\\S*)\\s.*", "$1 " + TEXT))).toList();
        return new NodeReadiness(node.node(), node.unchecked(), node.release(), node.file(), lacks, node.atBoot(),
                from(node.fencing()), node.overdue(), node.hung());
    }

    /** Without the agents' errors, and the settings of fence devices. */
    public static MemberProbes from(MemberProbes member) {
        return member.with(from(member.readiness())).with(member.margins().stream().map(Withheld::fromClose).toList());
    }

    /** Without those of fence devices, whose limits are among their settings. */
    public static Margins from(Margins margins) {
        return new Margins(margins.all().stream().filter(one -> one.timed().kind() != Timed.Kind.FENCE).toList(),
                margins.unanswered());
    }

    /** A fence device's close days stay close beside a limit that tells nothing, so all users get one verdict. */
    private static Margin fromClose(Margin close) {
        return close.timed().kind() != Timed.Kind.FENCE ? close : new Margin(close.timed(), NO_LIMIT_TOLD, close.days()
                .stream().map(one -> new Peak(one.atMs(), one.delayMillis(), 0, 0, one.seenBy())).toList());
    }

    /** The text in place of a margin's times, if its limit is withheld. */
    public static Optional<String> textOf(Margin margin) {
        return Optional.of(TEXT).filter(_ -> margin.limit().equals(NO_LIMIT_TOLD));
    }

    /** Without the causes of failures. */
    public static ServiceFacts from(ServiceFacts facts) {
        return new ServiceFacts(facts.replicas(), facts.failures().stream().map(one ->
                new ServiceFacts.PastFailure(one.service(), one.givenUp(), one.when(), text(one.cause()))).toList(),
                facts.waits(), facts.tied(), facts.handsOff(), facts.findings(), facts.orders(),
                facts.sightings().stream().map(Sighting::withoutOutput).toList(), facts.breaches(), facts.walk(),
                facts.lacks(), facts.unhealthy(), facts.troubles().stream().map(one -> new ServiceFacts.Trouble(
                        one.service(), one.downSince(), one.failures().stream()
                                .map(failure -> failure.saying(text(failure.output()))).toList())).toList());
    }

    /** Without reasons and errors, and without who has given an order. */
    public static ClusterEvent from(ClusterEvent event) {
        return switch (event) {
            case ClusterEvent.DaemonStarted _, ClusterEvent.NodeJoined _, ClusterEvent.NodeLeft _,
                    ClusterEvent.NodeLost _, ClusterEvent.QuorumChanged _, ClusterEvent.PowerAsked _,
                    ClusterEvent.NodeFenced _, ClusterEvent.HostProbed _, ClusterEvent.CheckTimedOut _ -> event;
            case ClusterEvent.Noticed one -> new ClusterEvent.Noticed(one.trace(), one.amount(), one.lasting(),
                    one.subjects(), text(one.detail()));
            case ClusterEvent.GaveUp one -> new ClusterEvent.GaveUp(one.daemon(), one.ground(), text(one.why()));
            case ClusterEvent.NodeSuspected one ->
                    new ClusterEvent.NodeSuspected(one.node(), one.sign(), one.silentMillis(), text(one.detail()));
            case ClusterEvent.FenceTried one -> new ClusterEvent.FenceTried(one.node(), one.level(), "", List.of(),
                    one.kind(), one.before(), one.success(), one.tookMillis(), one.ordered(), text(one.error()),
                    one.stopped());
            case ClusterEvent.ServiceChanged one -> new ClusterEvent.ServiceChanged(one.service(), one.step(),
                    one.node(), one.instance(), one.version(), text(one.why()));
            case ClusterEvent.ConfigChanged one ->
                    new ClusterEvent.ConfigChanged(one.version(), one.node(), "", "", one.drained());
            case ClusterEvent.Ordered one -> new ClusterEvent.Ordered(one.verb(), one.subject(), one.target(), "", "");
            case ClusterEvent.CommandGiven one -> new ClusterEvent.CommandGiven(one.command(), "");
            case ClusterEvent.WalkChanged one ->
                    new ClusterEvent.WalkChanged(one.walk(), one.stage(), one.node(), text(one.text()), "",
                            one.aborted());
        };
    }

    /** Without the answer of its health check. */
    public static ResourceFact from(ResourceFact one) {
        return new ResourceFact(one.service(), one.node(), one.path(), one.name(), one.depth(), one.state(),
                one.paused(), one.health(), "");
    }

    /** Without its note. */
    public static Instance from(Instance one) {
        return new Instance(one.service(), one.node(), one.state(), one.score(), text(one.note()));
    }

    /** Without the reasons. Those of nodes list the attributes that agents have set. */
    public static Explanation from(Explanation all) {
        var nodes = all.nodes().stream().map(one -> new Explanation.Node(one.id(), one.name(), one.online(),
                one.score(), one.room(), text(one.why()))).toList();
        return new Explanation(all.record(), all.ready(), all.locked(), all.policy(), nodes,
                all.decisions().stream().map(Withheld::from).toList(), text(all.waitsFor()));
    }

    private static Decision from(Decision one) {
        return new Decision(one.number(), one.when(), one.node(), one.what(), text(one.why()), one.restarts());
    }
}

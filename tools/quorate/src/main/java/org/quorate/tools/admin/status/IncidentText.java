package org.quorate.tools.admin.status;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.EventText;
import org.quorate.event.incident.Outage;
import org.quorate.event.loss.Cause;
import org.quorate.event.loss.NodeLoss;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.wording.Prose;

/** The words for the latest incident. They quote no agent: a problem that lasts does that, and so does {@code why}. */
record IncidentText(LatestFault fault, ClusterStatus status) {
    /** What has failed, what that meant for the services, and the command that says more. */
    List<Prose> paragraphs() {
        var losses = fault.losses();
        var paragraphs = new ArrayList<Prose>();
        if (fault.isBlackout()) {
            paragraphs.add(Prose.of("All nodes went down together."));
        } else {
            losses.stream().limit(Topic.FEW).map(this::of).forEach(paragraphs::add);
        }
        if (losses.size() > Topic.FEW && !fault.isBlackout()) {
            paragraphs.add(Prose.of("Also lost: {0}.",
                    TopicText.some(losses.stream().skip(Topic.FEW).map(NodeLoss::node).toList())));
        }
        var failure = fault.incident().all(ServiceChanged.class)
                .filter(one -> losses.isEmpty() && one.step().isFailure()).findFirst();
        failure.map(IncidentText::of).ifPresent(paragraphs::add);
        paragraphs.addAll(outages());
        losses.stream().findFirst().map(loss -> Prose.of("`quorate node why {0}` says more.", loss.node()))
                .or(() -> failure.map(one -> Prose.of("`quorate service why {0}` says more.",
                        EventText.service(one.service())))).ifPresent(paragraphs::add);
        return paragraphs;
    }

    private Prose of(NodeLoss loss) {
        boolean fenced = fault.wasFenced(loss.node());
        if (!status.quorum().quorate() && !fenced && loss.cause() == Cause.UNKNOWN) {
            // This node may be the one that is cut off.
            return Prose.of("Contact with {0} was lost.", loss.node());
        }
        return Prose.of("{0}" + (fenced ? " and was fenced." : ".") + (status.has(loss.node()) && loss.back()
                ? " It is back." : ""), loss.headline());
    }

    private static Prose of(ServiceChanged failure) {
        String what = switch (failure.step()) {
            case START_FAILED -> "{0} did not start on {1}.";
            case STOP_FAILED -> "{0} could not be stopped on {1}.";
            case PART_FAILED -> "A part of {0} failed on {1}.";
            case FAILED, STARTING, STARTED, STOPPING, STOPPED, DISABLED, LOST, FROZEN, THAWED -> "{0} failed on {1}.";
        };
        return Prose.of(failure.instance() ? "The instance of {0} on {1} failed." : what,
                EventText.service(failure.service()), failure.node());
    }

    private List<Prose> outages() {
        var over = fault.incident().outages().stream().filter(Outage::isOver).toList();
        var ended = over.size() <= Topic.FEW ? over.stream().map(IncidentText::of)
                : Stream.of(Prose.of("{0} started again, each after at most {1}.", names(over),
                        EventText.time(over.stream().mapToLong(Outage::millis).max().orElseThrow())));
        return Stream.concat(ended, status.quorum().quorate() ? stillDown() : withoutQuorum()).toList();
    }

    /** The record of a start may be missing, so the present state decides. */
    private Stream<Prose> stillDown() {
        Set<String> idle = status.services().stream().filter(one -> !status.is(one, ServiceState.STARTED))
                .map(ClusterStatus.Service::name).collect(Collectors.toSet());
        return aboutOpen("Not started again so far: {0}.",
                one -> status.servicesKnown() && idle.contains(one.service()));
    }

    /** Other nodes may be quorate and run these services, so this node tells only what it has seen. */
    private Stream<Prose> withoutQuorum() {
        return Stream.concat(aboutOpen("Without quorum, the services here had to stop: {0}.",
                        one -> status.has(one.from())),
                aboutOpen("Last seen on a node that is out of reach: {0}.", one -> !status.has(one.from())));
    }

    private Stream<Prose> aboutOpen(String pattern, Predicate<Outage> which) {
        var open = fault.incident().outages().stream().filter(one -> !one.isOver()).filter(which).toList();
        return open.isEmpty() ? Stream.empty() : Stream.of(Prose.of(pattern, names(open)));
    }

    private static Prose of(Outage outage) {
        return Prose.of(outage.to().equals(outage.from()) ? "{0} started again on {1}, after {2}."
                : "{0} moved to {1}, and was down for {2}.", EventText.service(outage.service()), outage.to(),
                EventText.time(outage.millis()));
    }

    private static String names(List<Outage> outages) {
        return TopicText.some(outages.stream().map(one -> EventText.service(one.service())).distinct().toList());
    }
}

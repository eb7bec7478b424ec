package org.quorate.rgmanager.prediction;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.prediction.Remark;
import org.quorate.protocol.rgmanager.ResourceChange;
import org.quorate.protocol.rgmanager.ResourceChange.Deed;
import org.quorate.protocol.rgmanager.ServiceChange;
import org.quorate.protocol.rgmanager.ServiceChange.Kind;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.Sighting;
import org.quorate.rgmanager.core.agreement.VersionedRecord;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.change.InstanceChange;
import org.quorate.rgmanager.core.policy.ReplicatedServices;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.SightingRules;
import org.quorate.rgmanager.core.state.ManagerSnapshot;
import org.quorate.rgmanager.prediction.StandInAgents.Call;
import org.quorate.wording.Phrase;

/** The description of what one prediction did to each service: the calls of its agents, and where it ended. */
final class PredictedChanges {
    private static final Position ABSENT = Position.down(Remark.NO_NODE);

    private final ServiceConfiguration old;
    private final ServiceConfiguration now;
    private final Function<ServiceName, ChangeCauses> causes;
    private final KnownFailures failures;
    private final SortedMap<ServiceName, Position> before;
    private final SortedMap<ServiceName, Position> after;
    private final Map<ServiceName, String> whyStopped;
    /** By service, with those of its instances. */
    private final Map<ServiceName, List<Call>> calls;
    private final Map<ServiceName, List<PredictionRun.Transition>> transitions;
    private final Set<ServiceName> frozen;
    private final StandInAgents agents;
    private final StandInReadiness readiness;
    /** The whole copies that ran outside the cluster's control at the beginning. */
    private final List<Sighting> copies;
    /** The services that their owners had ceased to run by then. */
    private final List<ServiceName> vacated;

    PredictedChanges(ServiceConfiguration old, Function<ServiceName, ChangeCauses> causes, KnownFailures failures,
            SortedMap<ServiceName, Position> before, List<Sighting> sightings, PredictionRun ended) {
        copies = sightings.stream().filter(seen -> seen.is(Sighting.Kind.WHOLE) && SightingRules.objects(seen))
                .toList();
        vacated = sightings.stream().filter(seen -> seen.is(Sighting.Kind.VACATED)).map(Sighting::service).toList();
        this.old = old;
        this.causes = causes;
        this.failures = failures;
        this.before = before;
        now = ended.configuration();
        after = Position.allIn(ended);
        agents = ended.agents();
        readiness = ended.readiness();
        whyStopped = ended.whyStopped();
        calls = ended.agents().calls().stream().collect(Collectors.groupingBy(call -> serviceOf(call.unit())));
        transitions = ended.transitions().stream().collect(Collectors.groupingBy(one -> serviceOf(one.unit())));
        frozen = ended.snapshot().records().stream().map(VersionedRecord::record).filter(ServiceRecord::frozen)
                .map(ServiceRecord::name).collect(Collectors.toSet());
    }

    private ServiceName serviceOf(ServiceName unit) {
        return (now.has(unit) ? now : old).replicated().serviceOf(unit);
    }

    /** Its owner at the beginning; empty for none. */
    String formerOwnerOf(ServiceName service) {
        return before.getOrDefault(service, ABSENT).owner();
    }

    /** Its owner at the end; empty for none. */
    String ownerOf(ServiceName service) {
        return after.getOrDefault(service, ABSENT).owner();
    }

    /** The services that are frozen at the end, and have run all the time. */
    Stream<ServiceName> leftPaused() {
        return frozen.stream().filter(service -> now.has(service) && ran(service)
                && after.getOrDefault(service, ABSENT).runs() && !stoppedWhole(service)).sorted();
    }

    private boolean ran(ServiceName service) {
        return before.getOrDefault(service, ABSENT).runs();
    }

    /** Whether a service ran at the beginning, and does not at the end. */
    boolean loses(ServiceName service) {
        return ran(service) && !after.getOrDefault(service, ABSENT).runs();
    }

    /** Whether a service ran at the beginning, and was down for a moment at least. */
    boolean interrupts(ServiceName service) {
        return ran(service) && stoppedWhole(service);
    }

    /** Whether a node had a service, or an instance of one without a primary, and has it no more. */
    boolean takesOff(ServiceName service, String node) {
        return !node.isEmpty() && before.getOrDefault(service, ABSENT).isOn(node)
                && !after.getOrDefault(service, ABSENT).isOn(node);
    }

    /** The change of a service. {@code owners} are the nodes on which it ends in any timing. */
    ServiceChange of(ServiceName service, List<String> owners) {
        var was = before.getOrDefault(service, ABSENT);
        var end = after.getOrDefault(service, ABSENT);
        var resources = resources(service);
        BiFunction<Kind, String, ServiceChange> change =
                (kind, why) -> new ServiceChange(service, kind, was.node(), why, resources);
        if (!old.has(service) && end.runs() && agents.runsAsFound(end.node(), service)) {
            return change.apply(Kind.ADDED, adoption(owners));
        } else if (!old.has(service)) {
            return change.apply(Kind.ADDED, end.runs() ? "it starts" + on(owners)
                    : !end.isDisabled() ? whyDown(service)
                    : now.policy(service).autostart() ? "an order keeps it stopped" : "its autostart is off");
        } else if (!now.has(service)) {
            return change.apply(was.node() != 0 && !stoppedWhole(service) ? Kind.ABANDONED : Kind.REMOVED,
                    frozen.contains(service) ? "it is " + Phrase.FROZEN.mark() : "it is not in the new configuration");
        } else if (was.runs() && !end.runs() || was.node() != 0 && end.node() == 0) {
            return change.apply(Kind.STOPPED, joined(edit(service), whyDown(service)));
        } else if (copies.stream().anyMatch(seen -> seen.service().equals(service)
                && owners.equals(List.of(now.nameOf(seen.node())))) && !was.owner().equals(end.owner())) {
            // The old owner's stop interrupts something only if it still runs the service.
            return new ServiceChange(service, Kind.RESTARTED, vacated.contains(service) ? 0 : was.node(),
                    adoption(owners), List.of());
        } else if (was.node() == 0) {
            return end.runs() ? change.apply(Kind.RESTARTED, "it starts" + on(owners) + detour(service))
                    : idle(service);
        } else if (stoppedWhole(service)) {
            return change.apply(Kind.RESTARTED, joined(cause(service), !end.runs() ? whyDown(service)
                    : owners.isEmpty() || owners.contains(was.owner()) ? "it starts again" + on(owners)
                    : "it moves to " + String.join(" or ", owners)));
        } else if (!was.runs() && end.runs()) {
            return new ServiceChange(service, Kind.RESTARTED, 0,
                    joined(restartedInstances(service), "it gets a primary" + on(owners)), resources);
        }
        return running(service, resources);
    }

    /** The stops of what an earlier update has removed and left running. */
    Stream<ServiceChange> ofAbandoned(ManagerSnapshot earlier) {
        return earlier.records().stream().map(VersionedRecord::record).filter(record -> record.holder() != 0
                        && !old.has(record.name()) && !now.has(record.name())
                        && transitions.getOrDefault(record.name(), List.of()).stream()
                                .anyMatch(PredictionRun.Transition::stops))
                .map(record -> new ServiceChange(record.name(), Kind.REMOVED, record.holder(),
                        "cluster.conf does not have it any more", List.of()));
    }

    /** A service may start early in a change, and have to stop for a later part of it, such as a switchover. */
    private String detour(ServiceName service) {
        return transitions.getOrDefault(service, List.of()).stream().filter(one -> one.unit().equals(service))
                .dropWhile(PredictionRun.Transition::stops).anyMatch(PredictionRun.Transition::stops)
                ? ", after an earlier start and stop" : "";
    }

    private static String adoption(List<String> owners) {
        return "it is adopted" + on(owners) + ", where it runs already";
    }

    private static String on(List<String> nodes) {
        return nodes.isEmpty() ? "" : " on " + String.join(" or ", nodes);
    }

    private static String joined(String first, String second) {
        return first.isEmpty() || second.isEmpty() ? first + second : first + "; " + second;
    }

    private ServiceChange idle(ServiceName service) {
        boolean edited = policy(service).isPresent() || Stream.of(service,
                ReplicatedServices.instance(service, now.nodes().isEmpty() ? 0 : now.nodes().firstKey()))
                .flatMap(unit -> now.root(unit).stream()).anyMatch(causes.apply(service)::touch);
        return new ServiceChange(service, Kind.UNTOUCHED, 0,
                edited ? "its next start uses the new definition; " + whyDown(service) : "", List.of());
    }

    /** A service that ran all the time, if perhaps not all of it. */
    private ServiceChange running(ServiceName service, List<ResourceChange> resources) {
        if (frozen.contains(service) && resources.isEmpty()) {
            return new ServiceChange(service, Kind.UNTOUCHED, before.get(service).node(),
                    "it is " + Phrase.FROZEN.mark(), resources);
        }
        var policy = policy(service)
                .filter(one -> resources.stream().noneMatch(other -> other.resource().equals(one.resource())));
        var all = Stream.concat(policy.stream(), resources.stream()).toList();
        String from = before.get(service).owner();
        String why = from.isEmpty() || from.equals(ownerOf(service)) ? restartedInstances(service)
                : joined(cause(service), "it migrates to " + ownerOf(service));
        var kind = !why.isEmpty() || all.stream().anyMatch(one -> one.deed() != Deed.RECONFIGURE) ? Kind.CHANGED
                : all.isEmpty() ? Kind.UNTOUCHED : Kind.RECONFIGURED;
        return new ServiceChange(service, kind, before.get(service).node(), why, all);
    }

    /** The line of a service names its primary's node, so its resources would seem to restart there. */
    private String restartedInstances(ServiceName service) {
        var stopped = transitions.getOrDefault(service, List.of()).stream().filter(PredictionRun.Transition::stops)
                .map(PredictionRun.Transition::unit).collect(Collectors.toSet());
        var nodes = now.nodes().keySet().stream()
                .filter(node -> stopped.contains(ReplicatedServices.instance(service, node))).map(now::nameOf)
                .filter(after.get(service).instances()::contains).toList();
        return nodes.isEmpty() || !roll(service).isEmpty() ? roll(service)
                : nodes.size() == 1 ? "its instance on " + nodes.getFirst() + " restarts"
                : "its instances on " + String.join(", ", nodes) + " restart";
    }

    private String roll(ServiceName service) {
        return InstanceChange.of(old, now, service) != InstanceChange.ROLL ? ""
                : before.get(service).instances().size() == 1 ? "its only instance restarts"
                : "its instances restart one at a time";
    }

    /** The new values of a service's own attributes that only rgmanager reads. No agent is called for them. */
    private Optional<ResourceChange> policy(ServiceName service) {
        return Optional.of(ChangeCauses.ofPolicy(old.root(service).orElseThrow(), now.root(service).orElseThrow()))
                .filter(words -> !words.isEmpty())
                .map(words -> new ResourceChange(service.text(), Deed.RECONFIGURE, words));
    }

    /** Whether there was a moment without its owner or primary, or without any of its instances. */
    private boolean stoppedWhole(ServiceName service) {
        var running = old.nodes().entrySet().stream()
                .filter(node -> before.get(service).instances().contains(node.getValue()))
                .map(node -> ReplicatedServices.instance(service, node.getKey()))
                .collect(Collectors.toCollection(TreeSet::new));
        for (var one : transitions.getOrDefault(service, List.of())) {
            if (one.stops() && (one.unit().equals(service) || running.remove(one.unit()) && running.isEmpty())) {
                return true;
            } else if (!one.stops() && !one.unit().equals(service)) {
                running.add(one.unit());
            }
        }
        return false;
    }

    private List<Call> callsOf(ServiceName service) {
        return calls.getOrDefault(service, List.of());
    }

    /** Why a service stops as a whole: by its new definition, or else in rgmanager's words. */
    private String cause(ServiceName service) {
        return edit(service).isEmpty() ? whyStopped.getOrDefault(service, "") : edit(service);
    }

    private String edit(ServiceName service) {
        var instances = InstanceChange.of(old, now, service);
        if (instances != InstanceChange.ROLL) {
            return instances == InstanceChange.REPLACE ? "its instances change, on all nodes"
                    : causes.apply(service).whyStopped(service.text());
        }
        // A changed resource stops after those below it.
        String why = callsOf(service).reversed().stream().filter(call -> call.deed() == Deed.STOP)
                .map(call -> causes.apply(service).whyStopped(call.path())).filter(words -> !words.isEmpty())
                .findFirst().orElse("");
        var was = before.get(service);
        return joined(why, roll(service) + (was.owner().isEmpty() || was.instances().size() == 1 ? ""
                : ", that on " + was.owner() + " after a switchover"));
    }

    private String whyDown(ServiceName service) {
        var end = after.get(service);
        if (end.isDisabled()) {
            return before.get(service).isDisabled() ? "it stays " + Phrase.DISABLED.mark()
                    : Phrase.IT_IS_DISABLED.mark();
        }
        String reason = end.obstacle().orElseThrow().marked();
        String detail = readiness.reasons(service, now::nameOf).filter(_ -> failures.explain(service, end))
                .map(why -> why + "; a start is tried, in case that test is wrong")
                .orElseGet(() -> failures.detail(service, end));
        return "it stays down, because " + reason.substring(0, 1).toLowerCase(Locale.ROOT)
                + reason.substring(1, reason.length() - 1) + (detail.isEmpty() ? "" : " (" + detail + ")");
    }

    private Stream<ResourceChange> instances(ServiceName service) {
        var was = before.getOrDefault(service, ABSENT).instances();
        var is = after.getOrDefault(service, ABSENT).instances();
        return Stream.concat(old.nodes().entrySet().stream(), now.nodes().entrySet().stream()).distinct()
                .filter(node -> was.contains(node.getValue()) != is.contains(node.getValue()))
                .map(node -> is.contains(node.getValue())
                        ? new ResourceChange(service + "/the instance on " + node.getValue(), Deed.START,
                                "its policy allows one there")
                        : new ResourceChange(service + "/the instance on " + node.getValue(), Deed.STOP,
                                whyStopped.getOrDefault(ReplicatedServices.instance(service, node.getKey()), "")));
    }

    /** What happened to each use of a resource, stops first. An instance that comes or goes counts as one. */
    private List<ResourceChange> resources(ServiceName service) {
        var was = before.getOrDefault(service, ABSENT).instances();
        var is = after.getOrDefault(service, ABSENT).instances();
        var all = new ArrayList<>(instances(service).toList());
        var stops = new LinkedHashMap<String, Call>();
        var others = new LinkedHashMap<String, Call>();
        for (var call : callsOf(service)) {
            String node = now.nameOf(call.node());
            if (call.unit().equals(service)
                    || !call.path().equals(call.unit().text()) && was.contains(node) && is.contains(node)) {
                String path = service + call.path().substring(call.unit().text().length());
                (call.deed() == Deed.STOP ? stops : others).putIfAbsent(path, call);
            }
        }
        var why = causes.apply(service);
        stops.forEach((path, call) -> all.add(new ResourceChange(path,
                others.remove(path) == null ? Deed.STOP : Deed.RESTART, Optional.of(why.whyStopped(call.path()))
                        .filter(words -> !words.isEmpty()).orElse("it is part of what stops"))));
        others.forEach((path, call) -> all.add(new ResourceChange(path, call.deed(), why.whyStarted(call.path()))));
        return all;
    }
}

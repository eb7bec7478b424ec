package org.quorate.tools.admin.walk;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.cli.ShortList;
import org.quorate.config.fence.FenceDevice;
import org.quorate.config.placement.ServiceSettings;
import org.quorate.health.ClusterStatus;
import org.quorate.prediction.Plan;
import org.quorate.proof.Provable;
import org.quorate.protocol.rgmanager.Explanation;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.Effect;
import org.quorate.tools.admin.change.Names;
import org.quorate.tools.admin.change.WrongInput;
import org.quorate.tools.service.ExplanationQuery;
import org.quorate.walk.WalkMode;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;
import org.quorate.wording.Wording;

/** Makes the steps of a new walk from the cluster as it is, and says what they interrupt. */
final class WalkPlanner {
    /** The journal of so many steps takes a quarter of the attributes that the cluster can store. */
    private static final int MOST_STEPS = 2000;

    private final ActiveConfig active;
    private final ClusterStatus status;
    private final WalkRequest request;
    private final Provable provable;
    private final List<WalkStep> steps = new ArrayList<>();
    private final SequencedSet<String> notes = new LinkedHashSet<>();

    /** The steps, and lines for people. */
    record Planned(List<WalkStep> steps, List<String> notes) {}

    WalkPlanner(ActiveConfig active, ClusterStatus status, WalkRequest request) {
        this.active = active;
        this.status = status;
        this.request = request;
        provable = new Provable(active.config());
    }

    Planned plan() throws IOException {
        if (request.mode() == WalkMode.SERVICES) {
            planMoves();
        } else {
            planVisits();
        }
        if (steps.size() > MOST_STEPS) {
            throw new WrongInput("that would be more than " + MOST_STEPS + " steps; name some services, or use --node");
        }
        return new Planned(steps, List.copyOf(notes));
    }

    private Stream<ClusterStatus.Service> owned() {
        return movable(active, status);
    }

    /** The services that run on one node, and are not paused. */
    static Stream<ClusterStatus.Service> movable(ActiveConfig active, ClusterStatus status) {
        var provable = new Provable(active.config());
        return status.services().stream().filter(one -> one.isRecordedAs(ServiceState.STARTED) && !one.frozen()
                && provable.service(one.name()).filter(ServiceSettings::hasOwner).isPresent());
    }

    /** The nodes that could take a service now. */
    static List<String> takers(ActiveConfig active, String service) throws IOException {
        return switch (ExplanationQuery.ask(active.paths(), ServiceName.parse(service), Wording.QUORATE)) {
            case ExplanationQuery.Why(var why) -> why.nodes().stream().filter(Explanation.Node::canTake)
                    .map(Explanation.Node::name).toList();
            case ExplanationQuery.Unknown(var line) -> throw new IOException(line);
        };
    }

    private void planMoves() throws IOException {
        var named = new ArrayList<String>();
        for (String service : request.services()) {
            if (active.names().findService(service).isEmpty() && status.has(service)) {
                throw new WrongInput(service + " is a node, not a service; use --node " + service);
            }
            named.add(Names.nameOf(active.names().service(service)).text());
        }
        for (var service : owned().filter(one -> named.isEmpty() || named.contains(one.name())).toList()) {
            var targets = takers(active, service.name()).stream()
                    .filter(node -> !node.equals(service.owner()) && request.visits(node)).toList();
            targets.forEach(node -> steps.add(new WalkStep(Kind.MOVE, node, service.name())));
            if (!targets.isEmpty()) {
                steps.add(new WalkStep(Kind.RETURN, service.owner(), service.name()));
            }
        }
        var moving = steps.stream().map(WalkStep::subject).collect(Collectors.toSet());
        var idle = status.services().stream().map(ClusterStatus.Service::name)
                .filter(name -> (named.isEmpty() || named.contains(name)) && !moving.contains(name)).toList();
        if (!idle.isEmpty()) {
            notes.add("Left out, for not running or having no other node to go to alone: " + list(idle.stream()) + ".");
        }
        if (!steps.isEmpty() && steps.size() <= MOST_STEPS) {
            var effect = active.effectOf(steps.stream().map(step -> new Plan.Step(
                    step.subject().startsWith("vm:") ? Plan.Action.MIGRATE : Plan.Action.RELOCATE, step.subject(),
                    step.node())).toList());
            noteInterruptions("The moves interrupt ", effect);
        }
    }

    private void planVisits() throws IOException {
        var mode = request.mode();
        var nodes = order(status, mode.patches()).stream().filter(one -> request.visits(one.name())).toList();
        if (request.onlyIf().isPresent()) {
            nodes.forEach(node -> steps.add(new WalkStep(Kind.ASK, node.name())));
        }
        for (var node : nodes) {
            var work = mode.patches() ? patchOf(node.name()) : fencingOf(node.name());
            boolean drains = !work.isEmpty() && mode != WalkMode.CRASH && !node.maintenance();
            if (drains) {
                steps.add(new WalkStep(Kind.DRAIN, node.name()));
            }
            steps.addAll(work);
            if (drains) {
                steps.add(new WalkStep(Kind.RESUME, node.name()));
            }
            if (drains && mode.patches() && !node.equals(nodes.getLast()) && owned().findAny().isPresent()) {
                steps.add(new WalkStep(Kind.TRY, node.name()));
            }
            if (!work.isEmpty() && node.maintenance()) {
                notes.add(node.name() + " is drained, and stays so." + (nodes.size() == 1 ? ""
                        : " Resume it first, or visit it alone with '--node " + node.name() + "'."));
            }
            if (!work.isEmpty()) {
                noteInterruptions("As the services run now, the visit to " + node.name() + " interrupts ",
                        active.effectOfFailure(node.name()));
            }
        }
        if (!mode.patches() && !steps.isEmpty()) {
            owned().forEach(service -> steps.add(new WalkStep(Kind.RETURN, service.owner(), service.name())));
            notes.add("Each node is reset without a shutdown. A wrong plug may hit another machine, even one outside"
                    + " the cluster.");
        }
    }

    /** A patch begins with the nodes that have no service. A fencing ends with the node on which the command runs. */
    static List<ClusterStatus.Node> order(ClusterStatus status, boolean patches) {
        Comparator<ClusterStatus.Node> emptyFirst = Comparator.comparing(node -> status.services().stream()
                .anyMatch(service -> service.owner().equals(node.name())));
        Comparator<ClusterStatus.Node> ownLast = Comparator.comparing(node -> node.name().equals(status.node()));
        return status.nodes().stream().filter(node -> status.has(node.name()))
                .sorted(patches ? emptyFirst.thenComparing(ownLast) : ownLast.thenComparing(emptyFirst)).toList();
    }

    private List<WalkStep> patchOf(String node) {
        return Stream.of(Kind.RUN, Kind.REBOOT).filter(kind -> kind == Kind.RUN ? !request.command().isEmpty()
                : request.mode() == WalkMode.PATCH_AND_REBOOT).map(kind -> new WalkStep(kind, node, ""))
                .toList();
    }

    private List<WalkStep> fencingOf(String node) throws WrongInput {
        var work = new ArrayList<WalkStep>();
        var methods = active.node(node).methods();
        for (int at = 0; at < methods.size(); at++) {
            if (methods.get(at).devices().stream().anyMatch(FenceDevice::onlyListens)) {
                notes.add("Method " + (at + 1) + " of " + node + " is left out, because it waits for a message that"
                        + " only a crashed kernel sends.");
            }
        }
        for (var way : provable.fencingOf(active.node(node)).toList()) {
            if (provable.method(way).filter(active.node(node)::isLeftRunningBy).isPresent()) {
                notes.add("Method " + way.subject() + " of " + node + " is left out, because it resets no machine.");
            } else {
                work.add(new WalkStep(request.mode() == WalkMode.CRASH ? Kind.CRASH : Kind.FENCE, node,
                        way.subject()));
            }
        }
        return work;
    }

    private void noteInterruptions(String start, Effect effect) {
        var interrupted = effect.services().stream().filter(Effect.Service::interrupted).toList();
        notes.add(start + (interrupted.isEmpty() ? "no service" : list(interrupted.stream().map(Effect.Service::name)))
                + ".");
        effect.objections().forEach(why -> notes.add("Warning: it may stop on the way, because " + why + "."));
    }

    private static String list(Stream<String> services) {
        return ShortList.ofServices(services.map(Names::shortName).toList());
    }
}

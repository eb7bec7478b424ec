package org.quorate.event.incident;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.ServiceChanged;
import org.quorate.event.ClusterEvent.ServiceChanged.Step;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.event.EventKinds;
import org.quorate.event.Trace;
import org.quorate.event.incident.Incident.Kind;

/**
 * Gives each event of a history to an incident. An event about a lost node belongs to that loss, and a step of a
 * service belongs to whatever has stopped the service. An event without such a tie belongs to the latest cause, unless
 * a quiet minute has passed.
 */
final class Grouping {
    private static final long QUIET = Duration.ofMinutes(1).toMillis();
    /** How long before a loss its signs and its order may come. */
    private static final long LEAD = Duration.ofMinutes(2).toMillis();
    /** Losses within this time count as one incident, and so do a command and its orders. */
    private static final long TOGETHER = Duration.ofSeconds(10).toMillis();
    /** After so long without an event, a walk or a recovery that has no recorded end is over. */
    private static final long ABANDONED = Duration.ofHours(1).toMillis();
    /** The members record one epoch within this time. */
    private static final long MOMENT = Duration.ofSeconds(2).toMillis();
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final List<HistoryEvent> events;
    private final Lives lives;
    /** The indexes of the events that may be signs of a node's loss, since its entry or its last loss. */
    private final Map<String, Deque<Integer>> signs = new HashMap<>();
    /** The group of each event that has been placed, by the event's index. */
    private final List<Group> groups = new ArrayList<>();
    /** The latest loss of each node. */
    private final Map<String, Group> losses = new HashMap<>();
    /** The time of each node's latest entry. */
    private final Map<String, Long> joins = new HashMap<>();
    /** What has stopped each service that is not at rest yet. */
    private final Map<String, Group> services = new HashMap<>();
    /** The latest order about each service, until that service takes a step. The order may cause none. */
    private final Map<String, Group> orders = new HashMap<>();
    /** The index of each service's check that has timed out, until the service's next failure. */
    private final Map<String, Integer> hungChecks = new HashMap<>();
    /** The latest command of each node, with its event. */
    private final Map<String, Command> commands = new HashMap<>();
    /** The command of each node before that one, if it had given no order when the latest came. */
    private final Map<String, Command> overtaken = new HashMap<>();
    private Optional<Group> latestLoss = Optional.empty();
    private Optional<Group> latestMembership = Optional.empty();
    private Optional<Group> walk = Optional.empty();
    /** The group of the latest cause. */
    private Optional<Group> current = Optional.empty();
    /** The event that is being placed. */
    private HistoryEvent now;

    private record Command(Group group, long atMillis) {}

    private Grouping(List<HistoryEvent> events) {
        this.events = events;
        lives = new Lives(events);
    }

    /** The incidents of events that are in their order. */
    static List<Incident> of(List<HistoryEvent> events) {
        var grouping = new Grouping(events);
        for (var one : events) {
            grouping.now = one;
            grouping.noteSigns();
            var group = grouping.place().root();
            group.add(one);
            grouping.groups.add(group);
        }
        return grouping.incidents();
    }

    private List<String> entering() {
        return lives.entering(groups.size());
    }

    private void noteSigns() {
        for (String node : entering()) {
            joins.put(node, now.atMillis());
            signs.remove(node);
        }
        // A node that is cut off suspects the others, as they suspect it.
        Stream.concat(endangered(now).stream(),
                        now.event() instanceof ClusterEvent.NodeSuspected ? now.nodes().stream() : Stream.empty())
                .forEach(node -> signs.computeIfAbsent(node, _ -> new ArrayDeque<>()).push(groups.size()));
    }

    private List<Incident> incidents() {
        groups.replaceAll(Group::root);
        var members = new LinkedHashMap<Group, List<HistoryEvent>>();
        for (int at = 0; at < events.size(); at++) {
            members.computeIfAbsent(groups.get(at), _ -> new ArrayList<>()).add(events.get(at));
        }
        var outages = Outages.of(events, groups, members);
        return members.entrySet().stream().map(one ->
                one.getKey().toIncident(one.getValue(), outages.getOrDefault(one.getKey(), List.of()))).toList();
    }

    private Group place() {
        return switch (now.event()) {
            case ClusterEvent.NodeLost lost -> lost(lost.node(), Long.toString(lost.epoch()));
            case ClusterEvent.Noticed _ when lives.isUnseenEnd(groups.size()) && missing(seer()).isEmpty() -> {
                var loss = lost(seer(), "at-" + now.atMillis());
                loss.loseUnseen(seer(), now.atMillis());
                // What starts next is a recovery, whatever was ordered before.
                services.clear();
                orders.clear();
                yield loss;
            }
            case ClusterEvent.NodeJoined(var node, _) -> returned(entering())
                    // The node itself may have recorded its quorum a moment earlier.
                    .or(() -> Optional.ofNullable(losses.get(node))
                            .filter(loss -> loss.subjects().contains(node) && isWithin(loss, MOMENT)))
                    .orElseGet(this::membership);
            case ClusterEvent.QuorumChanged _ -> returned(now.members())
                    .or(this::ofMissingSeers).or(() -> latestLoss.filter(loss -> isWithin(loss, TOGETHER)))
                    .orElseGet(this::membership);
            case ClusterEvent.DaemonStarted _, ClusterEvent.NodeLeft _ -> ofMissingSeers()
                    .or(() -> Optional.ofNullable(losses.get(seer())).filter(loss -> current.equals(Optional.of(loss))
                            && now.event() instanceof ClusterEvent.DaemonStarted && isWithin(loss, QUIET)))
                    .orElseGet(this::membership);
            case ClusterEvent.NodeFenced fenced -> missing(fenced.node())
                    .or(() -> Optional.ofNullable(losses.get(fenced.node())).filter(loss -> isWithin(loss, TOGETHER)))
                    .orElseGet(this::untied);
            // A method is stopped when its victim rejoins, and may have rebooted that node all the same.
            case ClusterEvent.FenceTried tried when !tried.ordered() && losses.containsKey(tried.node())
                    && isWithin(losses.get(tried.node()), TOGETHER) -> losses.get(tried.node());
            case ClusterEvent.NodeSuspected _, ClusterEvent.PowerAsked _, ClusterEvent.FenceTried _,
                    ClusterEvent.HostProbed _, ClusterEvent.Noticed _, ClusterEvent.GaveUp _ ->
                    endangered(now).flatMap(this::missing).or(this::ofMissingSeers).orElseGet(this::sign);
            case ServiceChanged change -> service(change);
            case ClusterEvent.CheckTimedOut check -> {
                hungChecks.put(check.service(), groups.size());
                yield sign();
            }
            case ClusterEvent.ConfigChanged change -> update(change);
            case Ordered order -> endangered(now).flatMap(this::missing).orElseGet(() -> order(order));
            case ClusterEvent.CommandGiven _ -> command();
            case WalkChanged change -> walk(change);
        };
    }

    private Group lost(String node, String id) {
        var group = ofMissingSeers().or(() -> latestLoss.filter(loss -> loss.takesLoss(now.atMillis(), TOGETHER)))
                .orElseGet(() -> new Group(Kind.NODE_LOST, "node-lost-" + node + "-" + id, List.of()));
        losses.put(node, group);
        latestLoss = Optional.of(group);
        current = latestLoss;
        claimSigns(node, group);
        return group;
    }

    /** Moves what has led to a loss into its incident: the signs, the order, or the stop that failed. */
    private void claimSigns(String node, Group loss) {
        for (int at : Objects.requireNonNullElse(signs.remove(node), List.<Integer>of())) {
            var earlier = events.get(at);
            if (at == groups.size() || !isNear(earlier.atMillis(), LEAD) || isEndedSilence(earlier)) {
                continue;
            }
            var group = groups.get(at).root();
            if (!group.is(Kind.NODE_LOST)) {
                groups.set(at, loss);
                if (group.is(Kind.ORDER) && earlier.event() instanceof Ordered || group.is(Kind.SERVICE_FAILED)) {
                    group.mergeInto(loss);
                }
            }
        }
    }

    /** A node that reboots quickly is a member again before the silence of its old cmand has timed out. */
    private boolean isEndedSilence(HistoryEvent one) {
        return switch (one.event()) {
            case ClusterEvent.NodeSuspected sign -> hasJoinedSince(sign.node(), one.atMillis() - sign.silentMillis());
            case ClusterEvent.HostProbed host -> hasJoinedSince(host.node(), one.atMillis() - host.silentMillis());
            case ClusterEvent.Noticed noticed when noticed.trace() == Trace.NOT_HEARD -> noticed.subjects().stream()
                    .allMatch(node -> hasJoinedSince(node, one.atMillis() - noticed.amount()));
            default -> false;
        };
    }

    /** A node that fails just after its join was last heard a moment before the others recorded that join. */
    private boolean hasJoinedSince(String node, long millis) {
        long joined = joins.getOrDefault(node, Long.MIN_VALUE);
        return joined > millis + MOMENT && joined <= now.atMillis();
    }

    /** The node whose loss an event may lead to, or deals with. */
    private static Optional<String> endangered(HistoryEvent one) {
        return switch (one.event()) {
            case ClusterEvent.NodeSuspected sign -> Optional.of(sign.node());
            case ClusterEvent.PowerAsked asked -> Optional.of(asked.node());
            case ClusterEvent.FenceTried tried -> Optional.of(tried.node());
            case ClusterEvent.HostProbed probed -> Optional.of(probed.node());
            case ClusterEvent.GaveUp _, ClusterEvent.Noticed _ -> Optional.of(one.nodes().getFirst());
            case ServiceChanged change when change.step() == Step.STOP_FAILED -> Optional.of(change.node());
            case Ordered order when List.of(Ordered.Verb.KILL, Ordered.Verb.FENCE, Ordered.Verb.CONFIRM_OFF)
                    .contains(order.verb()) -> Optional.of(order.subject());
            default -> Optional.empty();
        };
    }

    private Optional<Group> missing(String node) {
        return Optional.ofNullable(losses.get(node)).filter(loss -> loss.misses(node));
    }

    /** The loss of the nodes that have recorded this event, if all of them are lost. */
    private Optional<Group> ofMissingSeers() {
        return missing(seer()).filter(loss -> now.nodes().stream().allMatch(loss::misses));
    }

    private Optional<Group> returned(List<String> members) {
        var loss = members.stream().flatMap(node -> missing(node).stream()).findFirst();
        members.forEach(node -> missing(node).ifPresent(one -> one.returned(node)));
        if (loss.isPresent()) {
            current = loss;
        }
        return loss;
    }

    private Group service(ServiceChanged change) {
        var ordered = Optional.ofNullable(orders.get(change.service())).map(Group::root)
                .filter(group -> current.equals(Optional.of(group)) || isWithin(group, TOGETHER));
        var tied = ordered.or(() -> Optional.ofNullable(services.get(change.service())).map(Group::root))
                .filter(group -> isWithin(group, group.isFault() ? ABANDONED : QUIET));
        Group group;
        if (change.step() == Step.LOST) {
            group = Optional.ofNullable(losses.get(change.node())).orElseGet(this::untied);
        } else if (change.step().isFailure()) {
            group = tied.filter(Group::isFault).orElseGet(() -> begin(Kind.SERVICE_FAILED,
                    change.service() + "-" + now.atMillis() / DAY + "-" + change.version(), change.service()));
            Optional.ofNullable(hungChecks.remove(change.service()))
                    .filter(at -> isNear(events.get(at).atMillis(), TOGETHER))
                    .ifPresent(at -> groups.set(at, group));
        } else {
            group = ofMissingSeers().or(() -> tied).orElseGet(this::untied);
        }
        if (change.instance() || change.step() == Step.PART_FAILED) {
            return group;
        }
        orders.remove(change.service());
        if (List.of(Step.STARTED, Step.DISABLED, Step.FROZEN, Step.THAWED).contains(change.step())) {
            services.remove(change.service());
        } else {
            services.put(change.service(), group);
        }
        return group;
    }

    private Group order(Ordered order) {
        var group = openWalk().or(() -> commandOf(seer(), TOGETHER).map(latest -> ownCommand(order, latest)))
                .orElseGet(() -> begin(Kind.ORDER, Long.toString(now.atMillis()), order.subject()));
        if (group.is(Kind.ORDER) && group.subjects().isEmpty() && !order.subject().isEmpty()) {
            group.isAbout(order.subject());
        }
        orders.put(order.subject(), group);
        current = Optional.of(group);
        return group;
    }

    /** Two commands that run at once both come before their orders, and each order gets one of them. */
    private Group ownCommand(Ordered order, Group latest) {
        boolean taken = !latest.subjects().isEmpty() && !latest.subjects().contains(order.subject());
        return Optional.ofNullable(overtaken.get(seer())).filter(one -> taken && isNear(one.atMillis(), TOGETHER))
                .map(Command::group).filter(group -> group.root() == group && group.is(Kind.ORDER)
                        && group.subjects().isEmpty()).orElse(latest);
    }

    private Group command() {
        var group = openWalk().orElseGet(() -> begin(Kind.ORDER, Long.toString(now.atMillis()), ""));
        var earlier = commands.put(seer(), new Command(group, now.atMillis()));
        overtaken.compute(seer(), (_, _) -> earlier != null && earlier.group().subjects().isEmpty() ? earlier : null);
        return group;
    }

    private Optional<Group> commandOf(String node, long withinMillis) {
        return Optional.ofNullable(commands.get(node)).filter(one -> isNear(one.atMillis(), withinMillis))
                .map(Command::group).filter(group -> group.root() == group);
    }

    private Group update(ClusterEvent.ConfigChanged change) {
        String id = change.version() + "-" + now.atMillis();
        return ofMissingSeers().or(this::openWalk).or(() -> commandOf(change.node(), TOGETHER)
                .filter(group -> group.is(Kind.ORDER)).map(group -> turn(group, Kind.UPDATE, id, "")))
                .orElseGet(() -> begin(Kind.UPDATE, id, ""));
    }

    private Group walk(WalkChanged change) {
        String id = Long.toString(now.atMillis());
        var group = openWalk().filter(_ -> change.stage() != WalkChanged.Stage.BEGAN)
                .or(() -> commandOf(seer(), TOGETHER).filter(one -> one.is(Kind.ORDER))
                        .map(one -> turn(one, Kind.WALK, id, change.walk())))
                .orElseGet(() -> begin(Kind.WALK, id, change.walk()));
        walk = Optional.of(group)
                .filter(_ -> change.stage() == WalkChanged.Stage.BEGAN || change.stage() == WalkChanged.Stage.STEP);
        return group;
    }

    private Optional<Group> openWalk() {
        return walk.filter(group -> isWithin(group, ABANDONED));
    }

    private Group membership() {
        current = openWalk().or(() -> current.filter(group -> isWithin(group, TOGETHER) && group.is(Kind.ORDER)))
                .or(() -> latestMembership.filter(group -> isWithin(group, QUIET)));
        if (current.isEmpty()) {
            latestMembership = Optional.of(begin(Kind.MEMBERSHIP, Long.toString(now.atMillis()), ""));
        }
        return current.orElseThrow();
    }

    /** A sign of a failure says nothing about an earlier fault. A loss that follows claims it. */
    private Group sign() {
        return openWalk().or(() -> current.filter(group -> isWithin(group, QUIET) && !group.isFault()))
                .orElseGet(() -> begin(Kind.OTHER, Long.toString(now.atMillis()), ""));
    }

    private Group untied() {
        return current.filter(group -> isWithin(group, QUIET)).or(this::openWalk)
                .orElseGet(() -> begin(Kind.OTHER, Long.toString(now.atMillis()), ""));
    }

    private Group begin(Kind kind, String id, String subject) {
        return turn(new Group(kind, "", List.of()), kind, id, subject);
    }

    private Group turn(Group group, Kind kind, String id, String subject) {
        group.becomes(kind, EventKinds.nameOf(kind) + "-" + id, subject.isEmpty() ? List.of() : List.of(subject));
        current = Optional.of(group);
        return group;
    }

    private boolean isWithin(Group group, long millis) {
        return isNear(group.root().lastMillis(), millis);
    }

    /** The times of two events are not in order if a clock was set back between them. */
    private boolean isNear(long earlierMillis, long millis) {
        return Math.abs(now.atMillis() - earlierMillis) <= millis;
    }

    private String seer() {
        return now.nodes().getFirst();
    }
}

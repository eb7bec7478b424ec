package org.quorate.rgmanager.core.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.domain.Score;
import org.quorate.rgmanager.core.placement.Target;
import org.quorate.rgmanager.core.placement.Targets;
import org.quorate.rgmanager.core.placement.Tracks;
import org.quorate.rgmanager.core.policy.ClusterState;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.policy.StartRule;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.traversal.Operation;
import org.quorate.rgmanager.core.traversal.TraversalResult;
import org.quorate.time.Moment;

/** Several members that share one book of records, do each step at once, and write down what they do. */
final class TracedCluster {
    /** Where the original's clock stood. */
    private static final long EPOCH = 1_000_000;
    /** What these give is looked at bit by bit; all others either worked or did not. */
    private static final Set<Operation> BY_BITS = EnumSet.of(Operation.STATUS, Operation.CONDITIONAL_STOP,
            Operation.CONDITIONAL_START);

    final ServiceConfiguration configuration;
    final Map<ServiceName, ServiceRecord> records = new LinkedHashMap<>();
    private final List<Failure> failures = new ArrayList<>();
    private final Consumer<String> trace;
    List<Integer> online = List.of();
    final Map<Integer, Presence> away = new LinkedHashMap<>();
    boolean locked;
    boolean ending;
    boolean quorate = true;
    boolean central;
    private long seconds;

    private static final class Failure {
        final int node;
        final ServiceName service;
        final String operation;
        final int code;
        int times;

        Failure(int node, ServiceName service, String operation, int code, int times) {
            this.node = node;
            this.service = service;
            this.operation = operation;
            this.code = code;
            this.times = times;
        }
    }

    TracedCluster(ServiceConfiguration configuration, Consumer<String> trace) {
        this.configuration = configuration;
        this.trace = trace;
        configuration.services().forEach(s -> records.put(s, ServiceRecord.unwritten(s)));
    }

    void pass(int more) {
        seconds += more;
    }

    void fail(int node, ServiceName service, String operation, int code, int times) {
        failures.add(new Failure(node, service, operation, code, times));
    }

    void clearFailures() {
        failures.clear();
    }

    private Optional<Integer> told(int node, ServiceName service, String operation) {
        for (Failure f : failures) {
            if ((f.node == 0 || f.node == node) && f.service.equals(service) && f.operation.equals(operation)
                    && f.times != 0) {
                f.times -= f.times > 0 ? 1 : 0;
                return Optional.of(f.code);
            }
        }
        return Optional.empty();
    }

    Answer request(int node, ServiceRequest request, ServiceName service, int target, boolean domain) {
        var purpose = RequestPurpose.of(request, domain);
        return carryOut(node, service, new RequestPlans(around(node)).begin(request, service, target, purpose),
                request == ServiceRequest.MIGRATE);
    }

    private Answer carryOut(int node, ServiceName service, RequestStep first, boolean migrates) {
        RequestStep step = first;
        while (true) {
            switch (step) {
                case Answer answer -> {
                    return answer;
                }
                case RequestStep.Own own -> step = own.then().get();
                case RequestStep.Alone alone -> step = alone.then().get();
                case RequestStep.NotArrived arrived -> step = arrived.then().get();
                case RequestStep.Vacated vacated -> step = vacated.then().get();
                case RequestStep.Write write -> {
                    var changed = write.change().apply(records.get(service));
                    changed.ifPresent(r -> write(node, r, write.event()));
                    step = changed.isPresent() ? write.then().get() : write.otherwise().get();
                }
                case RequestStep.Operate(var operation, var then) -> step = then.apply(
                        new RequestStep.Outcome(operate(node, service, operation), "test"));
                case RequestStep.Migrate(int target, var then) -> {
                    int code = told(node, service, "migrate").orElse(0);
                    trace.accept("  [" + node + "] OP migrate " + service + " to " + target + " -> " + code);
                    step = then.apply(code, "");
                }
                case RequestStep.Call _ -> throw new AssertionError("No request of the original has a lone call.");
                // The original does not ask the target before it sends a VM there.
                case RequestStep.Ask(int target, var request, var then) -> step = then.apply(
                        migrates && request == ServiceRequest.STATUS_ELSEWHERE ? Answer.of(ServiceResult.NO)
                                : ask(node, service, target, request));
                case RequestStep.Pause(Duration length, var then) -> {
                    seconds += length.toSeconds();
                    step = then.get();
                }
                case RequestStep.Await await -> step = await.then().get();
                case RequestStep.Probe probe -> step = probe.then().get();
                case RequestStep.Identify identify -> step = identify.own().get();
                case RequestStep.HandOver handOver -> step = handOver.then().get();
                case RequestStep.Because because -> step = because.then().get();
                case RequestStep.Decide decide -> step = decide.then().get();
                case RequestStep.Alert alert -> step = alert.then().get();
            }
        }
    }

    void write(int node, ServiceRecord record, boolean event) {
        var before = records.put(record.name(), record);
        // The original writes a failed start as started.
        boolean failedStart = before != null && before.is(ServiceState.STARTING) && record.is(ServiceState.STARTING)
                && before.owner() == record.owner();
        var state = failedStart ? ServiceState.STARTED : record.state();
        trace.accept("  [" + node + "] STATE " + record.name() + " " + state.text() + " owner="
                + record.owner() + " last=" + record.lastOwner() + " restarts=" + record.restarts() + " flags="
                + flags(record));
        if (event) {
            int owner = record.owner() == 0 ? -1 : record.owner();
            trace.accept("  [" + node + "] EVENT " + record.name() + " " + record.state().text() + " owner=" + owner
                    + " last=" + record.lastOwner());
        }
    }

    private static String flags(ServiceRecord record) {
        return switch (record.flags()) {
            case 0 -> "-";
            case ServiceRecord.FROZEN -> "frozen";
            case ServiceRecord.PARTIAL -> "partial";
            default -> "frozen,partial";
        };
    }

    private TraversalResult operate(int node, ServiceName service, Operation operation) {
        String word = switch (operation) {
            case START -> "start";
            case STOP -> "stop";
            case STATUS -> "status";
            case INQUIRY -> "inquiry";
            case CONDITIONAL_START -> "condstart";
            case CONDITIONAL_STOP -> "condstop";
            case CONVALESCE -> "convalesce";
        };
        int bits = told(node, service, word).orElse(0);
        trace.accept("  [" + node + "] OP " + word + " " + service + " -> " + bits);
        return new TraversalResult(BY_BITS.contains(operation) || bits == 0 ? bits : TraversalResult.FAILURE);
    }

    private Answer ask(int node, ServiceName service, int target, ServiceRequest request) {
        if (request == ServiceRequest.EXPECT) {
            return Answer.of(ServiceResult.SUCCESS);
        }
        if (request == ServiceRequest.STATUS_ELSEWHERE || request == ServiceRequest.ARRIVED) {
            return Answer.of(told(target, service, "seen").orElse(0) == 1 ? ServiceResult.YES : ServiceResult.NO);
        }
        if (request == ServiceRequest.ENABLE) {
            // The request itself goes there, and is nobody's order.
            return Answer.because(ServiceResult.NOT_HERE, "it is asked for on node " + target);
        }
        trace.accept("  [" + node + "] SEND " + request.words() + " " + service + " to " + target);
        var canned = told(target, service, "reply");
        Answer answer = canned.map(code -> Answer.of(resultOf(code)))
                .orElseGet(() -> request(target, request, service, 0, false));
        trace.accept("  [" + node + "] REPLY from " + target + ": " + answer.result().code() + " ("
                + answer.result().text() + ")");
        return answer;
    }

    private static ServiceResult resultOf(int code) {
        for (ServiceResult result : ServiceResult.values()) {
            if (result.code() == code) {
                return result;
            }
        }
        throw new IllegalArgumentException("no result " + code);
    }

    /** The targets of all services after a member has come or gone, as the original shows them on one node. */
    void evaluate(int node, int changed, boolean up) {
        for (ServiceName service : configuration.services()) {
            var record = records.get(service);
            // The original writes this before any takeover.
            if (!up && record.owner() == changed && !record.is(ServiceState.FAILED)) {
                write(node, record.released().in(ServiceState.STOPPED, EPOCH + seconds)
                        .flagged(record.frozen(), false), true);
            }
            var targets = new Targets(around(node), new Tracks());
            targets.tracks().of(service).welcome(up ? List.of(changed) : List.of());
            switch (targets.of(service)) {
                case Target.Mark(var state, _) when state == ServiceState.DISABLED ->
                    write(node, record.in(state, EPOCH + seconds), false);
                case Target.Start _ -> queueStartIfBest(node, service);
                case Target.Move(int to, boolean live, _) when record.owner() == node && to == changed ->
                    queue(node, live ? ServiceRequest.MIGRATE : ServiceRequest.RELOCATE, service, to);
                default -> queueInVain(node, service, node == changed || !up);
            }
        }
    }

    /** The same after a service has come or gone. */
    void evaluate(int node, ServiceRecord event) {
        // Some traces tell of an event that no record shows. A service with an event has been somewhere.
        var written = records.get(event.name());
        if (written.owner() == 0 && written.lastOwner() == 0) {
            records.put(event.name(), written.ownedBy(node).released());
        }
        for (var service : configuration.services().stream()
                .filter(one -> !configuration.policy(one).depend().isEmpty()).toList()) {
            var target = new Targets(around(node), new Tracks()).of(service);
            if (target instanceof Target.Start && event.is(ServiceState.STARTED)) {
                queueStartIfBest(node, service);
            } else if (target instanceof Target.Stop && records.get(service).owner() == node) {
                queue(node, ServiceRequest.STOP, service, node);
            }
        }
        records.put(event.name(), written);
    }

    /** In the original, all members with the best score race for the start. */
    private void queueStartIfBest(int node, ServiceName service) {
        var cluster = around(node);
        if (cluster.score(service, node, online) == Score.BEST
                && new StartRule(cluster, service).againstNode(node).isEmpty()) {
            queue(node, ServiceRequest.START, service, node);
        }
    }

    /** The original also asks for the start of what runs elsewhere, and for the stop of what can run nowhere. */
    private void queueInVain(int node, ServiceName service, boolean looksAtAll) {
        var record = records.get(service);
        var obstacle = new StartRule(around(node), service).against(node);
        if (record.frozen() || obstacle.filter(one -> one.kind() != StartRule.Kind.NODE).isPresent()) {
            return;
        }
        if (record.is(ServiceState.STOPPED) && around(node).ranking(service, online).nodes().isEmpty()) {
            queue(node, ServiceRequest.STOP, service, 0);
        } else if (looksAtAll && record.owner() != node && online.contains(record.owner())) {
            queueStartIfBest(node, service);
        }
    }

    private void queue(int node, ServiceRequest request, ServiceName service, int target) {
        trace.accept("  [" + node + "] QUEUE " + request.words() + " " + service + " target=" + target);
    }

    ClusterState around(int node) {
        return new ClusterState() {
            @Override
            public ServiceConfiguration configuration() {
                return configuration;
            }

            @Override
            public int self() {
                return node;
            }

            @Override
            public List<Integer> online() {
                return online;
            }

            @Override
            public Presence presence(int other) {
                return online.contains(other) ? Presence.ONLINE
                        : away.getOrDefault(other, Presence.GONE);
            }

            @Override
            public boolean quorate() {
                return quorate;
            }

            @Override
            public boolean locked() {
                return locked;
            }

            @Override
            public ServiceRecord record(ServiceName service) {
                return records.getOrDefault(service, ServiceRecord.unwritten(service));
            }

            /** The original counts no load, so its traces hold for members that are equally loaded. */
            @Override
            public long writtenLoad(int member) {
                return 0;
            }

            @Override
            public boolean ending() {
                return ending;
            }

            @Override
            public boolean central() {
                return central;
            }

            @Override
            public Moment now() {
                return Moment.START.plus(Duration.ofSeconds(seconds));
            }

            @Override
            public long wallSeconds() {
                return EPOCH + seconds;
            }
        };
    }
}

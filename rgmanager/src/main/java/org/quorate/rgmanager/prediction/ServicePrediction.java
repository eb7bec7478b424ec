package org.quorate.rgmanager.prediction;

import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.quorate.prediction.Fate;
import org.quorate.prediction.Outcome;
import org.quorate.prediction.Remark;
import org.quorate.prediction.model.ServiceModel;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.attribute.Reservations;
import org.quorate.rgmanager.core.change.ChangeCauses;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;
import org.quorate.rgmanager.core.state.ManagerSnapshot;

/** The outcomes of losses, all from one state. Each is predicted with several timings, since starts can race. */
public final class ServicePrediction {

    private final ServiceConfiguration configuration;
    private final ManagerSnapshot state;
    private final OldDefinitions kept;
    private final SortedMap<ServiceName, Position> before;
    private final SortedSet<String> earlierScripts;
    private final KnownFailures failures;
    /** How the start of the predictions differs from the real records. */
    private final Optional<String> falseStart;

    /** What one prediction of a loss ends with. */
    private record End(Map<ServiceName, Position> positions, SortedSet<String> scripts) {}

    /**
     * Prepares the state before the losses.
     *
     * @param now   {@link ManagerSnapshot#NONE} to let all nodes start
     * @param draft is applied first; its version must be higher
     * @param lacking by service, the nodes on which its start fails
     */
    public ServicePrediction(ServiceConfiguration running, ManagerSnapshot now, Optional<ServiceConfiguration> draft,
            Map<String, List<String>> lacking) {
        this(running, now, OldDefinitions.NONE, draft, lacking);
    }

    /** Prepares the state before the losses, for a cluster in which services have missed updates. */
    public ServicePrediction(ServiceConfiguration running, ManagerSnapshot now, OldDefinitions old,
            Optional<ServiceConfiguration> draft, Map<String, List<String>> lacking) {
        var cluster = new PredictionRun(running, now.withoutRemoved(running, draft.orElse(running)), old, 0);
        falseStart = cluster.falseStart();
        if (now.managers().isEmpty()) {
            cluster.join(running.nodes().keySet());
        }
        var present = Position.allIn(cluster);
        failures = new KnownFailures(lacking).without(draft.filter(_ -> !lacking.isEmpty())
                .map(next -> KnownFailures.changedBy(ChangeCauses.between(running, next), next)).orElse(List.of()));
        draft.ifPresent(next -> {
            failures.plantIn(cluster);
            cluster.update(next);
            cluster.join(next.nodes().keySet().stream().filter(node -> !running.nodes().containsKey(node)).toList());
        });
        before = draft.isEmpty() ? present : Position.allIn(cluster);
        // A service that the draft itself stops is lost too.
        before.replaceAll((service, then) -> then.obstacle().isPresent() && present.containsKey(service)
                && present.get(service).runs() ? present.get(service) : then);
        configuration = cluster.configuration();
        state = cluster.snapshot().withoutRemoved(configuration);
        kept = OldDefinitions.of(state, Stream.concat(Stream.of(running), old.byUnit().values().stream()).toList());
        earlierScripts = cluster.scripts();
    }

    /** The outcome for each service, in the order of their names. */
    public List<Outcome> after(ServiceModel.Loss loss) {
        if (falseStart.isPresent()) {
            return before.keySet().stream().map(service -> new Outcome(service.text(), Fate.UNKNOWN.text(), "",
                    List.of(), List.of(), Remark.UNSETTLED.text(), falseStart.get())).toList();
        }
        var scripts = new TreeSet<String>();
        var runs = new ArrayList<Function<ServiceName, Position>>();
        if (loss.quorate()) {
            scripts.addAll(earlierScripts);
            // Predictions share only what none of them changes.
            for (var end : IntStream.range(0, variations(loss)).parallel()
                    .mapToObj(variation -> predict(loss, variation)).toList()) {
                runs.add(end.positions()::get);
                scripts.addAll(end.scripts());
            }
        } else {
            var unattended = unattendedWithoutQuorum(loss);
            runs.add(service -> Position.down(Remark.NO_QUORUM).with(service, unattended, configuration));
        }
        return before.keySet().stream()
                .map(service -> outcome(service, runs.stream().map(run -> run.apply(service)).toList(), scripts))
                .toList();
    }

    private End predict(ServiceModel.Loss loss, int variation) {
        var lost = ids(loss.nodes());
        var fenced = lost.stream().filter(node -> !loss.unfenced().contains(configuration.nameOf(node))).toList();
        var cluster = new PredictionRun(configuration, state, kept, variation);
        failures.plantIn(cluster);
        if (loss.clean()) {
            leave(loss, cluster);
        } else {
            cluster.lose(lost, variation % 2 == 0 ? fenced : fenced.reversed());
        }
        var positions = Position.allIn(cluster);
        var unattended = cluster.unattended();
        if (!unattended.isEmpty()) {
            positions.replaceAll((service, end) -> end.with(service, unattended, configuration));
        }
        return new End(positions, cluster.scripts());
    }

    private void leave(ServiceModel.Loss loss, PredictionRun cluster) {
        ids(loss.nodes()).forEach(cluster::leave);
    }

    /** Only a reservation lets anything run without quorum, so a state without one needs no prediction. */
    private SortedMap<ServiceName, Integer> unattendedWithoutQuorum(ServiceModel.Loss loss) {
        if (state.attributes().stream().noneMatch(Reservations::isOne)) {
            return Collections.emptySortedMap();
        }
        var cluster = new PredictionRun(configuration, state, kept, 0);
        if (loss.clean()) {
            leave(loss, cluster);
        }
        cluster.loseQuorum(ids(loss.nodes()));
        return cluster.unattended();
    }

    /** The unrelated services of one failed node are all placed at one moment, whatever the timing. */
    private int variations(ServiceModel.Loss loss) {
        var services = configuration.services();
        boolean rivals = services.stream().anyMatch(service -> configuration.relations().hasRivals(service)
                || configuration.replicated().isUnit(service) || configuration.policy(service).exclusive());
        if (rivals || !failures.lacking().isEmpty() || loss.clean() || loss.nodes().size() > 1
                || state.records().stream().anyMatch(one -> one.record().is(STOPPED, FAILED))) {
            return Timing.variations(services.size(), state.managers().size());
        }
        return services.stream().anyMatch(service ->
                configuration.relations().concern(service) || !configuration.dependents(service).isEmpty())
                ? Timing.affordable(services.size(), state.managers().size()) : 1;
    }

    private List<Integer> ids(List<String> names) {
        return names.stream().flatMap(name -> configuration.nodes().keySet().stream()
                .filter(id -> configuration.nameOf(id).equals(name))).toList();
    }

    private Outcome outcome(ServiceName service, List<Position> ends, SortedSet<String> scripts) {
        var was = before.get(service);
        var worst = ends.stream().filter(end -> !end.runs()).findFirst().orElse(ends.getFirst());
        var owners = ends.stream().map(Position::owner).filter(name -> !name.isEmpty()).distinct().toList();
        var reason = worst.obstacle();
        String detail = failures.detail(service, worst);
        boolean waits = reason.equals(Optional.of(Remark.NOT_FENCED));
        Fate fate;
        if (!worst.runs() && !was.runs() && (was.isDisabled() || worst.isDisabled())) {
            return new Outcome(service.text(), Fate.DISABLED.text(), "", List.of(), List.of(), "", "");
        } else if (waits) {
            fate = was.runs() ? Fate.WAITS : Fate.DOWN;
        } else if (!scripts.isEmpty()) {
            fate = Fate.UNKNOWN;
            reason = Optional.of(Remark.SCRIPT);
            detail = String.join(", ", scripts);
        } else if (worst.runs()) {
            fate = !was.runs() ? Fate.STARTS : owners.stream().allMatch(was.owner()::equals) ? Fate.STAYS : Fate.MOVES;
        } else if (ends.stream().anyMatch(Position::runs)) {
            // One of the rivals does stay down, so the verdict must not be milder for not knowing which.
            fate = was.runs() ? Fate.STOPS : Fate.DOWN;
            reason = Optional.of(Remark.RACE);
        } else {
            fate = !was.runs() ? Fate.DOWN : reason.equals(Optional.of(Remark.ELECTION)) ? Fate.UNKNOWN : Fate.STOPS;
        }
        return new Outcome(service.text(), fate.text(), was.owner(), owners, worst.instances(),
                reason.map(Remark::text).orElse(""), detail);
    }
}

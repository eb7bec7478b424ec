package org.quorate.tools.ccs;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.change.ClusterChange;
import org.quorate.change.Danger;
import org.quorate.config.NodeConfig;
import org.quorate.health.read.LinkRemoval;
import org.quorate.health.read.PausedNodes;
import org.quorate.prediction.Plan;
import org.quorate.prediction.PredictorProcess;
import org.quorate.prediction.Preview;
import org.quorate.system.Paths;
import org.quorate.tools.service.EffectText;
import org.quorate.tools.service.Ties;
import org.quorate.wording.Wording;

/**
 * The predicted effect of a new cluster.conf on the running cluster.
 *
 * @param change empty where no cmand answers, or a file cannot be read
 * @param others the dangers to paused nodes and to links, which the change alone does not show
 */
public record UpdateEffect(Optional<ClusterChange> change, Preview preview, List<Danger> others) {
    /** For a dry run. */
    public static UpdateEffect of(Paths paths, byte[] current, byte[] next) {
        return of(paths, current, Plan.update(next), Wording.RHCS);
    }

    /** The same for a plan with a draft. */
    public static UpdateEffect of(Paths paths, byte[] current, Plan plan, Wording wording) {
        return of(paths, current, plan.draft(),
                _ -> new PredictorProcess(paths, PredictorProcess.PATIENT).in(wording).preview(plan));
    }

    /** For an update that goes ahead in any case, and should not wait for a prediction that can tell nothing. */
    static UpdateEffect beforeUpdate(Paths paths, byte[] current, byte[] next) {
        return of(paths, current, next, change -> isWorthPredicting(paths, change)
                ? PredictorProcess.beforeAction(paths).preview(Plan.update(next))
                : Preview.unknown("nothing was asked"));
    }

    private static boolean isWorthPredicting(Paths paths, ClusterChange change) {
        return switch (UpdateScope.of(change.now(), change.next())) {
            case NOTHING -> false;
            case PLAIN_ADDITIONS -> Ties.concern(paths, "ccs_tool", _ -> true);
            case ANYTHING -> true;
        };
    }

    private static UpdateEffect of(Paths paths, byte[] current, byte[] next, Function<ClusterChange, Preview> ask) {
        var change = RunningCluster.change(paths, current, next);
        var preview = change.map(ask).orElse(Preview.unknown("rgmanager does not answer on this node"));
        return new UpdateEffect(change.map(one ->
                new ClusterChange(one.epoch(), one.now(), one.next(), preview.votes().stream().findFirst())), preview,
                change.map(one -> otherDangers(paths, one)).orElse(List.of()));
    }

    private static List<Danger> otherDangers(Paths paths, ClusterChange change) {
        var pauses = new PausedNodes(paths, "ccs_tool").dangers(change.now(), change.next());
        var links = new LinkRemoval(paths, "ccs_tool").dangers(change.now(), change.next());
        return Stream.concat(pauses.stream().map(Danger.Kind.PAUSED_NODE::of),
                links.stream().map(Danger.Kind.LAST_LINK::of)).toList();
    }

    /** As {@link ClusterChange#notices}. */
    public List<String> notices() {
        return change.map(ClusterChange::notices).orElse(List.of());
    }

    /** As {@link ClusterChange#dangers}, with the others. */
    public List<Danger> dangers() {
        return Stream.concat(change.stream().flatMap(one -> one.dangersWithKinds().stream()), others.stream()).toList();
    }

    /** The lines of a dry run about the services. */
    List<String> services() {
        return EffectText.of(preview, this::nameOf);
    }

    /** The lines about the services that are interrupted, or whose change has to wait. */
    List<String> warnings() {
        return Stream.concat(EffectText.warnings(preview.services().stream(), this::nameOf).stream(),
                preview.postponed().stream().map(one -> "Note: " + one.line()).distinct()).toList();
    }

    private String nameOf(int id) {
        return change.flatMap(one -> one.now().node(id)).map(NodeConfig::name).orElse("node " + id);
    }
}

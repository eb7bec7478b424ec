package org.quorate.tools.admin.walk;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.walk.Journal;
import org.quorate.walk.Journal.Outcome;
import org.quorate.walk.Outage;
import org.quorate.walk.WalkStep;
import org.quorate.walk.WalkStep.Kind;

/** Decides from the journal alone what a walk does next, so that every member decides the same. */
record StepChooser(Journal journal) {
    /** The next move of a walk. */
    sealed interface Turn {}

    /** Takes a step, or the rest of it. */
    record Take(int index) implements Turn {}

    /** Ends a step that has nothing to do. */
    record Skip(int index) implements Turn {}

    /** Ends a step that an abort has found under way. */
    record Stop(int index) implements Turn {}

    /** Ends the step that would resume a node, because that may be unfit. */
    record KeepDrained(int index) implements Turn {}

    /** Leaves a step that is about this very node to another member. */
    record HandOver(int index) implements Turn {}

    /** No step is left. */
    record Finish() implements Turn {}

    /** {@code self} is the node that drives the walk. */
    Turn next(String self) {
        var open = journal.indexes().filter(index -> journal.ending(index).isEmpty()).toList();
        if (journal.cleansUp()) {
            return cleanUp(open);
        }
        // Release 0.5.0 visited the nodes in another order than it planned them.
        var next = open.stream().filter(index -> isVisit(index) && hasBegunVisit(journal.step(index).node()))
                .findFirst().or(() -> open.stream().findFirst());
        if (next.isEmpty()) {
            return new Finish();
        }
        int index = next.get();
        if (hasNoWork(journal.step(index).node())) {
            return new Skip(index);
        }
        return endangers(index, self) ? new HandOver(index) : new Take(index);
    }

    /**
     * Whether a step leads to one that may end the driver on this node. A patch is offered to the others only once: if
     * none of them takes it, this node drives, and goes on when it is back. A fencing needs a witness.
     */
    private boolean endangers(int index, String self) {
        var step = journal.step(index);
        return step.node().equals(self) && journal.beginning(index).isEmpty()
                && (step.kind() == Kind.DRAIN || step.patches() || step.fences())
                && !(journal.mode().patches() && journal.isHandedOver(self));
    }

    private Turn cleanUp(List<Integer> open) {
        var underWay = open.stream().filter(index -> journal.beginning(index).isPresent()
                && !journal.step(index).restores()).findFirst();
        if (underWay.isPresent()) {
            return new Stop(underWay.get());
        }
        return open.stream().filter(this::hasToRestore).findFirst().<Turn>map(index ->
                journal.step(index).kind() == Kind.RESUME && mayBeUnfit(journal.step(index).node())
                        ? new KeepDrained(index) : new Take(index)).orElse(new Finish());
    }

    /** The steps to add when this one has failed. */
    List<WalkStep> waysBack(int index) {
        var step = journal.step(index);
        var ways = new ArrayList<WalkStep>();
        if (journal.cleansUp() || journal.beginning(index).isEmpty()) {
            return ways;
        } else if (step.kind() == Kind.RESUME && journal.drained().isPresent()) {
            ways.add(step);
        }
        if (journal.mode().patches() && !step.patches()) {
            ways.addAll(returns(index));
            if (step.kind() == Kind.TRY || step.kind() == Kind.RESUME && journal.drained().isEmpty()) {
                ways.add(new WalkStep(Kind.DRAIN, step.node(), WalkStep.AGAIN));
            }
        }
        return ways;
    }

    /** A patch has no other steps that put services back, because it leaves them where they have gone. */
    private List<WalkStep> returns(int index) {
        var moved = movedBy(index);
        return moved.stream().map(Outage::service).distinct().map(service -> new WalkStep(Kind.RETURN, moved.stream()
                        .filter(one -> one.service().equals(service)).findFirst().orElseThrow().from(), service))
                .filter(step -> !journal.steps().contains(step)).toList();
    }

    /** Whether a service has stopped on a node during the step there that has failed. */
    boolean hasLostService(String node) {
        return any(index -> journal.step(index).node().equals(node) && journal.has(index, Outcome.FAILED)
                && movedBy(index).stream().anyMatch(one -> one.from().equals(node)
                        && one.beganMs() <= journal.ending(index).orElseThrow().atMs()));
    }

    /** The outages since a step began. */
    List<Outage> movedBy(int index) {
        return journal.beginning(index).stream().flatMap(beginning -> journal.outages(0).stream()
                .filter(one -> one.beganMs() >= beginning.atMs())).toList();
    }

    /** The node whose services are tried next: the first that has some, and is yet to be patched. */
    Optional<String> nextUnpatched(Predicate<String> hasServices) {
        return journal.indexes().filter(index -> journal.step(index).patches() && journal.ending(index).isEmpty())
                .map(index -> journal.step(index).node()).filter(node -> !hasNoWork(node) && hasServices.test(node))
                .findFirst();
    }

    /** Whether the patch of a node has begun, and not come to a good end. It may only lack its reboot. */
    boolean mayBeUnfit(String node) {
        return !isPatched(node) && any(index -> journal.step(index).patches()
                && journal.step(index).node().equals(node) && journal.beginning(index).isPresent()
                && !journal.has(index, Outcome.SKIPPED));
    }

    /** The nodes of a patch, without those that have said that they have nothing to do. */
    List<String> nodesWithWork() {
        return journal.steps().stream().filter(WalkStep::patches).map(WalkStep::node).distinct()
                .filter(node -> !hasNoWork(node)).toList();
    }

    /** Whether the command of a node has passed, and its reboot has passed or was not needed. */
    boolean isPatched(String node) {
        return !any(index -> journal.step(index).patches() && journal.step(index).node().equals(node)
                && !journal.has(index, Outcome.PASSED)
                && !(journal.step(index).kind() == Kind.REBOOT && journal.has(index, Outcome.SKIPPED)));
    }

    /** Whether a service has come to a node after the last step of its patch. */
    boolean isTried(String node) {
        long patchedMs = journal.indexes()
                .filter(index -> journal.step(index).patches() && journal.step(index).node().equals(node))
                .flatMap(index -> journal.ending(index).stream()).mapToLong(Journal.Ending::atMs).max().orElse(0);
        return journal.outages(0).stream().anyMatch(one -> one.to().equals(node) && one.endedMs() >= patchedMs);
    }

    private boolean hasNoWork(String node) {
        return any(index -> journal.step(index).equals(new WalkStep(Kind.ASK, node))
                && journal.has(index, Outcome.SKIPPED));
    }

    private boolean isVisit(int index) {
        return !List.of(Kind.MOVE, Kind.RETURN, Kind.ASK).contains(journal.step(index).kind());
    }

    private boolean hasBegunVisit(String node) {
        return any(index -> isVisit(index) && journal.step(index).node().equals(node)
                && journal.beginning(index).isPresent());
    }

    private boolean hasToRestore(int index) {
        var step = journal.step(index);
        return step.restores() && any(at -> {
            var other = journal.step(at);
            return journal.beginning(at).isPresent() && (step.kind() == Kind.RESUME
                    ? other.equals(new WalkStep(Kind.DRAIN, step.node()))
                    : other.kind() == Kind.MOVE ? other.subject().equals(step.subject()) : !other.restores());
        });
    }

    private boolean any(Predicate<Integer> step) {
        return journal.indexes().anyMatch(step);
    }
}

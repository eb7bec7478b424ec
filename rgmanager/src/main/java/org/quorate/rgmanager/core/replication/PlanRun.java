package org.quorate.rgmanager.core.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.plan.Plan;
import org.quorate.rgmanager.core.plan.Plan.Step;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.rgmanager.core.plan.PlanCall.Phase;
import org.quorate.rgmanager.core.request.RequestStep.Answer;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;

/** One plan in progress at the coordinator: each step between its two notifications. */
final class PlanRun {
    private final Instances instances;
    private final CoreContext context;
    private final PeerCalls peers;
    private final Plan plan;
    private final Order order;
    private final Listener listener;
    /** The steps that have not ended, the current one first. */
    private final Deque<Step> steps;
    /** The ids of all questions asked; only appended to. */
    private final List<Long> asked = new ArrayList<>();
    /** The first failure of a step; the plan ends with that step. */
    private Optional<Answer> failure = Optional.empty();
    /** Whether the plan waits for instances to start, which may take hours. */
    private boolean starting;
    /** Whether the plan has ended; nothing is asked afterwards. */
    private boolean over;

    /**
     * How the steps are asked for.
     *
     * @param disables whether an administrator disables the service
     * @param purpose  says whether an administrator vouches that nothing of the service runs
     */
    record Order(boolean disables, RequestPurpose purpose, String why) {}

    /** Hears how the plan goes. */
    interface Listener {
        void stepEnded(Plan plan, Step step);

        void stepFailed(Step step, int node, Answer answer);

        /** With the first failure, if there was one. */
        void ended(Optional<Answer> failure);
    }

    PlanRun(Instances instances, PeerCalls peers, Plan plan, Order order, Listener listener) {
        this.instances = instances;
        this.peers = peers;
        this.plan = plan;
        this.order = order;
        this.listener = listener;
        context = instances.context();
        steps = new ArrayDeque<>(plan.steps());
    }

    /** Begins the next step. */
    void next() {
        if (steps.isEmpty() || failure.isPresent()) {
            end(failure);
            return;
        }
        var step = steps.element();
        var nodes = plan.nodes(step).stream().filter(node -> isToRun(step, node)).toList();
        var refusal = nodes.stream().filter(_ -> step == Step.PROMOTE).findFirst()
                .flatMap(node -> instances.againstPromotion(node).map(why -> context.nameOf(node) + ": " + why));
        if (refusal.isPresent()) {
            end(Optional.of(new Answer(ServiceResult.FAILURE, 0, refusal.get())));
        } else if (nodes.isEmpty() && (step == Step.START || step == Step.PROMOTE)) {
            // It has happened already, and only the news is missing.
            announce(step, this::next);
        } else {
            notifyInstances(step, Phase.PRE, () -> run(step, nodes));
        }
    }

    private boolean isToRun(Step step, int node) {
        return switch (step) {
            case DEMOTE -> instances.head().holder() == node && context.isOnline(node);
            case STOP -> instances.mayRun(node) && context.isOnline(node);
            case START -> !instances.runs(node);
            case PROMOTE -> instances.primary() != node;
        };
    }

    private void run(Step step, List<Integer> nodes) {
        switch (step) {
            // A demotion may stop the resource, and then it cannot be promoted again.
            case DEMOTE -> askAll(nodes, step, Phase.RUN, () -> askAll(nodes.stream().filter(plan.promote()::contains)
                    .toList(), step, Phase.CHECKED, () -> announceUnlessFailed(step)));
            case STOP -> askAll(nodes, step, Phase.RUN, () -> announceUnlessFailed(step));
            case START -> {
                starting = true;
                askAll(nodes, step, Phase.RUN, () -> askAll(nodes, step, Phase.CHECKED, () -> {
                    starting = false;
                    announce(step, this::next);
                }));
            }
            case PROMOTE -> promote(nodes.getFirst());
        }
    }

    /** The replicas hear of the promotion while the content starts, which may need them for its first commit. */
    private void promote(int node) {
        var both = countDown(2, this::next);
        askAll(List.of(node), Step.PROMOTE, Phase.RUN, both);
        ask(node, Step.PROMOTE, Phase.PROMOTED, answer -> {
            if (answer.result() == ServiceResult.YES) {
                announce(Step.PROMOTE, both);
            } else {
                both.run();
            }
        });
    }

    private void announceUnlessFailed(Step step) {
        if (failure.isPresent()) {
            next();
        } else {
            announce(step, this::next);
        }
    }

    private void announce(Step step, Runnable then) {
        steps.remove(step);
        listener.stepEnded(plan, step);
        notifyInstances(step, Phase.POST, then);
    }

    private void notifyInstances(Step step, Phase phase, Runnable then) {
        boolean clientsWait = step == Step.DEMOTE ? phase == Phase.POST : phase == Phase.PRE;
        if (!clientsWait || !plan.switchesOver() || !instances.demoteQuietly()) {
            askAll(instances.nodes(instances::runs), step, phase, then);
            return;
        }
        if (step == Step.PROMOTE) {
            // The old primary may have to serve its successor.
            askAll(plan.demote().stream().filter(instances::runs).toList(), step, phase, () -> { });
        }
        then.run();
    }

    private void askAll(List<Integer> nodes, Step step, Phase phase, Runnable then) {
        var all = countDown(nodes.size() + 1, then);
        for (int node : nodes) {
            ask(node, step, phase, answer -> {
                if (phase == Phase.RUN && answer.result() != ServiceResult.SUCCESS) {
                    failure = failure.or(() -> Optional.of(answer));
                    listener.stepFailed(step, node, answer);
                }
                all.run();
            });
        }
        all.run();
    }

    private void ask(int node, Step step, Phase phase, Consumer<Answer> then) {
        if (over) {
            return;
        }
        boolean stops = step == Step.DEMOTE || step == Step.STOP;
        var request = !stops ? ServiceRequest.START_REMOTE : order.disables() ? ServiceRequest.DISABLE
                : ServiceRequest.STOP;
        var unit = step == Step.DEMOTE || step == Step.PROMOTE ? plan.service() : instances.on(node);
        asked.add(peers.askForPlan(node, request, unit, order.purpose(), new PlanCall(plan, step, phase), order.why(),
                then));
    }

    /** What runs {@code then} at the last of so many calls. */
    static Runnable countDown(int times, Runnable then) {
        int[] left = {times};
        return () -> {
            if (--left[0] == 0) {
                then.run();
            }
        };
    }

    /** Whether it only waits for instances to start. They go on if the plan ends, and are announced later. */
    boolean isStarting() {
        return starting;
    }

    /** Whether it is to stop everything, which needs no fencing to be over. */
    boolean disables() {
        return order.disables();
    }

    Plan plan() {
        return plan;
    }

    /** Ends the plan. What a node has begun goes on. */
    void abort(ServiceResult result, String why) {
        end(Optional.of(new Answer(result, 0, why)));
    }

    private void end(Optional<Answer> result) {
        if (!over) {
            over = true;
            asked.forEach(peers::cancel);
            listener.ended(result);
        }
    }
}

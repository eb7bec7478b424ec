package org.quorate.postgres.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.postgres.core.Call;
import org.quorate.postgres.core.step.Step;

/** As much of rgmanager as an instance sees: one call at a time on each node, and the primary's lock. */
final class ModelManager {
    /** The node that holds the lock, from the start of its promotion until the end of its demotion. */
    Optional<Machine> holder = Optional.empty();

    private final World world;
    private final Set<Machine> started = new HashSet<>();
    private final Set<Machine> failed = new HashSet<>();
    private final Map<Machine, Integer> failedPromotions = new HashMap<>();
    /** The calls of the plan in progress; those of the first list may run side by side. */
    private final Deque<List<Order>> plan = new ArrayDeque<>();
    private final List<Order> running = new ArrayList<>();
    private boolean promoted;
    /** From a pause until each instance has answered the check of the resume. */
    private boolean paused;

    private record Order(Machine machine, Call.Action action, String candidate) {}

    ModelManager(World world) {
        this.world = world;
    }

    boolean isSettled() {
        return promoted && !paused && plan.isEmpty() && running.isEmpty() && failed.isEmpty()
                && started.size() == world.machines.size();
    }

    boolean isPaused() {
        return paused;
    }

    void pause() {
        paused = true;
    }

    /** Checks every instance before anything else is done. */
    void resume() {
        var results = new HashMap<Machine, Step.Result>();
        world.machines.forEach(machine -> machine.call(Call.Action.STATUS, "", result -> {
            results.put(machine, result);
            if (results.size() == world.machines.size()) {
                resumed(results);
            }
        }));
    }

    /** Adopts a role that was changed by hand, if there is one primary and its score allows that. */
    private void resumed(Map<Machine, Step.Result> results) {
        paused = false;
        var old = holder.orElseThrow();
        var primaries = world.machines.stream().filter(one -> results.get(one) == Step.Result.PRIMARY).toList();
        if (primaries.size() == 1 && primaries.getFirst() != old && world.score(primaries.getFirst()) >= 0) {
            demote();
            promote(primaries.getFirst());
            results.remove(primaries.getFirst());
        }
        world.machines.stream().filter(results::containsKey).forEach(one -> checked(one, one == old, results.get(one)));
    }

    void tick() {
        if (paused) {
            return;
        }
        if (running.isEmpty() && plan.isEmpty()) {
            decide();
        }
        if (running.isEmpty() && !plan.isEmpty() && plan.element().stream().noneMatch(one -> one.machine().isBusy())) {
            plan.remove().stream().filter(order -> order.machine().on).forEach(this::give);
        }
        for (var machine : world.machines) {
            if (started.contains(machine) && !failed.contains(machine) && !machine.isBusy()
                    && world.chance(promoted ? 0.03 : 0.06)) {
                boolean primary = promoted && holder.equals(Optional.of(machine));
                machine.call(Call.Action.STATUS, "", result -> checked(machine, primary, result));
            }
        }
    }

    private void checked(Machine machine, boolean primary, Step.Result result) {
        if (result != (primary ? Step.Result.PRIMARY : Step.Result.SUCCESS)) {
            world.failedCheck(machine);
            failed.add(machine);
        }
    }

    private void decide() {
        var broken = world.machines.stream().filter(machine -> failed.contains(machine)
                || started.contains(machine) && !world.housekeeper.allows(machine)).findFirst();
        var idle = world.machines.stream().filter(machine -> machine.on && !started.contains(machine)
                && world.housekeeper.allows(machine)).toList();
        if (broken.isPresent()) {
            stop(broken.get());
        } else if (!idle.isEmpty() && world.chance(0.03)) {
            plan.add(idle.stream().map(machine -> new Order(machine, Call.Action.START, "")).toList());
            notifyAll(Call.Action.CHANGED, "");
        } else if (holder.isEmpty() && world.chance(0.3)) {
            var candidates = new ArrayList<>(world.machines.stream()
                    .filter(machine -> started.contains(machine) && world.score(machine) >= 0).toList());
            Collections.shuffle(candidates, world.random);
            // An administrator may name any candidate.
            boolean named = world.strikes(0.5);
            candidates.stream().max(Comparator.comparing((Machine one) -> -failedPromotions.getOrDefault(one, 0))
                    .thenComparing(one -> named ? 0 : world.score(one))).ifPresent(this::promote);
        }
    }

    private void promote(Machine machine) {
        notifyAll(Call.Action.PRE_PROMOTE, machine.name);
        plan.add(List.of(new Order(machine, Call.Action.PROMOTE, "")));
        notifyAll(Call.Action.CHANGED, "");
    }

    /** Ends the primary's role, if no plan is in progress. */
    void demote() {
        holder.filter(_ -> plan.isEmpty() && running.isEmpty())
                .ifPresent(machine -> plan.add(List.of(new Order(machine, Call.Action.DEMOTE, ""))));
    }

    /** Hands the role to a candidate, if no plan is in progress. Only the old primary hears of it beforehand. */
    void switchOver(Machine target) {
        if (plan.isEmpty() && running.isEmpty() && holder.filter(old -> old != target).isPresent()
                && started.contains(target) && world.score(target) >= 0) {
            demote();
            plan.add(List.of(new Order(holder.get(), Call.Action.PRE_PROMOTE, target.name),
                    new Order(target, Call.Action.PROMOTE, "")));
            notifyAll(Call.Action.CHANGED, "");
        }
    }

    /** Restarts an instance, if no plan is in progress. */
    void stop(Machine machine) {
        if (plan.isEmpty() && running.isEmpty()) {
            if (holder.equals(Optional.of(machine))) {
                demote();
            }
            plan.add(List.of(new Order(machine, Call.Action.STOP, "")));
            notifyAll(Call.Action.CHANGED, "");
        }
    }

    private void notifyAll(Call.Action action, String candidate) {
        plan.add(world.machines.stream().map(machine -> new Order(machine, action, candidate)).toList());
    }

    private void give(Order order) {
        var machine = order.machine();
        if (order.action() != Call.Action.START && !started.contains(machine) && !failed.contains(machine)) {
            return;
        }
        if (order.action() == Call.Action.PROMOTE) {
            holder = Optional.of(machine);
        }
        promoted &= order.action() != Call.Action.DEMOTE;
        running.add(order);
        machine.call(order.action(), order.candidate(), result -> {
            running.remove(order);
            ended(machine, order.action(), result != Step.Result.FAILURE);
        });
    }

    private void ended(Machine machine, Call.Action action, boolean succeeded) {
        switch (action) {
            case START -> (succeeded ? started : failed).add(machine);
            case PROMOTE -> {
                promoted = succeeded;
                if (succeeded) {
                    failedPromotions.clear();
                    world.promoted(machine);
                } else {
                    failedPromotions.merge(machine, 1, Integer::sum);
                    failed.add(machine);
                }
            }
            case DEMOTE -> {
                if (!succeeded) {
                    gone(machine);
                }
                holder = Optional.empty();
            }
            case STOP -> gone(machine);
            case STATUS, PRE_PROMOTE, CHANGED -> { }
        }
    }

    /** Nothing of the instance runs any more, as after fencing. */
    void gone(Machine machine) {
        machine.endProcesses();
        started.remove(machine);
        failed.remove(machine);
        running.removeIf(order -> order.machine() == machine);
        if (holder.equals(Optional.of(machine))) {
            holder = Optional.empty();
            promoted = false;
        }
    }
}

package org.quorate.rgmanager.core.rule;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The operations of a type or of a resource, while they are put together; a later entry replaces an equal one. */
public final class ActionTable {
    /** The actions in declaration order; at most one for each name and depth. */
    private final List<ActionRule> actions;
    /** The caller's diagnostics; only appended to. */
    private final List<Diagnostic> messages;

    public ActionTable(List<ActionRule> actions, List<Diagnostic> messages) {
        this.actions = new ArrayList<>(actions);
        this.messages = messages;
    }

    /** Adds an operation of the meta-data. */
    void declare(ActionRule action) {
        if (!replace(action.name(), Optional.of(action.depth()), Optional.of(action.timeout()),
                Optional.of(action.interval()), false)) {
            actions.add(action);
        }
    }

    /** Changes what a resource's definition overrides; a new check must give everything. No depth is every depth. */
    public void override(String name, Optional<Integer> depth, Optional<Duration> timeout,
            Optional<Duration> interval) {
        if (!replace(name, depth, timeout, interval, true)
                && depth.isPresent() && timeout.isPresent() && interval.isPresent()) {
            actions.add(new ActionRule(name, depth.get(), timeout.get(), interval.get(), true));
        }
    }

    private boolean replace(String name, Optional<Integer> depth, Optional<Duration> timeout,
            Optional<Duration> interval, boolean meant) {
        boolean found = false;
        for (int i = 0; i < actions.size(); i++) {
            ActionRule old = actions.get(i);
            if (old.name().equals(name) && depth.orElse(old.depth()) == old.depth()) {
                String line = "Replacing action '" + name + "' depth " + old.depth() + ": "
                        + timeout.map(t -> "timeout: " + change(old.timeout(), t) + " ").orElse("")
                        + interval.map(t -> "interval: " + change(old.interval(), t)).orElse("");
                messages.add(meant ? Diagnostic.asAsked(line) : Diagnostic.output(line));
                actions.set(i, new ActionRule(name, old.depth(), timeout.orElse(old.timeout()),
                        interval.orElse(old.interval()), meant && timeout.isPresent() || old.meant()));
                found = true;
            }
        }
        return found;
    }

    private static String change(Duration from, Duration to) {
        return from.toSeconds() + "->" + to.toSeconds();
    }

    public List<ActionRule> actions() {
        return List.copyOf(actions);
    }
}

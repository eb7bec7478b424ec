package org.quorate.rgmanager.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.policy.Presence;
import org.quorate.rgmanager.core.state.ServicesEffect.Say;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;

/** The log lines for changes of a service record. They keep RHCS's wording, because monitoring matches it. */
public final class StateChangeLog {
    private final CoreContext context;

    public StateChangeLog(CoreContext context) {
        this.context = context;
    }

    /**
     * The lines for a change, if it is worth any; the cause stands behind the first.
     *
     * @param own whether this manager decided it
     */
    public List<Say> of(ServiceRecord before, GroupMessage.Write write, boolean own) {
        var lines = new ArrayList<>(write.record().is(ServiceState.FAILED) ? failed(before, write.record())
                : of(before, write.record(), write.failedStart()).stream().toList());
        if (write.decided().isEmpty()) {
            return lines;
        }
        var decision = write.decided().getLast().shown();
        if (lines.isEmpty()) {
            return List.of(new Say(own ? Weight.EVENT : Weight.DETAIL, "Service " + write.record().name() + ": "
                    + decision.line()));
        }
        var first = lines.getFirst();
        lines.set(0, new Say(first.weight(), first.line() + ": " + decision.why(), first.known()));
        return lines;
    }

    /** Where it could not be stopped RHCS says so twice, and three times after a start that failed. */
    private List<Say> failed(ServiceRecord before, ServiceRecord after) {
        var lines = new ArrayList<Say>();
        if (after.lastOwner() == context.self() && !before.is(ServiceState.FAILED)) {
            lines.add(harm("#12: RG " + after.name() + " failed to stop; intervention required"));
        }
        lines.add(harm("Service " + after.name() + " is failed"));
        if (lines.size() > 1 && before.is(ServiceState.RECOVERABLE)) {
            lines.add(harm("#13: Service " + after.name() + " failed to stop cleanly"));
        }
        return lines;
    }

    private static Say harm(String line) {
        return new Say(Weight.HARM, line, line);
    }

    private Optional<Say> of(ServiceRecord before, ServiceRecord after, boolean failedStart) {
        boolean mine = after.owner() == context.self() || after.owner() == 0 && after.lastOwner() == context.self();
        String service = "Service " + after.name();
        return switch (after.state()) {
            case STARTING -> !mine ? Optional.empty() : failedStart ? notStarted(after) : say(starting(before, after));
            case STARTED -> started(before, after, mine);
            case STOPPED -> before.is(ServiceState.STOPPED) ? frozen(before, after) : say(service + " is stopped");
            case DISABLED -> before.is(ServiceState.DISABLED) ? frozen(before, after)
                    : say(service + " is disabled");
            case RECOVERABLE -> mine ? Optional.of(new Say(Weight.WARNING, service + " failed; stopping it"))
                    : Optional.empty();
            case STOPPING -> mine ? say("Stopping service " + after.name()) : Optional.empty();
            case RECOVERING -> mine && !before.is(ServiceState.RECOVERING) ? say(service + " is recovering")
                    : Optional.empty();
            case FAILED, MIGRATING, CHECKING, UNINITIALIZED -> Optional.empty();
        };
    }

    private static Optional<Say> say(String line) {
        return Optional.of(new Say(Weight.EVENT, line, line));
    }

    private static Optional<Say> notStarted(ServiceRecord record) {
        String line = "#68: Failed to start " + record.name() + "; return value: 1";
        return Optional.of(new Say(Weight.WARNING, line, line));
    }

    private String starting(ServiceRecord before, ServiceRecord after) {
        return switch (before.state()) {
            case RECOVERING, RECOVERABLE -> "Recovering failed service " + after.name();
            case DISABLED, UNINITIALIZED -> "Starting disabled service " + after.name();
            case STARTING, STARTED, STOPPING, MIGRATING, CHECKING -> context.presence(before.owner()) == Presence.GONE
                    ? "Taking over service " + after.name() + " from down member " + context.nameOf(before.owner())
                    : "Starting service " + after.name();
            case STOPPED, FAILED -> "Starting stopped service " + after.name();
        };
    }

    private Optional<Say> started(ServiceRecord before, ServiceRecord after, boolean mine) {
        if (before.owner() != after.owner() || before.is(ServiceState.STARTING)) {
            return say("Service " + after.name()
                    + (mine ? " started" : " is now running on member " + after.owner()));
        }
        if (!before.partial() && after.partial()) {
            return Optional.of(new Say(Weight.WARNING,
                    "Service " + after.name() + " runs without some non-critical resources"));
        }
        return frozen(before, after);
    }

    private static Optional<Say> frozen(ServiceRecord before, ServiceRecord after) {
        if (before.frozen() == after.frozen()) {
            return Optional.empty();
        }
        return say("Service " + after.name() + (after.frozen() ? " is frozen" : " is not frozen any more"));
    }
}

package org.quorate.cman.watchdog;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.cman.core.state.MembershipEvent.Access;
import org.quorate.config.fence.FenceMethod;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.StatusCheck;
import org.quorate.fencing.StatusCheck.Answer;
import org.quorate.fencing.StatusCheck.State;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The status queries by which this node learns from its own fence agents whether it still has its disks. */
public final class AccessQueries {
    private static final Logger LOG = LoggerFactory.getLogger(AccessQueries.class);

    private final Paths paths;
    private final String node;
    private final Consumer<MembershipEvent> eventQueue;
    /** Why the last query had no answer. Only one runs at a time. */
    private volatile List<String> logged = List.of();
    /** Whether the agents of the first method have ever offered a status. */
    private volatile boolean offersStatus;

    public AccessQueries(Paths paths, String node, Consumer<MembershipEvent> eventQueue) {
        this.paths = paths;
        this.node = node;
        this.eventQueue = eventQueue;
    }

    /** Asks in a thread of its own, and always answers with one event. */
    public void ask(List<FenceMethod> methods) {
        Thread.ofVirtual().name("ask-access").start(() -> {
            var access = Access.UNKNOWN;
            try {
                access = query(methods);
            } catch (InterruptedException never) {
                Thread.currentThread().interrupt();
            } finally {
                eventQueue.accept(new MembershipEvent.AccessTold(access));
            }
        });
    }

    /** The peer may have fenced this node by any one method, so all must confirm it. */
    private Access query(List<FenceMethod> methods) throws InterruptedException {
        var check = new StatusCheck(AgentCatalogue.of(paths), node);
        var states = new ArrayList<State>();
        var reasons = new ArrayList<String>();
        for (var method : methods) {
            var answers = check.ask(method);
            if (states.isEmpty() && isNeverUsedAtStart(answers)) {
                return Access.KEPT;
            }
            answers.stream().filter(answer -> !answer.isKnown()).forEach(answer -> reasons.add(answer.why()));
            states.add(StatusCheck.together(answers));
        }
        if (!reasons.equals(logged)) {
            reasons.forEach(why -> LOG.warn("cannot tell whether this node still has its disks: {}", why));
            logged = reasons;
        }
        if (states.contains(State.OFF)) {
            return Access.LOST;
        }
        return states.stream().allMatch(State.ON::equals) ? Access.KEPT : Access.UNKNOWN;
    }

    /** Booted nodes cut off only a node whose first method has said "on", which a site's script may never do. */
    private boolean isNeverUsedAtStart(List<Answer> first) {
        offersStatus |= first.stream().anyMatch(one -> one.state() != State.UNASKED || one.device().leavesRunning());
        return !offersStatus;
    }
}

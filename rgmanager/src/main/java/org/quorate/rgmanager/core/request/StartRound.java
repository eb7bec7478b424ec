package org.quorate.rgmanager.core.request;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.request.RequestStep.Answer;

/**
 * The loop that asks one member after another to start a service, until one does not refuse. A wrong choice here cannot
 * make two owners, because each member starts only under the service's lock.
 *
 * @param <S> the type of the steps that the caller's interpreter carries out
 */
public abstract class StartRound<S> {
    private final Occasion occasion;

    /** The reason for a round. It decides which answers are refusals, and how long a member is waited for. */
    public enum Occasion {
        /** A move asks the member that an administrator has named. */
        NAMED_NODE(4, Duration.ofSeconds(3)),
        /** A move or a recovery asks the other members. */
        RELOCATION(4, Duration.ofSeconds(3)),
        /** An enable asks the members in the order of the failover domain. */
        DOMAIN(0, Duration.ZERO),
        /** The event master asks the members that its rules or an event script have listed. */
        EVENT(8, Duration.ofSeconds(1));

        /** How often a member is asked again that does not know the service yet, or is applying an update. */
        private final int repeats;
        private final Duration pause;

        Occasion(int repeats, Duration pause) {
            this.repeats = repeats;
            this.pause = pause;
        }

        /** Whether the next member is asked after this answer. Any other answer ends the round. */
        boolean isRefusal(ServiceResult answer) {
            return switch (answer) {
                case SUCCESS, INVALID -> false;
                case FAILURE, NO_NODE, EXCLUSIVE -> true;
                // Nothing was begun. RHCS takes these for uncertain, and leaves the service to nobody.
                // The event master's rules get them as a result instead.
                case NO_QUORUM, TRY_AGAIN -> this != EVENT;
                // Whoever has asked for the enable is told.
                case NO_SERVICE, DEPENDENCY, DEADLOCK -> this != DOMAIN;
                // The service may run there. After a named node, the other members are asked all the same.
                case RUNNING, ABORTED, FROZEN, PERMISSION, NOT_HERE, FENCING, SCRIPT, DOMAIN, ORIGINAL_OWNER, WARNING,
                        YES, NO -> this == NAMED_NODE;
            };
        }
    }

    /** A member's answer that has led to the next member. */
    public record Refusal(int node, Answer answer) {}

    protected StartRound(Occasion occasion) {
        this.occasion = occasion;
    }

    /** The first step of the round among these members. */
    public final S among(List<Integer> candidates) {
        return next(candidates, List.of());
    }

    private S next(List<Integer> candidates, List<Refusal> refusals) {
        return cancellation(refusals).orElseGet(() -> Optional.of(candidates).filter(left -> !left.isEmpty())
                .flatMap(this::choose).map(node -> offer(node, occasion.repeats, candidates, refusals))
                .orElseGet(() -> nobodyLeft(candidates, refusals)));
    }

    private S offer(Integer node, int repeats, List<Integer> candidates, List<Refusal> refusals) {
        return ask(node, refusals, answer -> {
            if (answer.result() == ServiceResult.NO_SERVICE && repeats > 0) {
                return pause(occasion.pause, () -> offer(node, repeats - 1, candidates, refusals));
            }
            if (!occasion.isRefusal(answer.result())) {
                return ended(node, answer);
            }
            var others = new ArrayList<>(candidates);
            others.remove(node);
            return next(others, Stream.concat(refusals.stream(), Stream.of(new Refusal(node, answer))).toList());
        });
    }

    /** The step that ends the round early, if an administrator has stopped the service meanwhile. */
    protected abstract Optional<S> cancellation(List<Refusal> refusals);

    /** The member to ask next, of at least one candidate; empty if none of them may take the service. */
    protected abstract Optional<Integer> choose(List<Integer> candidates);

    /** The step that asks a member, after these others have refused. */
    protected abstract S ask(int node, List<Refusal> refusals, Function<Answer, S> then);

    /** The step that waits before a member is asked again. */
    protected abstract S pause(Duration length, Supplier<S> then);

    /** The step after an answer that is no refusal. */
    protected abstract S ended(int node, Answer answer);

    /** The step after all members have refused, except those that {@link #choose} has left out. */
    protected abstract S nobodyLeft(List<Integer> notAsked, List<Refusal> refusals);
}

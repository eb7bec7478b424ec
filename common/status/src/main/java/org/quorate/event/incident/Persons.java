package org.quorate.event.incident;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.event.ClusterEvent.CommandGiven;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.WalkChanged;
import org.quorate.wording.Wording;

/**
 * Names the person behind each order. A daemon sees only that root gives it; the command, drill or patch that it
 * belongs to has recorded the login.
 */
final class Persons {
    /** A command gives its first order within this time. */
    private static final long PROMPTLY = Duration.ofSeconds(10).toMillis();
    /** A command of quorate may give further orders for so long, and a walk may be silent for so long. */
    private static final long AT_MOST = Duration.ofHours(1).toMillis();
    private static final String QUORATE = Wording.QUORATE.program();

    /** The latest command of each program on each node. */
    private final Map<List<String>, Giver> commands = new HashMap<>();
    /** The drill or patch that is open. */
    private Optional<Giver> walk = Optional.empty();

    private record Giver(String by, long atMillis) {
        boolean isWithin(long millis, HistoryEvent later) {
            return Math.abs(later.atMillis() - atMillis) <= millis;
        }
    }

    private Persons() {}

    /** The same events, in which each order has the user and login of its command. */
    static List<HistoryEvent> named(List<HistoryEvent> events) {
        var persons = new Persons();
        var named = new ArrayList<HistoryEvent>();
        events.forEach(one -> named.add(persons.follow(one)));
        return named;
    }

    private HistoryEvent follow(HistoryEvent one) {
        String node = one.nodes().getFirst();
        switch (one.event()) {
            case CommandGiven(var command, var by) ->
                    commands.put(List.of(node, command.split(" ", 2)[0]), new Giver(by, one.atMillis()));
            case WalkChanged change -> walk = Optional.of(new Giver(change.by(), one.atMillis())).filter(_ ->
                    change.stage() == WalkChanged.Stage.BEGAN || change.stage() == WalkChanged.Stage.STEP);
            case Ordered order -> {
                return giverOf(one, node, order.program()).map(Giver::by)
                        .filter(by -> by.startsWith(order.by() + " (")).map(by -> new HistoryEvent(one.atMillis(),
                                one.nodes(), new Ordered(order.verb(), order.subject(), order.target(), by,
                                        order.program()))).orElse(one);
            }
            default -> { /* names nobody */ }
        }
        return one;
    }

    /** RHCS's commands record nothing without a login, so theirs counts for one order. */
    private Optional<Giver> giverOf(HistoryEvent order, String node, String program) {
        if (!program.equals(QUORATE)) {
            return Optional.ofNullable(commands.remove(List.of(node, program)))
                    .filter(command -> command.isWithin(PROMPTLY, order));
        }
        var command = Optional.ofNullable(commands.get(List.of(node, program)));
        return command.filter(one -> one.isWithin(PROMPTLY, order))
                .or(() -> walk.filter(one -> one.isWithin(AT_MOST, order)))
                .or(() -> command.filter(one -> one.isWithin(AT_MOST, order)));
    }
}

package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.STARTED;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServicePhrases;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.time.Moment;
import org.quorate.wording.Phrase;

/** The answers to clients on this node. One that confirms an order waits until the order is on enough disks. */
public final class Answers {
    /** The disks take milliseconds. A client whose order is carried out waits no longer than this for them. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    /** How long a client waits for other services to give way, and for the start after that. */
    private static final Duration START = Duration.ofMinutes(1);

    private final CoreContext context;
    private final StoredOrders orders;
    /** The confirmations that wait, by client. */
    private final SortedMap<Long, Held> held = new TreeMap<>();
    /** The clients that wait for the reconciler to start a service. */
    private final SortedMap<Long, Awaited> starts = new TreeMap<>();
    /** The clients whose requests have a further step, which takes the next answer in their place. */
    private final SortedMap<Long, Consumer<RgReply>> diverted = new TreeMap<>();

    private record Awaited(ServiceName service, Moment until) {}

    private record Held(RgReply reply, Moment until) {}

    public Answers(CoreContext context, StoredOrders orders) {
        this.context = context;
        this.orders = orders;
    }

    void give(long client, RgReply reply) {
        if (diverted.containsKey(client)) {
            diverted.remove(client).accept(reply);
        } else {
            context.put(new ServicesEffect.Answer(client, reply));
        }
    }

    /** The next answer for a client goes to {@code step}, which then has to answer it. */
    void divert(long client, Consumer<RgReply> step) {
        diverted.put(client, step);
    }

    /** Answers a request that may have been an order. */
    void confirm(long client, RgReply reply) {
        if (diverted.containsKey(client) || orders.areStored()) {
            give(client, reply);
        } else {
            held.put(client, new Held(reply, context.now().plus(PATIENCE)));
            context.wake(PATIENCE, new ServicesEvent.RecoveryDue());
        }
    }

    /** Answers when a service that has just been enabled runs, or says what it still waits for. */
    void afterStart(long client, ServiceName service) {
        starts.put(client, new Awaited(service, context.now().plus(START)));
        context.wake(START, new ServicesEvent.RecoveryDue());
    }

    public void look() {
        for (long client : List.copyOf(starts.keySet())) {
            var record = context.record(starts.get(client).service());
            if (record.is(STARTED)) {
                starts.remove(client);
                confirm(client, new RgReply.Ended(ServiceResult.SUCCESS, record.owner(), ""));
            } else if (!context.now().isBefore(starts.get(client).until())) {
                starts.remove(client);
                give(client, new RgReply.Ended(ServiceResult.TRY_AGAIN, 0, record.name() + " is "
                        + ServicePhrases.state(record.state()) + "; see " + Phrase.WHY.mark(record.name())));
            }
        }
        for (long client : List.copyOf(held.keySet())) {
            var one = held.get(client);
            var obstacle = !context.quorate() ? Optional.of("quorum is lost") : orders.obstacle()
                    .or(() -> Optional.of("too few nodes have written it").filter(_ -> !context.now()
                            .isBefore(one.until())));
            if (context.agreed() && orders.areStored()) {
                give(client, held.remove(client).reply());
            } else if (obstacle.isPresent()) {
                warn(client, held.remove(client).reply(), "the order is not stored yet, and would not outlast a loss"
                        + " of quorum: " + obstacle.get());
            }
        }
    }

    private void warn(long client, RgReply reply, String warning) {
        context.say(Weight.WARNING, warning);
        give(client, reply instanceof RgReply.Ended(var result, int owner, _)
                ? new RgReply.Ended(result, owner, warning) : reply);
    }
}

package org.quorate.rgmanager.core.order;

import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.ServicesEffect.Say.Weight;
import org.quorate.time.Moment;

/** Ends the pauses whose time is over. The steward asks as an administrator would, so the same probes come first. */
public final class PauseEnds {
    /** The resume is refused while a stray copy runs, for example. */
    private static final Duration RETRY = Duration.ofMinutes(1);

    private final CoreContext context;
    private final RequestRouter router;
    private final OrderRequests orders;
    private final Answers answers;
    /** By the name of each pause that is overdue, when it may be asked to end again. */
    private final SortedMap<String, Moment> retries = new TreeMap<>();
    /** The number of the latest request; negative, unlike that of any real client. */
    private long client;

    public PauseEnds(CoreContext context, RequestRouter router, OrderRequests orders, Answers answers) {
        this.context = context;
        this.router = router;
        this.orders = orders;
        this.answers = answers;
    }

    /** Called every few seconds. */
    public void tick() {
        retries.values().removeIf(at -> !context.now().isBefore(at));
        if (context.agreed() && context.members().steward() == context.self()) {
            context.attributes().orders().pauseNotes().forEach((pause, note) -> {
                if (note.until() != 0 && note.until() <= context.wallSeconds()
                        && retries.putIfAbsent(pause, context.now().plus(RETRY)) == null) {
                    end(pause);
                }
            });
        }
    }

    private void end(String pause) {
        OrderNames.serviceOf(pause).ifPresent(service -> router.clientAsks(nextClient(service.text()),
                new RgRequest.Act(ServiceRequest.UNFREEZE, service, 0, false)));
        OrderNames.resourceOf(pause).ifPresent(path -> context.declared().stream()
                .filter(service -> path.startsWith(service + "/")).findFirst().ifPresent(service ->
                        orders.asked(nextClient(path), new ServiceOrder.SetManaged(service, path, true))));
    }

    private long nextClient(String subject) {
        context.say(Weight.EVENT, "the time of the pause of " + subject + " is over");
        answers.divert(--client, _ -> { });
        return client;
    }
}

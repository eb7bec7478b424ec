package org.quorate.rgmanager.lastrelease;

import java.util.List;
import java.util.Map;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.agreement.OrderCall.Kind;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.plan.PlanCall;
import org.quorate.wire.MalformedFrameException;
import org.quorate.wire.Messages;

/**
 * The wire form of a request between managers. Release 0.6.0 knows one flag in place of the purposes, and fewer kinds
 * of orders, so requests are translated here in both directions.
 */
final class AskLayout implements Messages.Layout<GroupMessage.Ask> {
    /** The orders that travel as a special case of another kind. */
    private static final Map<OrderCall, OrderCall> SENT_AS = Map.of(
            OrderCall.APPLY_UPDATES, new OrderCall(Kind.RESTART, "", 0),
            OrderCall.FLUSH, new OrderCall(Kind.END_BANS, "", 0),
            OrderCall.RUN_CHECKS, new OrderCall(Kind.CHECK_SETTLED, "status", 0));

    private final MarkedLayout<SentAsk> layout = new MarkedLayout<>(SentAsk.class);

    /** The fields on the wire. Their names and their order are part of the protocol. The layout needs it public. */
    public record SentAsk(int to, long joining, long id, ServiceRequest request, ServiceName service, int target,
            boolean domain, boolean decide, String why, List<PlanCall> calls, List<OrderCall> orders) {
        public SentAsk {
            why = why == null ? "" : why;
            calls = calls == null ? List.of() : List.copyOf(calls);
            orders = orders == null ? List.of() : List.copyOf(orders);
        }
    }

    @Override
    public byte[] write(GroupMessage.Ask ask) {
        return layout.write(new SentAsk(ask.to(), ask.joining(), ask.id(), ask.request(), ask.service(), ask.target(),
                ask.purpose().flag(), ask.decide(), ask.why(), ask.calls(),
                ask.orders().stream().map(order -> SENT_AS.getOrDefault(order, order)).toList()));
    }

    @Override
    public GroupMessage.Ask read(byte[] payload) throws MalformedFrameException {
        var sent = layout.read(payload);
        if (sent.domain() && sent.request() == null) {
            throw new MalformedFrameException("an Ask with a purpose and no request");
        }
        return new GroupMessage.Ask(sent.to(), sent.joining(), sent.id(), sent.request(), sent.service(), sent.target(),
                RequestPurpose.of(sent.request(), sent.domain()), sent.decide(), sent.why(), sent.calls(),
                sent.orders().stream().map(AskLayout::meaning).toList());
    }

    private static OrderCall meaning(OrderCall sent) {
        return SENT_AS.entrySet().stream().filter(form -> form.getValue().equals(sent)).map(Map.Entry::getKey)
                .findAny().orElse(sent);
    }
}

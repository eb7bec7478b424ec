package org.quorate.rgmanager.core.order;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.OrderCall;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.state.PeerCalls;

/** The orders that this member writes for all managers. */
final class OrderWrites {
    private final CoreContext context;
    private final PeerCalls peerCalls;
    /** The writes that are not known to be delivered, by client; empty without quorum. */
    private final SortedMap<Long, Pending> pending = new TreeMap<>();

    /** Messages are lost with their epoch, so they are made anew unless {@code sentIn} is the present one. */
    private record Pending(Supplier<List<GroupMessage>> messages, Consumer<Boolean> then, long sentIn) {}

    OrderWrites(CoreContext context, PeerCalls peerCalls) {
        this.context = context;
        this.peerCalls = peerCalls;
    }

    /** The messages that give orders these values. An empty value withdraws one. */
    List<GroupMessage> setting(SortedMap<String, String> values) {
        return values.entrySet().stream().filter(one -> !context.attributes().isComplete()
                        || !context.order(one.getKey()).orElse("").equals(one.getValue()))
                .<GroupMessage>map(one -> new GroupMessage.SetAttribute(0,
                        NodeAttribute.of(0, one.getKey(), false, Optional.of(one.getValue())))).toList();
    }

    /** Sends messages; {@code then} hears whether they were delivered before quorum was lost. */
    void send(long client, Supplier<List<GroupMessage>> messages, Consumer<Boolean> then) {
        pending.put(client, new Pending(messages, then, 0));
        advance(client);
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    void look() {
        List.copyOf(pending.keySet()).forEach(this::advance);
    }

    private void advance(long client) {
        var write = pending.get(client);
        long epoch = context.members().epoch();
        if (!context.quorate()) {
            pending.remove(client).then().accept(false);
        } else if (context.agreed() && write.sentIn() != epoch) {
            pending.put(client, new Pending(write.messages(), write.then(), epoch));
            write.messages().get().forEach(context::tell);
            peerCalls.order(context.self(), OrderCall.FLUSH, answer -> {
                if (epoch == context.members().epoch() && pending.containsKey(client)) {
                    pending.remove(client).then().accept(answer.result() == ServiceResult.SUCCESS);
                }
            });
        }
    }
}

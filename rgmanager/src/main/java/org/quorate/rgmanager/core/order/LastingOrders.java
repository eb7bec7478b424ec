package org.quorate.rgmanager.core.order;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.RgRequest;
import org.quorate.protocol.rgmanager.ServiceFacts.PastFailure;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.protocol.rgmanager.ServiceRequest;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.rgmanager.core.agreement.GroupMessage;
import org.quorate.rgmanager.core.agreement.Intent;
import org.quorate.rgmanager.core.agreement.RequestPurpose;
import org.quorate.rgmanager.core.attribute.NodeAttribute;
import org.quorate.rgmanager.core.attribute.OrderNames;
import org.quorate.rgmanager.core.replication.Replication;
import org.quorate.rgmanager.core.state.CoreContext;

/** The requests that make orders independent of {@code keep_orders}, of a node's pause, and of names. */
record LastingOrders(CoreContext context, RequestRouter router, Answers answers, OrderWrites writes) {
    private static final RgReply.Ended DONE = new RgReply.Ended(ServiceResult.SUCCESS, 0, "");

    /** Carries a request out and marks its order, even if the client is gone by then. */
    void ask(long client, RgRequest.Act act) {
        var record = context.record(act.service());
        if (!ServiceOrder.Lasting.takes(act.request())) {
            refuse(client, "only an enable, a disable or a freeze can last");
        } else if (isSoAlready(act, record)) {
            // The freeze of a node is no order about the service, so that order is written here.
            mark(client, act, new RgReply.Ended(ServiceResult.SUCCESS, record.owner(), ""),
                    act.request() != ServiceRequest.ENABLE);
        } else {
            answers.divert(client, reply -> {
                if (reply instanceof RgReply.Ended ended && ended.result().exitStatus() == 0) {
                    mark(client, act, ended, false);
                } else if (reply instanceof RgReply.Ended ended && isDisabledByWord(act, ended)) {
                    mark(client, act, new RgReply.Ended(ServiceResult.SUCCESS, 0, ended.why()), false);
                } else {
                    answers.give(client, reply);
                }
            });
            router.clientAsks(client, act);
        }
    }

    /** RHCS's result for a disable whose stop has failed is a warning, even if somebody has confirmed the stop. */
    private boolean isDisabledByWord(RgRequest.Act act, RgReply.Ended ended) {
        return RequestPurpose.of(act) == RequestPurpose.VOUCHED_STOPPED && ended.result() == ServiceResult.WARNING
                && context.record(act.service()).holder() == 0;
    }

    /** Whether only the order is missing, and the request would be refused or do more than is asked. */
    private boolean isSoAlready(RgRequest.Act act, ServiceRecord record) {
        if (!context.declared().contains(act.service())) {
            return false;
        } else if (act.request() == ServiceRequest.ENABLE) {
            return Replication.summary(context, act.service()).is(STARTED)
                    && (record.owner() == 0 || context.members().isMember(record.owner()))
                    && (act.target() == 0 || act.target() == record.owner());
        } else if (act.request() == ServiceRequest.DISABLE) {
            // A disable would stop what somebody has started by hand on this node. It also ends a failure's warning.
            var whole = Replication.summary(context, act.service());
            return record.frozen() ? record.is(DISABLED) : whole.is(DISABLED) && PastFailure
                    .of(whole, context.history().of(act.service())).filter(failure -> failure.givenUp()).isEmpty();
        }
        // A node that is taking its services back may have sent the end of the freeze.
        return record.frozen() && context.handsOffFor(act.service())
                .filter(node -> context.isHandsOff(node) || !context.isOnline(node)).isPresent();
    }

    private void mark(long client, RgRequest.Act act, RgReply.Ended ended, boolean withOrder) {
        String order = act.request() == ServiceRequest.FREEZE ? OrderNames.frozen(act.service())
                : OrderNames.enabled(act.service());
        String value = act.request() == ServiceRequest.DISABLE ? OrderNames.NO : OrderNames.YES;
        write(client, ended, () -> {
            var values = new TreeMap<String, String>();
            if (withOrder) {
                values.put(order, value);
            }
            if (withOrder || context.order(order).equals(Optional.of(value))) {
                values.put(OrderNames.lasts(order), value);
            }
            return writes.setting(values);
        });
    }

    void copy(long client, ServiceName from, ServiceName to) {
        if (!context.declared().contains(from) || context.configuration().has(to)) {
            refuse(client, "cluster.conf must have " + from + ", and not yet " + to);
        } else if (context.record(to).holder() != 0) {
            // It was removed in a pause and comes back, with the orders under which it still runs.
            answers.give(client, DONE);
        } else {
            write(client, DONE, () -> Stream.concat(firstRecord(from, to).stream(),
                    copies(name -> OrderNames.renamed(name, from, to), name -> OrderNames.renamed(name, to, to))
                            .stream()).toList());
        }
    }

    void copy(long client, int from, int to) {
        if (!context.isConfigured(from) || to <= 0 || context.isConfigured(to)) {
            refuse(client, "cluster.conf must have node " + from + ", and not yet node " + to);
        } else {
            write(client, DONE, () -> copies(name -> OrderNames.renamed(name, from, to),
                    name -> OrderNames.renamed(name, to, to)));
        }
    }

    /** StoredOrders change records only at an agreement, and the update must find the record in line with them. */
    private Optional<GroupMessage> firstRecord(ServiceName from, ServiceName to) {
        var enabled = context.order(OrderNames.enabled(from));
        boolean disabled = enabled.equals(Optional.of(OrderNames.NO));
        var record = ServiceRecord.unwritten(to)
                .in(disabled ? DISABLED : STOPPED, enabled.isEmpty() ? 0 : context.wallSeconds())
                .flagged(context.isFrozenByOrder(from), false);
        return record.equals(context.record(to)) || context.record(to).holder() != 0 ? Optional.empty()
                : Optional.of(new GroupMessage.Write(record, context.records().version(to) + 1, false, false,
                        List.of(), disabled ? Intent.DISABLE : Intent.RUN));
    }

    /** Withdraws the orders that an earlier bearer of the new name has left, and writes the copies. */
    private List<GroupMessage> copies(Function<String, Optional<String>> copy,
            Function<String, Optional<String>> leftover) {
        var names = context.attributes().orders().all().stream().map(NodeAttribute::name).toList();
        var values = new TreeMap<String, String>();
        names.forEach(name -> leftover.apply(name).ifPresent(old -> values.put(old, "")));
        names.forEach(name -> copy.apply(name).ifPresent(next -> values.put(next, context.order(name).orElse(""))));
        return writes.setting(values);
    }

    private void write(long client, RgReply reply, Supplier<List<GroupMessage>> messages) {
        writes.send(client, messages, delivered -> {
            if (delivered) {
                answers.confirm(client, reply);
            } else {
                answers.give(client, router.notReady());
            }
        });
    }

    private void refuse(long client, String why) {
        answers.give(client, new RgReply.Ended(ServiceResult.INVALID, 0, why));
    }
}

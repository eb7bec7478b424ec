package org.quorate.rgmanager.core.state;

import static org.quorate.protocol.rgmanager.ServiceState.DISABLED;
import static org.quorate.protocol.rgmanager.ServiceState.FAILED;
import static org.quorate.protocol.rgmanager.ServiceState.RECOVERING;
import static org.quorate.protocol.rgmanager.ServiceState.STARTED;
import static org.quorate.protocol.rgmanager.ServiceState.STOPPED;

import java.util.Optional;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceRecord;
import org.quorate.rgmanager.core.agreement.ReportExchange;
import org.quorate.rgmanager.core.central.CentralEvent;
import org.quorate.rgmanager.core.central.MasterView;
import org.quorate.rgmanager.core.central.ScriptVariables;
import org.quorate.rgmanager.core.central.TriggerMatching;
import org.quorate.rgmanager.core.trigger.EventTrigger.Subject;
import org.quorate.rgmanager.core.trigger.Recipient;

/**
 * Tells people of what happened, which changes nothing. All members see everything at the same place; the first of them
 * tells, so that there is one notification for each event. What happens while that one dies may be told by nobody.
 */
public final class Notices {
    private final CoreContext context;
    private final TriggerMatching matching;

    public Notices(CoreContext context) {
        this.context = context;
        matching = new TriggerMatching(context);
    }

    private boolean isTeller() {
        return context.online().stream().findFirst().filter(n -> n == context.self()).isPresent();
    }

    /** A service is in another state now, or runs elsewhere; what lies between two states is told to nobody. */
    public void changed(ServiceRecord before, ServiceRecord after) {
        boolean rests = after.is(STARTED, STOPPED, DISABLED, FAILED, RECOVERING);
        boolean same = before.state() == after.state() && before.owner() == after.owner();
        // A service that keeps failing to start is reported for its first round, and when it runs.
        boolean retried = after.is(STOPPED, RECOVERING) && context.records().note(after.name()).rounds() > 1;
        if (!rests || same || retried) {
            return;
        }
        int owner = MasterView.ownerOf(after);
        String where = owner != 0 ? " on " + context.nameOf(owner)
                : after.lastOwner() != 0 ? ", last on " + context.nameOf(after.lastOwner()) : "";
        tell(new CentralEvent.Service(after, false), Optional.empty(), after.name() + " is " + after.state().text()
                + where);
    }

    /** All members agree who takes part: some of them may have come or gone. */
    public void agreed(ReportExchange complete) {
        var before = complete.before(context.self());
        var present = complete.managers();
        before.forEach((node, joining) -> {
            if (!joining.equals(present.get(node))) {
                boolean failed = context.members().isVictim(node);
                node(node, false, !failed, failed ? " failed" : context.members().isMember(node)
                        ? " runs no services any more: its rgmanager ended" : " left the cluster");
            }
        });
        present.forEach((node, joining) -> {
            if (!joining.equals(before.get(node))) {
                node(node, true, true, " joined");
            }
        });
    }

    /** What a node ran before it failed runs no more. */
    public void fenced(int node) {
        node(node, false, true, " is fenced");
    }

    private void node(int node, boolean up, boolean clean, String what) {
        String name = context.nameOf(node);
        tell(new CentralEvent.Node(node, name, up), Optional.of(clean), name + what);
    }

    private void tell(CentralEvent event, Optional<Boolean> clean, String line) {
        if (!isTeller()) {
            return;
        }
        var wanted = context.configuration().recipients().stream().filter(r -> isFor(r, event, clean)).toList();
        if (wanted.isEmpty()) {
            return;
        }
        var variables = ScriptVariables.of(event, context.self());
        clean.ifPresent(is -> variables.put("node_clean", is ? "1" : "0"));
        if (event instanceof CentralEvent.Service(var record, _)) {
            variables.put("service_owner_name", nameOf(MasterView.ownerOf(record)));
            variables.put("service_last_owner_name", nameOf(record.lastOwner()));
        }
        variables.put("cluster_name", context.configuration().clusterName());
        variables.put("event_time", Long.toString(context.wallSeconds()));
        variables.put("event_text", line);
        context.put(new ServicesEffect.Notify(wanted, variables));
    }

    private String nameOf(int node) {
        return node == 0 ? "" : context.nameOf(node);
    }

    /** Event scripts hear of a failed node when it is fenced; people hear of both. */
    private boolean isFor(Recipient recipient, CentralEvent event, Optional<Boolean> clean) {
        var subject = recipient.subject();
        if (subject instanceof Subject.Node(var id, var state, var wanted, var local)) {
            return (wanted.isEmpty() || wanted.equals(clean))
                    && matching.matches(new Subject.Node(id, state, Optional.empty(), local), event);
        }
        if (subject instanceof Subject.Service(var service, var state, var owner)
                && service.filter(name -> belongsTo(name, event)).isPresent()) {
            return matching.matches(new Subject.Service(Optional.empty(), state, owner), event);
        }
        return matching.matches(subject, event);
    }

    /** Whether the event is of this service, or of one of its instances. */
    private boolean belongsTo(String service, CentralEvent event) {
        return event instanceof CentralEvent.Service(var record, _) && ServiceName.parse(service).text()
                .equalsIgnoreCase(context.configuration().replicated().serviceOf(record.name()).text());
    }
}

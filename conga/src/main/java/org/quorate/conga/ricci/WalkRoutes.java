package org.quorate.conga.ricci;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.conga.activity.Walk;
import org.quorate.conga.activity.Walks;
import org.quorate.conga.command.AwaitedCalls;
import org.quorate.conga.command.DrillCall;
import org.quorate.conga.command.DrillReport;
import org.quorate.conga.http.ApiException;
import org.quorate.conga.http.Exchange;
import org.quorate.conga.http.Router;
import org.quorate.conga.node.ManagedNode;
import org.quorate.health.Remedy;
import org.quorate.protocol.rgmanager.WalkNote;
import org.quorate.walk.Journal;
import org.quorate.walk.PastWalks;
import org.quorate.walk.WalkStore;

/** ricci's routes to drills and patches. All need full access, because a report may quote an agent. */
record WalkRoutes(ManagedNode node, AwaitedCalls calls) {
    private record Abort(String by) {}

    void addTo(Router<AgentApi.Access> router, String prefix) {
        router.add("GET", prefix + "walks", AgentApi.Access.FULL, this::list);
        router.add("GET", prefix + "walks/{id}", AgentApi.Access.FULL, this::find);
        router.add("POST", prefix + "walks/{id}/abort", AgentApi.Access.FULL, this::abort);
        router.add("POST", prefix + "drills", AgentApi.Access.FULL, call -> {
            var order = call.document(DrillCall.Order.class);
            call.describe(order.call().line() + (order.dryRun() ? " --dry-run" : "") + " for " + order.by());
            return calls.drill(order).filtered(node.agents().scrubber());
        });
    }

    private WalkStore.Values values() {
        return WalkStore.Values.of(node.paths());
    }

    /** The open walk is read first, because it becomes a past one. */
    private Walks list(Exchange call) throws IOException {
        var journals = new ArrayList<Journal>();
        String problem = "";
        try {
            new WalkStore(values()).read().ifPresent(journals::add);
        } catch (IOException unread) {
            problem = unread.getMessage();
        }
        var past = new PastWalks(node.paths());
        past.ids().forEach(id -> past.find(id).ifPresent(journals::add));
        return Walks.of(journals, problem, System.currentTimeMillis(), ActivityRoutes.disclosure(node, call));
    }

    /** The answer is a list, because status 404 means a ricci without this route. */
    private List<Walk> find(Exchange call) throws IOException {
        long id = idOf(call);
        var past = new PastWalks(node.paths());
        var journal = past.find(id);
        if (journal.isEmpty()) {
            journal = open(id).or(() -> past.find(id));
        }
        return journal.isEmpty() ? List.of() : List.of(Walk.of(journal.get(),
                journal.get().overMs() == 0 ? waiting() : "", System.currentTimeMillis(),
                ActivityRoutes.disclosure(node, call)));
    }

    private Optional<Journal> open(long id) throws IOException {
        return new WalkStore(values()).read().filter(one -> one.beganMs() == id);
    }

    private String waiting() throws IOException {
        var driver = node.status().read().evidence().findings().stream()
                .filter(one -> one.isAdvised(Remedy.WATCH_WALK)).map(one -> one.related().getFirst()).findFirst();
        String said = driver.isEmpty() ? "" : values().read(driver.get(), WalkNote.DRIVER);
        return said.equals(WalkNote.AT_WORK) ? "" : said;
    }

    /** The command ends whichever walk is open, and the user has meant this one. */
    private DrillReport abort(Exchange call) throws IOException, InterruptedException {
        String by = call.body(Abort.class).by();
        call.describe("for " + by);
        if (open(idOf(call)).filter(one -> one.overMs() == 0).isEmpty()) {
            throw ApiException.conflict("that drill or patch is not running; its report says how it has ended");
        }
        return calls.abort(by).filtered(node.agents().scrubber());
    }

    private static long idOf(Exchange call) {
        return Walk.idOf(call.parameter("id"));
    }
}

package org.quorate.tools.admin.service;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.OrderFacts;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.tools.admin.change.ActiveConfig;
import org.quorate.tools.admin.change.PlannedChange;
import org.quorate.tools.service.SettleWait;

/** A service that cluster.conf no longer has, and that a pause, a failed stop or its agent has left running. */
record RemovedService(ActiveConfig active, ServiceName name, SettleWait settling) {

    /** The one that a user has named, with or without its type. */
    static Optional<RemovedService> find(ActiveConfig active, String given, SettleWait settling) throws IOException {
        return active.names().findService(given).isPresent() ? Optional.empty()
                : active.orders().standing().abandoned().stream().map(OrderFacts.Abandoned::service)
                        .filter(name -> given.equals(name.text()) || given.equals(name.name())).findFirst()
                        .map(name -> new RemovedService(active, name, settling));
    }

    PlannedChange stop() throws IOException {
        return PlannedChange.of(active.effectOf(steps()), this::run);
    }

    PlannedChange confirmStopped() throws IOException {
        return ServiceOrders.confirming(active, name, steps().stream().map(Plan.Step::service).toList());
    }

    /** rgmanager stops a removed service when its freeze ends. Instances have to stop after their primary. */
    private List<Plan.Step> steps() throws IOException {
        var standing = active.orders().standing();
        var units = standing.abandonedUnits(name);
        for (var unit : units) {
            ServiceOrders.requireResumedNode(active, standing, unit.name());
        }
        var primary = units.stream().filter(unit -> unit.name().equals(name)).toList();
        return (primary.isEmpty() ? units : primary).stream().map(unit -> new Plan.Step(
                unit.frozen() ? Plan.Action.UNFREEZE : Plan.Action.DISABLE, unit.name().text(), "")).toList();
    }

    private void run(PrintWriter progress) throws IOException {
        var taken = new HashSet<List<Plan.Step>>();
        for (var steps = steps(); !steps.isEmpty(); steps = steps()) {
            if (!taken.add(steps)) {
                throw new IOException(name + " could not be stopped; 'quorate status' says what to do");
            }
            for (var step : steps) {
                active.orders().take(step, progress);
            }
            var settled = settling.await(active.paths(), ActiveConfig.PROGRAM, System.err);
            if (settled.result() != ServiceResult.SUCCESS && settled.result() != ServiceResult.WARNING) {
                throw new IOException(name + " may not have stopped yet: " + settled.why());
            }
        }
        progress.println(name + " is stopped.");
    }
}

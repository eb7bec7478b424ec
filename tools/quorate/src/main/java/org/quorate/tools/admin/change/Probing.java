package org.quorate.tools.admin.change;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.quorate.prediction.Plan;
import org.quorate.protocol.rgmanager.OrderClient;
import org.quorate.protocol.rgmanager.RgReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceOrder;
import org.quorate.protocol.rgmanager.ServiceResult;
import org.quorate.system.Paths;
import org.quorate.tools.admin.change.Objection.Key;
import org.quorate.tools.cli.WaitReporter;

/** The probes of all members that a command asks for, so that it judges the machines as they are now. */
public record Probing(Paths paths) {
    private static final ServiceOrder.Probe ALL = new ServiceOrder.Probe(List.of(), false);

    /** Probes all services, and returns why that was not possible, if so. */
    public Optional<String> all() {
        return trouble(ALL);
    }

    /** Has the owners run the status checks, and returns why not all running services have passed, if so. */
    public Optional<String> checkRunning() {
        return trouble(new ServiceOrder.RunChecks());
    }

    private Optional<String> trouble(ServiceOrder order) {
        return Optional.of(give(order)).filter(ended -> ended.result() != ServiceResult.SUCCESS)
                .map(RgReply.Ended::why);
    }

    /** Probes all services before a change that may move any of them. */
    public Effect beforeMoves() {
        return effectOf(give(ALL)).and(ofDatabases(List.of()).orElse(Effect.NONE));
    }

    /** Probes the services that an update would start again. */
    Effect beforeStarts(List<ServiceName> services) {
        return effectOf(give(new ServiceOrder.Probe(services, false)));
    }

    /** Probes what these orders would start. */
    Effect before(List<Plan.Step> orders) {
        var starts = orders.stream().filter(order -> order.action().mayStart()).toList();
        if (starts.isEmpty()) {
            return Effect.NONE;
        }
        List<ServiceName> services = starts.stream().anyMatch(order -> order.service().isEmpty()) ? List.of()
                : starts.stream().map(order -> ServiceName.parse(order.service())).toList();
        var probed = effectOf(give(new ServiceOrder.Probe(services,
                starts.stream().anyMatch(order -> order.action().endsPause()))));
        return starts.stream().allMatch(order -> order.action() == Plan.Action.RESTART) ? probed
                : probed.and(ofDatabases(services).orElse(Effect.NONE));
    }

    /** Has the databases among these services, or all, list what a switchover would lose. Empty if there is none. */
    Optional<Effect> ofDatabases(List<ServiceName> services) {
        try {
            return new DatabaseHoldings(ActiveConfig.read(paths)).refresh(services);
        } catch (IOException saidByThePrediction) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Probes that do not end are an objection. A rolling upgrade has none, and must go on without one. */
    static Effect effectOf(RgReply.Ended probed) {
        String unseen = "work by hand since the last probe is not seen: " + probed.why();
        if (probed.result() == ServiceResult.SUCCESS) {
            return Effect.NONE;
        }
        return probed.result() == ServiceResult.TRY_AGAIN ? Effect.NONE.risking(Key.UNPREDICTED, unseen)
                : Effect.NONE.noting("Note: " + unseen);
    }

    private RgReply.Ended give(ServiceOrder order) {
        try (var _ = WaitReporter.atTerminal(() -> order instanceof ServiceOrder.Probe
                ? "the members are looking for resources that were started by hand"
                : "the members are checking their services")) {
            return new OrderClient(paths, ActiveConfig.PROGRAM).give(order);
        } catch (IOException missing) {
            return new RgReply.Ended(ServiceResult.WARNING, 0, "rgmanager does not answer on this node");
        }
    }
}

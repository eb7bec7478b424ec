package org.quorate.tools.fence;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.config.NodeConfig;
import org.quorate.config.fence.FenceDevice;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.store.EventRecorder;
import org.quorate.fencing.AgentCatalogue;
import org.quorate.fencing.DeviceResult;
import org.quorate.fencing.FenceAgentProcess;
import org.quorate.fencing.MethodRun;
import org.quorate.fencing.TestReport;
import org.quorate.margin.report.PeakReports;
import org.quorate.protocol.fence.FenceRequest;
import org.quorate.protocol.fence.MethodTime;
import org.quorate.system.Paths;
import org.quorate.tools.given.GivenCommands;

/**
 * Runs one node's fence agents for fence_node.
 *
 * @param each is told what each device did, with the number of its method
 */
public record FenceAction(AgentCatalogue catalogue, NodeConfig node, Report each, PrintStream err) {
    /** How it ended; the number is the exit status. */
    public enum Result {
        /** Done. */
        SUCCESS(0),
        /** Done by a method that leaves the node running, which settles no failure. */
        CUT_OFF(0),
        /** Not done. */
        FAILED(1),
        /** Nothing is configured for the node. */
        UNDEFINED(2);

        private final int status;

        Result(int status) {
            this.status = status;
        }

        /** With what the command ends. */
        public int status() {
            return status;
        }
    }

    /** Who is told. */
    @FunctionalInterface
    public interface Report {
        /** A device is done. */
        void done(int method, DeviceResult result);
    }

    /** All methods, or the one that is meant: by its name, else by its number, 1 for the first. */
    public List<Integer> methods(Optional<String> meant) {
        var chosen = new ArrayList<Integer>();
        for (int i = 0; i < node.methods().size(); i++) {
            var name = node.methods().get(i).name();
            if (meant.isEmpty() || meant.get().equals(name)) {
                chosen.add(i);
            }
        }
        if (chosen.isEmpty() && meant.filter(m -> m.matches("[0-9]{1,3}")).isPresent()) {
            int number = Integer.parseInt(meant.get());
            return number >= 1 && number <= node.methods().size() ? List.of(number - 1) : List.of();
        }
        return chosen;
    }

    /**
     * A method that has switched a node off.
     *
     * @param method its position, from 0
     * @param run    knows how long that took
     */
    public record Hit(int method, MethodRun run) {}

    /**
     * Cuts the node off: by the first of these methods that works. {@code hit} is told that one, unless the node was
     * off already.
     */
    public Result fence(Paths paths, List<Integer> methods, Consumer<Hit> hit) throws InterruptedException {
        return fence(paths, methods, true, hit);
    }

    /**
     * The same for a node that may be neither a member nor a victim.
     *
     * @param mayResume whether a suspended machine may run for a moment, because no other node can have its services
     */
    public Result fence(Paths paths, List<Integer> methods, boolean mayResume, Consumer<Hit> hit)
            throws InterruptedException {
        var recorder = EventRecorder.ofCommand(paths);
        if (!methods.isEmpty()) {
            recorder.recordNow(new Ordered(Ordered.Verb.FENCE, node.name(), "", GivenCommands.caller(), ""));
        }
        for (int method : methods) {
            var devices = node.methods().get(method).devices();
            var run = prepare(method, devices).among(node.methods())
                    .witnessedBy(new RunningVictim(paths, "fence_node", node.name()), node.unfence());
            if (!mayResume) {
                run.keepingMemory();
            }
            var outcome = watch(run, devices, () -> run.fence(new HashSet<>()));
            recorder.recordNow(run.event(method + 1, node.methods().get(method).name(), outcome, true));
            outcome.warning().ifPresent(warning -> err.println(node.name() + " " + warning));
            if (run.isDisproved()) {
                err.println(outcome.why());
            }
            if (outcome.success() && !outcome.leftOff()) {
                hit.accept(new Hit(method, run));
            }
            if (outcome.success()) {
                boolean runs = node.isLeftRunningBy(node.methods().get(method))
                        || run.whyLeftRunning(node.unfence()).isPresent();
                return runs ? Result.CUT_OFF : Result.SUCCESS;
            }
        }
        return methods.isEmpty() ? Result.UNDEFINED : Result.FAILED;
    }

    /**
     * Tells this node's fenced how long a method took, for the head start in a fence race, and its ccsd for the
     * margins.
     *
     * @param knownRunning whether the node is known to have run until then
     */
    public void reportTime(Paths paths, Hit hit, boolean knownRunning) {
        String method = node.methods().get(hit.method()).fingerprint();
        hit.run().took(knownRunning).ifPresent(took -> TestReport.tell(paths, "fence_node",
                new FenceRequest.FencingTimed(new MethodTime(node.name(), method, took.toMillis()))));
        PeakReports.sendNow(paths, "fence_node", hit.run().times());
    }

    /**
     * Asks whether the node has power: 0 it has, 2 it has not, 1 nobody can tell. One supply that is on is enough.
     */
    public int powered(List<Integer> methods) throws InterruptedException {
        boolean allOff = !methods.isEmpty();
        for (int method : methods) {
            for (var device : node.methods().get(method).devices()) {
                var end = one(method, device, Optional.of("status"));
                if (end.success()) {
                    return 0;
                }
                allOff &= end.isStatusOff();
            }
        }
        return allOff ? 2 : 1;
    }

    /** Lets the node back in: all devices are tried even if some fail. */
    public Result unfence() throws InterruptedException {
        boolean success = true;
        for (var device : node.unfence()) {
            boolean configured = device.own().stream().anyMatch(s -> List.of("action", "option").contains(s.name()));
            // Without an action most agents would cut the node off.
            success &= one(0, device, configured ? Optional.empty() : Optional.of("on")).success();
        }
        if (node.unfence().isEmpty()) {
            return Result.UNDEFINED;
        }
        return success ? Result.SUCCESS : Result.FAILED;
    }

    private FenceAgentProcess.End one(int method, FenceDevice device, Optional<String> action)
            throws InterruptedException {
        var run = prepare(method, List.of(device));
        return watch(run, List.of(device), () -> run.call(action));
    }

    private MethodRun prepare(int method, List<FenceDevice> devices) {
        return new MethodRun(catalogue, node.name(), devices, result -> each.done(method, result));
    }

    private interface Work<T> {
        T result() throws InterruptedException;
    }

    private <T> T watch(MethodRun run, List<FenceDevice> devices, Work<T> work) throws InterruptedException {
        var stopper = new Thread(run::stop, "stop-agent");
        // Whoever ends this command must not leave an agent behind that nobody watches.
        Runtime.getRuntime().addShutdownHook(stopper);
        String agents = devices.stream().map(device -> device.agent() + " (device " + device.name() + ")").distinct()
                .collect(Collectors.joining(", "));
        try (var _ = WaitNotice.start(err, "Waiting for: " + agents + " to finish with " + node.name())) {
            return work.result();
        } finally {
            Runtime.getRuntime().removeShutdownHook(stopper);
        }
    }
}

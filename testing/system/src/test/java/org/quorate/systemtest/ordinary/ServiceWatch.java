package org.quorate.systemtest.ordinary;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.demo.site.Blade;
import org.quorate.systemtest.kit.OwnerWatch;
import org.quorate.systemtest.ordinary.NodeFiles.NodeProcess;

/** Follows where the service runs and since when, and reports any part of it that is on two nodes. */
final class ServiceWatch implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(50);

    /**
     * An uninterrupted run of the service: one node has the address and a server that is not hung.
     *
     * @param sinceNanos when it was first seen, by {@link System#nanoTime}
     */
    record Run(Blade owner, NodeProcess server, long sinceNanos) {}

    private final List<Blade> nodes;
    private final OwnerWatch watch;
    private volatile Optional<Run> run = Optional.empty();

    ServiceWatch(List<Blade> nodes) {
        this.nodes = List.copyOf(nodes);
        watch = new OwnerWatch(INTERVAL, this::look);
    }

    Optional<Run> run() {
        return run;
    }

    List<String> twoOwners() {
        return watch.twice().stream().distinct().toList();
    }

    private List<String> look() {
        List<Blade> holders = holders(nodes);
        run = holders.size() == 1 ? runOn(holders.getFirst()) : Optional.empty();

        var findings = new ArrayList<String>();
        // Nodes are read one after the other, so a single pass can see a service that moves on both.
        if (holders.size() > 1 && holders(holders).size() > 1) {
            findings.add("parts of the service on " + holders);
        }
        holders.forEach(node -> findings.addAll(NodeFiles.text(node, "srv/shared/job.twice").lines().toList()));
        return findings;
    }

    private static List<Blade> holders(List<Blade> nodes) {
        return nodes.stream().filter(node -> NodeFiles.hasServiceAddress(node) || NodeFiles.server(node).isPresent())
                .toList();
    }

    private Optional<Run> runOn(Blade node) {
        return NodeFiles.server(node).filter(server -> !server.isStopped() && NodeFiles.hasServiceAddress(node))
                .map(server -> run.filter(known -> known.server().equals(server))
                        .orElseGet(() -> new Run(node, server, System.nanoTime())));
    }

    @Override
    public void close() {
        watch.close();
    }
}

package org.quorate.rgmanager.core.lifecycle;

import java.util.stream.Collectors;
import org.quorate.rgmanager.core.state.CoreContext;
import org.quorate.rgmanager.core.tree.TreeListing;
import org.quorate.rgmanager.core.worker.Workers;

/** A manager's whole state as text, for debugging. */
public final class Dump {
    private final CoreContext context;
    private final Workers workers;

    public Dump(CoreContext context, Workers workers) {
        this.context = context;
        this.workers = workers;
    }

    /** The text, in sections as rg_test has them. */
    public String text(Phase phase) {
        var configuration = context.configuration();
        var resources = configuration.resources();
        return section("Manager", "Node: " + context.self() + "\nPhase: " + phase
                + "\nConfiguration version: " + configuration.version() + "\nQuorate: " + context.quorate()
                + "\nAll agree: " + context.agreed() + "\nMembers: " + context.online()
                + "\nIn maintenance: " + context.online().stream().filter(context::isMaintained).toList()
                + "\nLocked: " + context.locked() + "\n")
                + section("Services", context.services().stream().map(s -> context.record(s) + "\n")
                        .collect(Collectors.joining()))
                + section("Queues", workers.services().stream().flatMap(s -> workers.find(s).stream())
                        .map(w -> w.description() + "\n").collect(Collectors.joining()))
                + section("Resource Rules", TreeListing.rules(resources.rules()))
                + section("Resources List", TreeListing.resources(resources.resources()))
                + section("Resource Tree", TreeListing.tree(resources.tree()))
                + section("Failover Domains", configuration.domains().listing());
    }

    private static String section(String title, String text) {
        return "=== " + title + " ===\n" + text;
    }
}

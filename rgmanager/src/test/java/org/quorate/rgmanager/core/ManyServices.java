package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.quorate.rgmanager.core.state.ServicesEvent;

/** The life of three nodes with many services, and the steps that their cores take in each stage of it. */
public final class ManyServices implements Supplier<Map<String, Long>> {
    private static final int NODES = 3;

    private final int services;
    private final Map<String, Long> steps = new LinkedHashMap<>();
    private final World world = new World(new Random(1), NODES, () -> Fixture.configuration(NODES, ""));
    private int version = 1;

    public ManyServices(int services) {
        this.services = services;
        world.core = StepCounter::count;
        world.audited = false;
    }

    /** Every tenth service depends on the one before it, and each refers to a resource of the common block. */
    static String text(int services) {
        var resources = new StringBuilder();
        var trees = new StringBuilder();
        for (int n = 1; n <= services; n++) {
            resources.append("<script name='s" + n + "'/>");
            trees.append("<service name='s" + n + "'" + (n % 10 == 0 ? " depend='service:s" + (n - 1) + "'" : "")
                    + "><script ref='s" + n + "'/></service>");
        }
        return "<resources>" + resources + "</resources>" + trees;
    }

    @Override
    public Map<String, Long> get() {
        pass(10);
        stage("reading", 0, () -> StepCounter.count(() -> Fixture.configuration(NODES, text(services))));
        stage("start", services, () -> update(services));
        stage("idling", services, () -> { });
        stage("one more service", services + 1, () -> update(services + 1));
        stage("failover", services + 1, () -> world.crash(world.node(3)));
        stage("maintenance", services + 1, () -> update(services + 1, 1));
        stage("shutdown", services + 1, () -> world.node(2).tell(new ServicesEvent.EndAsked()));
        stage("removal", 0, () -> update(0));
        IntStream.rangeClosed(1, services).forEach(n -> world.exitCodes.put("start script:s" + n, 1));
        stage("failing starts", 0, () -> update(services));
        return steps;
    }

    private void update(int count, int... maintained) {
        int next = ++version;
        world.configure(() -> Fixture.maintained(next, NODES, "", text(count), maintained));
    }

    private void stage(String name, int running, Runnable cause) {
        long before = StepCounter.steps();
        cause.run();
        pass(20);
        steps.put(name, StepCounter.steps() - before);
        if (world.exitCodes.isEmpty()) {
            assertThat(world.nodes().stream().mapToInt(node -> node.running.size()).sum()).as(name).isEqualTo(running);
        }
    }

    private void pass(int seconds) {
        world.runUntil(world.now().plus(Duration.ofSeconds(seconds)));
    }
}

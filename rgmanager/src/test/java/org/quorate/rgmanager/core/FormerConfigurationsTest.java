package org.quorate.rgmanager.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.rgmanager.core.policy.ServiceConfiguration;

/** A manager that runs for years sees thousands of configurations, and keeps those that something runs by. */
class FormerConfigurationsTest {
    private static final int VERSIONS = 20;

    private final List<WeakReference<ServiceConfiguration>> read = new ArrayList<>();

    @Test
    void servicesThatWentAwayTakeTheirsAlong() {
        assertThat(keptOf(version -> "<service name='s" + version + "'/>")).isLessThan(4);
    }

    @Test
    void servicesThatDoNotRunHaveNone() {
        assertThat(keptOf(version -> IntStream.rangeClosed(1, version)
                .mapToObj(one -> "<service name='s" + one + "' autostart='0'/>").collect(Collectors.joining())))
                .isLessThan(4);
    }

    /** How many are left once all versions have been in use. */
    private long keptOf(IntFunction<String> services) {
        var world = new World(new Random(1), 1, () -> read(1, services));
        for (int version = 2; version <= VERSIONS; version++) {
            int next = version;
            pass(world);
            world.configure(() -> read(next, services));
        }
        pass(world);
        System.gc();
        long kept = read.stream().filter(one -> one.get() != null).count();
        assertThat(world.node(1).manager).isPresent();
        return kept;
    }

    private ServiceConfiguration read(int version, IntFunction<String> services) {
        var configuration = Fixture.configuration(version, 1, services.apply(version));
        read.add(new WeakReference<>(configuration));
        return configuration;
    }

    private static void pass(World world) {
        world.runUntil(world.now().plus(Duration.ofSeconds(20)));
    }
}

package org.quorate.systemtest.ordinary;

import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.demo.site.Blade;

/**
 * One fault, and the nodes that it may cost.
 *
 * @param title  its line in the table of the documentation, which states the time limit
 * @param before prepares the cluster; its time does not count
 * @param inject gets the cluster and the service's owner; returns when the fault has passed or has been acted on
 * @param reported whether the verdict must show it
 * @param failsStarts whether the service cannot start on any node while it lasts
 */
record Fault(String title, Reboots reboots, Consumer<Cluster> before, BiConsumer<Cluster, Blade> inject,
        boolean reported, boolean failsStarts) {
    Fault(String title, Reboots reboots, Consumer<Cluster> before, BiConsumer<Cluster, Blade> inject) {
        this(title, reboots, before, inject, true, false);
    }

    Fault(String title, Reboots reboots, BiConsumer<Cluster, Blade> inject) {
        this(title, reboots, _ -> { }, inject);
    }

    /** The same fault, which is repaired before a verdict could show it. */
    Fault unreported() {
        return new Fault(title, reboots, before, inject, false, failsStarts);
    }

    /** The same fault, which leaves no node an interface for the service's address. */
    Fault failingStarts() {
        return new Fault(title, reboots, before, inject, reported, true);
    }

    /** The nodes that may boot again, whether they were fenced or rebooted themselves. */
    enum Reboots {
        NONE, OWNER, PEER, EITHER, ALL;

        /** Judges the number of boots of each node that booted. */
        boolean allow(Map<Blade, Integer> boots, Blade owner) {
            boolean onceEach = boots.values().stream().allMatch(count -> count == 1);
            return switch (this) {
                case NONE -> boots.isEmpty();
                // A node that cannot stop its service reboots itself. Its peers cannot know that, and fence it too.
                case OWNER -> boots.keySet().stream().allMatch(owner::equals) && boots.getOrDefault(owner, 0) <= 2;
                case PEER -> onceEach && boots.size() <= 1 && !boots.containsKey(owner);
                case EITHER -> onceEach && boots.size() <= 1;
                case ALL -> onceEach;
            };
        }
    }
}

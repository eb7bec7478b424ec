package org.quorate.tools.admin.change;

import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.api.rgmanager.ServiceName;
import org.quorate.api.rgmanager.ServiceState;
import org.quorate.api.rgmanager.Touched;
import org.quorate.health.ClusterStatus;
import org.quorate.tools.admin.change.Objection.Key;

/** The rule for whether a change that has failed is taken back. */
sealed interface Undoing {
    Undoing NEVER = new Never();
    Undoing ALWAYS = new Always();

    /** The user has given {@code --no-undo}, or the change is no user's. */
    record Never() implements Undoing {}

    /** The user has given {@code --undo-on-failure}, which also covers a change that is late. */
    record Always() implements Undoing {}

    /**
     * The default: a failure is undone where that brings a service back, and can lose no data.
     *
     * @param before the cluster before the change
     * @param after  reads the cluster after the failure; empty if it cannot
     */
    record IfSafe(ClusterStatus before, Supplier<Optional<ClusterStatus>> after) implements Undoing {
        /** The way back may bring back the slips and lacks that the cluster had before, but no new harm. */
        static final Consent CONSENT = new Consent(EnumSet.of(Key.MISTAKE, Key.NODE_LACKS, Key.MARGIN,
                Key.SERVICE_DOWN, Key.OPEN_DRILL, Key.FAILURE));

        /** Why a change that concerns these services stays; empty if it is to be undone. */
        Optional<String> obstacle(Touched touched) {
            var now = after.get().filter(ClusterStatus::servicesKnown);
            if (now.isEmpty() || !before.servicesKnown()) {
                return Optional.of("the state of the services is unknown");
            }
            var named = touched.services().stream().map(ServiceName::text).collect(Collectors.toSet());
            Predicate<String> concerned = service -> touched.all() || named.contains(service);
            var replicated = Stream.of(before, now.get()).flatMap(status -> status.instances().stream())
                    .map(ClusterStatus.Instance::service).filter(concerned).findFirst();
            if (replicated.isPresent()) {
                return Optional.of(replicated.get() + " is replicated, and its data may have moved on");
            }
            // A repair often takes several changes, and each but the last leaves the service down.
            var idle = before.services().stream().filter(one -> !before.is(one, ServiceState.STARTED))
                    .map(ClusterStatus.Service::name).collect(Collectors.toSet());
            return Optional.of("the service did not run before either")
                    .filter(_ -> !touched.all() && !named.isEmpty() && idle.containsAll(named));
        }
    }
}

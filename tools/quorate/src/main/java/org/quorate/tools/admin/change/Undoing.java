package org.quorate.tools.admin.change;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.health.ClusterStatus;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.protocol.rgmanager.Touched;
import org.quorate.tools.admin.change.Objection.Key;

/** The rule for whether a change that has failed is taken back. */
sealed interface Undoing {
    Undoing NEVER = new Never();

    /** The user has given {@code --no-undo}, or the change is no user's. */
    record Never() implements Undoing {}

    /** The user has given {@code --undo-on-failure}, which also covers a change that is late. */
    record Always(Optional<ClusterStatus> before) implements Undoing {}

    /**
     * The default: a failure is undone where that can lose no data.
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
            return Stream.of(before, now.get()).flatMap(status -> status.instances().stream())
                    .map(ClusterStatus.Instance::service).filter(concerned(touched)).findFirst()
                    .map(service -> service + " is replicated, and its data may have moved on");
        }
    }

    /** The cluster before the change; empty if that is not known. */
    default Optional<ClusterStatus> origin() {
        return switch (this) {
            case Never() -> Optional.empty();
            case Always(var before) -> before;
            case IfSafe rule -> Optional.of(rule.before());
        };
    }

    /** Those of these services that ran before the change. */
    default List<String> ranBefore(Touched touched) {
        return origin().stream().flatMap(status -> status.services().stream()
                        .filter(one -> status.is(one, ServiceState.STARTED)))
                .map(ClusterStatus.Service::name).filter(concerned(touched)).toList();
    }

    /** Whether all of these services existed before the change, and were down already. */
    default boolean wereDown(Touched touched) {
        var known = origin().stream().flatMap(status -> status.services().stream()).map(ClusterStatus.Service::name)
                .toList();
        return !touched.all() && !touched.services().isEmpty() && ranBefore(touched).isEmpty()
                && touched.services().stream().map(ServiceName::text).allMatch(known::contains);
    }

    private static Predicate<String> concerned(Touched touched) {
        var named = touched.services().stream().map(ServiceName::text).collect(Collectors.toSet());
        return service -> touched.all() || named.contains(service);
    }
}

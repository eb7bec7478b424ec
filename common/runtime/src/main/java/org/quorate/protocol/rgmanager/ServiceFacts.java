package org.quorate.protocol.rgmanager;

import static org.quorate.protocol.rgmanager.DecisionKind.DISABLE;
import static org.quorate.protocol.rgmanager.DecisionKind.FAILURE;
import static org.quorate.protocol.rgmanager.DecisionKind.GIVE_UP;
import static org.quorate.protocol.rgmanager.DecisionKind.PART_FAILURE;
import static org.quorate.protocol.rgmanager.DecisionKind.RESET;
import static org.quorate.protocol.rgmanager.DecisionKind.START;

import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.postgres.Holdings;

/**
 * What rgmanager knows of its services beyond their records, as values that a program can judge.
 *
 * @param waits of the stopped services; of very many, only the first and those that wait for another service
 * @param tied  the services whose start, stop or move may interrupt another one
 * @param handsOff the ids of the nodes that are hands-off
 * @param sightings those of an instance are given under the name of its service
 * @param walk  the drill or patch that has not finished; at most one
 */
public record ServiceFacts(List<Replica> replicas, List<PastFailure> failures, List<Wait> waits,
        List<ServiceName> tied, List<Integer> handsOff, List<Finding> findings, OrderFacts orders,
        List<Sighting> sightings, List<Breach> breaches, List<WalkNote> walk, List<Lack> lacks,
        List<Unhealthy> unhealthy, List<Trouble> troubles) {
    /** Nothing is known. */
    public static final ServiceFacts NONE = new ServiceFacts(List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of(), OrderFacts.NONE, List.of(), List.of(), List.of());
    /** The lag of a replica whose agent reports none. */
    public static final long NO_LAG = -1;

    public ServiceFacts {
        replicas = List.copyOf(replicas);
        failures = List.copyOf(failures);
        waits = List.copyOf(waits);
        tied = List.copyOf(tied);
        handsOff = List.copyOf(handsOff);
        findings = List.copyOf(findings);
        orders = orders == null ? OrderFacts.NONE : orders;
        sightings = sightings == null ? List.of() : List.copyOf(sightings);
        breaches = breaches == null ? List.of() : List.copyOf(breaches);
        walk = walk == null ? List.of() : List.copyOf(walk);
        lacks = lacks == null ? List.of() : List.copyOf(lacks);
        unhealthy = unhealthy == null ? List.of() : List.copyOf(unhealthy);
        troubles = troubles == null ? List.of() : List.copyOf(troubles);
    }

    /** The facts of a cluster in which no node lacks anything, and no health check fails. */
    public ServiceFacts(List<Replica> replicas, List<PastFailure> failures, List<Wait> waits, List<ServiceName> tied,
            List<Integer> handsOff, List<Finding> findings, OrderFacts orders, List<Sighting> sightings,
            List<Breach> breaches, List<WalkNote> walk) {
        this(replicas, failures, waits, tied, handsOff, findings, orders, sightings, breaches, walk, List.of(),
                List.of(), List.of());
    }

    /**
     * The present outage of a service, or its latest failure if it runs.
     *
     * @param downSince seconds since 1970; 0 if it runs, or if the beginning is not known
     * @param failures  the latest of each node; of very many services, only the first have any
     */
    public record Trouble(ServiceName service, long downSince, List<ResourceFailure> failures) {}

    /** A resource is left running on a node although its health check fails. */
    public record Unhealthy(ServiceName service, int node, String resource) {}

    /** A node's last test has found that it lacks something for a service. */
    public record Lack(ServiceName service, int node) {}

    /** A service, or its instance, runs on a node against a rule of cluster.conf. {@code why} quotes no agent. */
    public record Breach(ServiceName service, int node, String why) {}

    /**
     * An instance that runs as a replica.
     *
     * @param canTakeOver whether it is a candidate for a promotion now
     * @param lagBytes    how far it is behind the primary, or {@link #NO_LAG}
     */
    public record Replica(ServiceName service, int node, boolean canTakeOver, long lagBytes) {}

    /**
     * Something that an agent reports of its running instance.
     *
     * @param settings the names of the settings, slots or tables that it is about
     */
    public record Finding(ServiceName service, int node, Subject subject, List<String> settings) {
        /**
         * In the place of the settings of {@link Subject#ATTENTION}: a restart would not apply the instance's files.
         */
        public static final String FILES = "files";
        /** In the same place: the instance has seen copies whose data contradict each other. */
        public static final String IMPOSSIBLE = "impossible";
        /** Beside that word: the node has gone on with its own data, apart from the primary's. */
        public static final String RIVAL = "rival";

        private static final Pattern WORD = Pattern.compile("(restart|differs|attention)(?:=([\\w.,-]+))?");

        public Finding {
            settings = List.copyOf(settings);
        }

        /** Reads an agent's attribute, such as {@code restart=port,shared_buffers attention}. */
        public static Stream<Finding> allOf(ServiceName service, int node, String attribute) {
            return Stream.of(attribute.split(" ")).map(WORD::matcher).filter(Matcher::matches).map(word ->
                    new Finding(service, node, Subject.valueOf(word.group(1).toUpperCase(Locale.ROOT)),
                            word.group(2) == null ? List.of() : List.of(word.group(2).split(","))));
        }

        /** Those of a database's primary. Each slot or table is one, so that accepting its loss covers no other. */
        public static Stream<Finding> allOf(ServiceName service, int node, Holdings holdings) {
            return Stream.concat(holdings.sole().stream().map(slot -> new Finding(service, node, Subject.SLOT,
                    List.of(slot))), holdings.unlogged().stream().map(table -> new Finding(service, node,
                    Subject.UNLOGGED, List.of(table))));
        }
    }

    /** The subject of a {@link Finding}. */
    public enum Subject {
        /** Settings wait for a restart. */
        RESTART,
        /** Settings are not those of another instance. */
        DIFFERS,
        /** The instance's note says what is wrong. */
        ATTENTION,
        /** No replica copies a replication slot. */
        SLOT,
        /** Tables are not replicated. */
        UNLOGGED
    }

    /**
     * The latest failure of a service that runs again, or that is disabled because of it.
     *
     * @param when  seconds since 1970
     * @param cause may quote an agent
     */
    public record PastFailure(ServiceName service, boolean givenUp, long when, String cause) {
        /** The failure of which no administrator has taken note, if there is one. The newest decision is last. */
        public static Optional<PastFailure> of(ServiceRecord record, List<TypedDecision> decisions) {
            var kinds = record.is(ServiceState.DISABLED) ? EnumSet.of(GIVE_UP, FAILURE, START, DISABLE, RESET)
                    : record.is(ServiceState.STARTED) ? EnumSet.of(FAILURE, PART_FAILURE, RESET)
                    : EnumSet.noneOf(DecisionKind.class);
            boolean givenUp = record.is(ServiceState.DISABLED);
            return decisions.reversed().stream().filter(one -> kinds.contains(one.kind())).findFirst()
                    .filter(one -> EnumSet.of(GIVE_UP, FAILURE, PART_FAILURE).contains(one.kind()))
                    .map(one -> new PastFailure(record.name(), givenUp, one.when(),
                            givenUp ? one.why() : one.shown().line()));
        }

        /** The cause without the decision that stands before it, if the service runs. */
        public String reason() {
            return givenUp ? cause : cause.replaceFirst("^[^:]*(: |$)", "");
        }
    }

    /**
     * Why a stopped service does not start.
     *
     * @param other the dependency that does not run; else empty
     */
    public record Wait(String service, Reason reason, String other) {}

    /** The waits that end without an order for the service itself. */
    public enum Reason { DEPENDENCY, FENCING, RETRY, NO_NODE }
}

package org.quorate.protocol.rgmanager;

import java.util.List;
import java.util.Objects;
import org.quorate.wire.Asks;

/**
 * An order to rgmanager that RHCS does not have; {@link OrderClient} gives it. All need root.
 *
 * <p>A {@code resource} is named by its name, by {@code type:name}, or by its
 * {@linkplain Explanation.Resource#path path}.
 */
public sealed interface ServiceOrder extends RgRequest, Asks<RgReply.Ended> {
    /**
     * Keeps a service off a node, and moves it away if it runs there. It replaces an earlier ban of that node.
     *
     * @param node    node id
     * @param seconds after which the ban ends by itself, at most {@link #LONGEST_SECONDS}; 0 for no end
     */
    record Ban(ServiceName service, int node, long seconds) implements ServiceOrder {
        /** Ten years. */
        public static final long LONGEST_SECONDS = 315_360_000;

        public Ban {
            Objects.requireNonNull(service, "service");
        }
    }

    /**
     * Ends a {@link Ban}.
     *
     * @param node node id; 0 for all nodes
     */
    record LiftBan(ServiceName service, int node) implements ServiceOrder {
        public LiftBan {
            Objects.requireNonNull(service, "service");
        }
    }

    /** Forgets the restarts and failed starts of a service on all members, and ends the pauses after them. */
    record ResetFailures(ServiceName service) implements ServiceOrder {
        public ResetFailures {
            Objects.requireNonNull(service, "service");
        }
    }

    /**
     * Says that the present finding of a service's probes on a node is not to count. That holds until the finding ends
     * or is about something else. If the finding is right, the service may then run twice.
     *
     * @param node node id
     */
    record Overrule(ServiceName service, int node) implements ServiceOrder {
        public Overrule {
            Objects.requireNonNull(service, "service");
        }
    }

    /**
     * Stops a stray copy of a service, as the clean-up at rgmanager's start would, and is answered then.
     *
     * @param node node id
     */
    record EndCopy(ServiceName service, int node) implements ServiceOrder {
        public EndCopy {
            Objects.requireNonNull(service, "service");
        }
    }

    /**
     * Says that a disk or volume group of a service was replaced. The cluster forgets its stored identity and the
     * service's failures, and the next start stores the disk that it finds. It is refused while the service runs.
     *
     * @param resource empty for all that the service has
     */
    record AcceptDisk(ServiceName service, String resource) implements ServiceOrder {
        public AcceptDisk {
            Objects.requireNonNull(service, "service");
            Objects.requireNonNull(resource, "resource");
        }
    }

    /** Stops and starts one resource of a running service, with the resources that are nested in it. */
    record RestartResource(ServiceName service, String resource) implements ServiceOrder {
        public RestartResource {
            Objects.requireNonNull(service, "service");
            Objects.requireNonNull(resource, "resource");
        }
    }

    /**
     * Has the running resources of a service and of its instances read their files again, without a stop.
     *
     * @param resource empty for all units and scripts
     */
    record Reload(ServiceName service, String resource) implements ServiceOrder {
        public Reload {
            Objects.requireNonNull(service, "service");
            Objects.requireNonNull(resource, "resource");
        }
    }

    /**
     * Gives the present pause of a service or resource a reason and an end, in place of earlier ones.
     *
     * @param resource empty for the pause of the whole service
     * @param seconds  after which the pause ends by itself, at most {@link Ban#LONGEST_SECONDS}; 0 for no end
     * @param reason   one line of at most {@link #LONGEST_REASON} characters, which any user can read
     */
    record NotePause(ServiceName service, String resource, long seconds, String reason) implements ServiceOrder {
        /** In characters. */
        public static final int LONGEST_REASON = 200;

        public NotePause {
            Objects.requireNonNull(service, "service");
            Objects.requireNonNull(resource, "resource");
            Objects.requireNonNull(reason, "reason");
        }
    }

    /**
     * Ends or resumes the checks of one resource, and of those that are nested in it. An unmanaged resource still
     * stops and starts with its service.
     */
    record SetManaged(ServiceName service, String resource, boolean managed) implements ServiceOrder {
        public SetManaged {
            Objects.requireNonNull(service, "service");
            Objects.requireNonNull(resource, "resource");
        }
    }

    /**
     * Freezes the services of a node, and starts no others there. Once the cluster has settled without a warning, the
     * node's daemons can stop and start while its services keep running.
     *
     * @param node node id; 0 for all nodes
     */
    record HandsOff(int node) implements ServiceOrder {}

    /**
     * Ends a {@link HandsOff}.
     *
     * @param node  node id; 0 for all nodes
     * @param isOff whether the caller has made sure that this one node is off, so that others may start its services
     */
    record HandsOn(int node, boolean isOff) implements ServiceOrder {}

    /**
     * Applies the updates of cluster.conf that a service has missed while it was frozen. If it is frozen still, that
     * happens when it is unfrozen, unless cluster.conf changes again before.
     */
    record ApplyUpdate(ServiceName service) implements ServiceOrder {
        public ApplyUpdate {
            Objects.requireNonNull(service, "service");
        }
    }

    /**
     * An {@link ApplyUpdate} for each service of a node, except those that are frozen by an order of their own.
     *
     * @param node node id; 0 for all nodes
     */
    record ApplyUpdates(int node) implements ServiceOrder {}

    /**
     * Has all members look for resources that the cluster has not started, and is answered when they have.
     *
     * @param services these and what depends on them; empty for all services
     * @param resuming whether the owners of paused services also look whether they still run them
     */
    record Probe(List<ServiceName> services, boolean resuming) implements ServiceOrder {
        public Probe {
            services = List.copyOf(services);
        }
    }

    /**
     * Has the owners check all running resources that are not paused, and is answered when they have. A failed check is
     * recovered from as usual, unless its resource has passed none since its start. The answer is a warning if a check
     * has failed or given no result.
     */
    record RunChecks() implements ServiceOrder {}

    /**
     * An enable, disable or freeze that outlasts a stop of all nodes, whatever {@code keep_orders} says. Such a freeze
     * is also taken while the service's node is hands-off, and goes on after that.
     */
    record Lasting(RgRequest.Act act) implements ServiceOrder {
        public Lasting {
            Objects.requireNonNull(act, "act");
        }

        /** Whether a request has a lasting form. */
        public static boolean takes(ServiceRequest request) {
            return request == ServiceRequest.ENABLE || request == ServiceRequest.DISABLE
                    || request == ServiceRequest.FREEZE;
        }
    }

    /** Before an update that renames a service: gives its coming name the same orders, and no others. */
    record CopyOrders(ServiceName from, ServiceName to) implements ServiceOrder {
        public CopyOrders {
            Objects.requireNonNull(from, "from");
            Objects.requireNonNull(to, "to");
        }
    }

    /** Before an update that gives a node another id: gives that id the same bans, and no others. */
    record CopyBans(int from, int to) implements ServiceOrder {}

    /**
     * Ends the rgmanagers of these nodes at one moment, so that none takes over a service of another. It is answered
     * when they begin to stop their services.
     *
     * @param nodes node ids
     */
    record ShutDown(List<Integer> nodes) implements ServiceOrder {
        public ShutDown {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Asks once whether the cluster has settled; {@link OrderClient#awaitSettled} repeats that.
     *
     * @param configVersion the oldest version of cluster.conf that a manager may use
     */
    record CheckSettled(int configVersion) implements ServiceOrder {}

    /**
     * Asks once whether the services that a change touches have settled and passed a check;
     * {@link OrderClient#awaitChange} repeats that.
     *
     * @param configVersion as in {@link CheckSettled}
     * @param ageMillis     the time since the change began; earlier failures are not its own
     */
    record CheckChange(int configVersion, Touched touched, long ageMillis) implements ServiceOrder {
        public CheckChange {
            Objects.requireNonNull(touched, "touched");
        }
    }
}

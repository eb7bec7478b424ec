package org.quorate.simulation.daemon;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;
import org.quorate.api.dlm.LockFlag;
import org.quorate.api.dlm.LockFlags;
import org.quorate.api.dlm.LockMode;
import org.quorate.api.dlm.LockResource;
import org.quorate.api.dlm.LockStatus;
import org.quorate.api.dlm.ValueBlock;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.rgmanager.core.part.Part;
import org.quorate.simulation.world.WorldEvent;

/**
 * The locks of services as rgmanager takes and drops them: one a service, exclusive, one for each thing that services
 * are made of, and a second one a VM, shared; all outlive rgmanager.
 */
public final class ServiceLocks {
    private static final String LOCKSPACE = "rgmanager";
    private static final String PROGRAM = "rgmanager";
    private static final String PART = "is=\"";
    private static final LockFlags LASTING = LockFlags.of(LockFlag.PERSISTENT);
    private static final LockFlags ADOPTING = LockFlags.of(LockFlag.PERSISTENT, LockFlag.ORPHAN);

    /** What becomes of an asking. */
    interface Outcome {
        void granted(ServiceName service, long number);

        void refused(ServiceName service, long number, String why);

        void arrival(ServiceName vm, long number, boolean granted);

        void part(Part part, long number);
    }

    /** What an earlier rgmanager left behind. */
    record Left(List<ServiceName> services, List<ServiceName> arrivals, SortedMap<Part, Boolean> parts) {}

    private final SimulatedNode node;
    private final BiConsumer<DlmRequest, Consumer<DlmReply>> dlm;
    private final Outcome outcome;
    private final SortedMap<ServiceName, Integer> current = new TreeMap<>();
    private final SortedMap<ServiceName, Integer> arrivals = new TreeMap<>();
    private final SortedMap<Part, Integer> parts = new TreeMap<>();
    private int lastLock;
    /** How many unlocks dlmd has not answered yet. */
    private int unlocking;
    /** What follows the last answer to an unlock. */
    private Runnable afterUnlocks = () -> { };

    ServiceLocks(SimulatedNode node, BiConsumer<DlmRequest, Consumer<DlmReply>> dlm, Outcome outcome) {
        this.node = node;
        this.dlm = dlm;
        this.outcome = outcome;
    }

    /** Opens the lockspace, takes over what an earlier rgmanager left behind, and says what that was. */
    void open(Consumer<Left> orphans) {
        dlm.accept(new DlmRequest.OpenLockspace(LOCKSPACE, false), _ ->
                dlm.accept(new DlmRequest.OrphansQuery(LOCKSPACE), reply -> {
                    var all = ((DlmReply.Orphans) reply).orphans();
                    var found = new TreeMap<Part, Boolean>();
                    all.stream().filter(one -> one.resource().text().startsWith(PART)).forEach(one ->
                            found.put(Part.named(inside(one.resource())), one.mode() != LockMode.EX));
                    adopt(named(all, "rg="), 0, services -> adoptArrivals(named(all, "to="), 0, vms ->
                            adoptParts(found, List.copyOf(found.keySet()), () ->
                                    orphans.accept(new Left(services, vms, found)))));
                }));
    }

    private static List<ServiceName> named(List<DlmReply.Orphan> all, String prefix) {
        return all.stream().map(DlmReply.Orphan::resource).filter(one -> one.text().startsWith(prefix))
                .map(one -> new ServiceName(inside(one))).toList();
    }

    private void adoptParts(SortedMap<Part, Boolean> found, List<Part> left, Runnable then) {
        if (left.isEmpty()) {
            then.run();
            return;
        }
        var part = left.getFirst();
        parts.put(part, ++lastLock);
        dlm.accept(new DlmRequest.Lock(lastLock, partOf(part), found.get(part) ? LockMode.PR : LockMode.EX, ADOPTING, 0,
                ValueBlock.ZERO), reply -> {
                    assert isGranted(reply) : "orphan of " + part + ": " + reply;
                    adoptParts(found, left.subList(1, left.size()), then);
                });
    }

    void takePart(Part part, boolean shared, long number) {
        int lock = ++lastLock;
        parts.put(part, lock);
        dlm.accept(new DlmRequest.Lock(lock, partOf(part), shared ? LockMode.PR : LockMode.EX, LASTING, 0,
                ValueBlock.ZERO), reply -> {
                    if (isGranted(reply)) {
                        outcome.part(part, number);
                    }
                });
    }

    void sharePart(Part part) {
        dlm.accept(new DlmRequest.Convert(parts.get(part), LockMode.PR, LockFlags.NONE, 0, ValueBlock.ZERO), _ -> { });
    }

    void dropPart(Part part) {
        var lock = parts.remove(part);
        if (lock != null) {
            unlock(lock);
        }
    }

    private void adoptArrivals(List<ServiceName> left, int next, Consumer<List<ServiceName>> then) {
        if (next == left.size()) {
            then.accept(left);
            return;
        }
        var vm = left.get(next);
        int lock = ++lastLock;
        arrivals.put(vm, lock);
        dlm.accept(new DlmRequest.Lock(lock, arrivalOf(vm), LockMode.PR, ADOPTING, 0, ValueBlock.ZERO), reply -> {
            assert isGranted(reply) : "orphan of " + vm + ": " + reply;
            adoptArrivals(left, next + 1, then);
        });
    }

    void takeArrival(ServiceName vm, long number) {
        arrivals.put(vm, ++lastLock);
        var flags = LockFlags.of(LockFlag.PERSISTENT, LockFlag.NOQUEUE);
        dlm.accept(new DlmRequest.Lock(lastLock, arrivalOf(vm), LockMode.PR, flags, 0, ValueBlock.ZERO),
                reply -> outcome.arrival(vm, number, isGranted(reply)));
    }

    void dropArrival(ServiceName vm) {
        var lock = arrivals.remove(vm);
        if (lock != null) {
            unlock(lock);
        }
    }

    void tryArrival(ServiceName vm, long number) {
        int lock = ++lastLock;
        var flags = LockFlags.of(LockFlag.NOQUEUE);
        dlm.accept(new DlmRequest.Lock(lock, arrivalOf(vm), LockMode.EX, flags, 0, ValueBlock.ZERO), reply -> {
            if (isGranted(reply)) {
                unlock(lock);
            }
            outcome.arrival(vm, number, isGranted(reply));
        });
    }

    private void unlock(int lock) {
        unlocking++;
        dlm.accept(new DlmRequest.Unlock(lock, LockFlags.of(LockFlag.FORCEUNLOCK), ValueBlock.ZERO), _ -> {
            if (--unlocking == 0) {
                afterUnlocks.run();
            }
        });
    }

    private void adopt(List<ServiceName> left, int next, Consumer<List<ServiceName>> then) {
        if (next == left.size()) {
            then.accept(left);
            return;
        }
        var service = left.get(next);
        int lock = ++lastLock;
        current.put(service, lock);
        dlm.accept(new DlmRequest.Lock(lock, resourceOf(service.text()), LockMode.EX, ADOPTING, 0, ValueBlock.ZERO),
                reply -> {
                    assert isGranted(reply) : "orphan of " + service + ": " + reply;
                    held(service);
                    adopt(left, next + 1, then);
                });
    }

    void take(ServiceName service, long number) {
        int lock = ++lastLock;
        current.put(service, lock);
        var request = new DlmRequest.Lock(lock, resourceOf(service.text()), LockMode.EX, LASTING, 0, ValueBlock.ZERO);
        dlm.accept(request, reply -> {
            if (!Integer.valueOf(lock).equals(current.get(service))) {
                return;
            }
            if (isGranted(reply)) {
                held(service);
                outcome.granted(service, number);
            } else {
                current.remove(service);
                outcome.refused(service, number, reply.toString());
            }
        });
    }

    void drop(ServiceName service) {
        var lock = current.remove(service);
        if (lock != null) {
            node.site().world().happened(
                    new WorldEvent.LockReleased(node.machine().id(), PROGRAM, resourceOf(service.text())));
            unlock(lock);
        }
    }

    /** Goes on once dlmd has answered all unlocks; at once if a lock is kept. */
    void awaitUnlocks(Runnable then) {
        if (unlocking == 0 || !current.isEmpty() || !arrivals.isEmpty() || !parts.isEmpty()) {
            then.run();
        } else {
            afterUnlocks = then;
        }
    }

    /** Closes the lockspace; nothing is locked any more. */
    void close() {
        dlm.accept(new DlmRequest.CloseLockspace(LOCKSPACE, false), _ -> { });
    }

    private void held(ServiceName service) {
        node.site().world().happened(new WorldEvent.LockHeld(
                node.machine().id(), PROGRAM, resourceOf(service.text()), LockMode.EX));
    }

    private static boolean isGranted(DlmReply reply) {
        return reply instanceof DlmReply.Completed(_, var status, _, _, _) && status == LockStatus.GRANTED;
    }

    /** The lock of a service. */
    public static LockResource resourceOf(String service) {
        return LockResource.of(LOCKSPACE, "rg=\"" + service + "\"");
    }

    private static LockResource arrivalOf(ServiceName vm) {
        return LockResource.of(LOCKSPACE, "to=\"" + vm + "\"");
    }

    private static LockResource partOf(Part part) {
        return LockResource.of(LOCKSPACE, PART + part.name() + "\"");
    }

    private static String inside(LockResource resource) {
        return resource.text().substring(PART.length(), resource.text().length() - 1);
    }
}

package org.quorate.rgmanager;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.quorate.api.dlm.DlmEvent;
import org.quorate.api.dlm.DlmProtocol;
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
import org.quorate.rgmanager.core.state.ServicesEffect;
import org.quorate.rgmanager.core.state.ServicesEvent;
import org.quorate.system.Paths;
import org.quorate.wire.FrameClient;
import org.quorate.wire.Hello;
import org.quorate.wire.RefusedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locks of services in dlmd, in lockspace {@code rgmanager}. All outlive this process, so that what runs here stays
 * ours while no manager looks after it: {@code rg="service:NAME"}, exclusive; {@code is="KIND:VALUE"} for each thing
 * that services are made of, shared where cluster.conf gives it to several; and {@code to="vm:NAME"}, shared by all
 * nodes that a VM may have been sent to.
 */
final class DlmLocks implements ServiceLocks {
    private static final Logger LOG = LoggerFactory.getLogger(DlmLocks.class);
    private static final String LOCKSPACE = "rgmanager";
    private static final String PREFIX = "rg=\"";
    /** As long as the other: what has room for the one name has room for both. */
    private static final String ARRIVAL = "to=\"";
    private static final String PART = "is=\"";
    /** A lockspace opens only in a quorate cluster, and a silent dlmd is for cmand to judge. Both can take long. */
    private static final Duration OPENING = Duration.ofDays(1);
    private static final Duration ANSWER = Duration.ofSeconds(30);

    private final FrameClient<DlmRequest, DlmReply, DlmEvent> dlm;
    private final Consumer<ServicesEvent> eventQueue;
    private final AtomicBoolean closing;
    private final Map<ServiceName, Integer> locks = new TreeMap<>();
    private final Map<ServiceName, Integer> arrivals = new TreeMap<>();
    private final Map<Part, Integer> parts = new TreeMap<>();
    /** The unlocks that dlmd has not answered yet. */
    private final Set<CompletableFuture<Void>> unlocking = ConcurrentHashMap.newKeySet();
    private int lastLock;

    /** What this node still holds: locks of services, second locks of VMs, and parts, shared or not. */
    record Held(List<ServiceName> services, List<ServiceName> arrivals, Map<Part, Boolean> parts) {}

    private DlmLocks(FrameClient<DlmRequest, DlmReply, DlmEvent> dlm, Consumer<ServicesEvent> eventQueue,
            AtomicBoolean closing) {
        this.dlm = dlm;
        this.eventQueue = eventQueue;
        this.closing = closing;
    }

    /**
     * Connects.
     *
     * @throws IOException when no dlmd answers
     */
    static DlmLocks open(Paths paths, Consumer<ServicesEvent> eventQueue) throws IOException {
        var closing = new AtomicBoolean();
        var listener = new FrameClient.Listener<DlmEvent>() {
            @Override
            public void told(DlmEvent event) {
                // Who runs a service goes on running it, whoever waits.
                LOG.trace("another request waits for a lock: {}", event);
            }

            @Override
            public void ended(String why) {
                if (!closing.get()) {
                    eventQueue.accept(new ServicesEvent.ClusterLost("lost the connection to dlmd (" + why + ")"));
                }
            }
        };
        return new DlmLocks(FrameClient.local(paths.socket("dlmd"), DlmProtocol.LOCAL, Hello.of("rgmanager"),
                listener, OPENING), eventQueue, closing);
    }

    /**
     * Opens the lockspace and takes over what a manager before this one held here. Waits for the cluster.
     *
     * @throws IOException when dlmd is gone or refuses
     */
    Held adopt() throws IOException {
        try {
            dlm.call(new DlmRequest.OpenLockspace(LOCKSPACE, false), OPENING);
            var orphans = (DlmReply.Orphans) dlm.call(new DlmRequest.OrphansQuery(LOCKSPACE), OPENING);
            var held = new Held(new ArrayList<>(), new ArrayList<>(), new TreeMap<>());
            for (var orphan : orphans.orphans()) {
                if (orphan.resource().text().startsWith(PART)) {
                    adoptPart(orphan.resource(), orphan.mode(), held.parts());
                    continue;
                }
                var service = nameIn(orphan.resource(), PREFIX);
                if (service.isPresent() && orphan.mode() == LockMode.EX && adopt(PREFIX, service.get(), LockMode.EX)) {
                    held.services().add(service.get());
                }
                var vm = nameIn(orphan.resource(), ARRIVAL);
                if (vm.isPresent() && orphan.mode() == LockMode.PR && adopt(ARRIVAL, vm.get(), LockMode.PR)) {
                    held.arrivals().add(vm.get());
                }
            }
            return held;
        } catch (RefusedException refused) {
            throw new IOException("dlmd refuses lockspace " + LOCKSPACE + ": " + refused.getMessage(), refused);
        }
    }

    private boolean adopt(String prefix, ServiceName service, LockMode mode) throws IOException, RefusedException {
        int lock = ++lastLock;
        boolean granted = adopt(lock, resource(prefix, service), mode);
        if (granted) {
            (mode == LockMode.EX ? locks : arrivals).put(service, lock);
        }
        return granted;
    }

    private boolean adopt(int lock, LockResource resource, LockMode mode) throws IOException, RefusedException {
        var answer = dlm.call(new DlmRequest.Lock(lock, resource, mode,
                LockFlags.of(LockFlag.PERSISTENT, LockFlag.ORPHAN), 0, ValueBlock.ZERO), OPENING);
        if (!isGranted(answer)) {
            LOG.warn("cannot adopt the lock {}: {}", resource.text(), answer);
        }
        return isGranted(answer);
    }

    private void adoptPart(LockResource resource, LockMode mode, Map<Part, Boolean> held)
            throws IOException, RefusedException {
        int lock = ++lastLock;
        if (adopt(lock, resource, mode)) {
            var part = Part.named(resource.text().substring(PART.length(), resource.text().length() - 1));
            parts.put(part, lock);
            held.put(part, mode != LockMode.EX);
        }
    }

    private static DlmRequest.Lock request(int lock, String prefix, ServiceName service, LockMode mode,
            LockFlags flags) {
        return new DlmRequest.Lock(lock, resource(prefix, service), mode, flags, 0, ValueBlock.ZERO);
    }

    /** What the lock is on. Of the longest names, which have no room for it, only the first letter is added. */
    private static LockResource resource(String prefix, ServiceName service) {
        var usual = LockResource.of(LOCKSPACE, prefix + service + "\"");
        return usual.isValid() ? usual : LockResource.of(LOCKSPACE, prefix.charAt(0) + service.text());
    }

    private static boolean isGranted(DlmReply answer) {
        return answer instanceof DlmReply.Completed done && done.status() == LockStatus.GRANTED;
    }

    private static Optional<ServiceName> nameIn(LockResource resource, String prefix) {
        String name = resource.text();
        boolean usual = name.startsWith(prefix) && name.endsWith("\"");
        String service = usual ? name.substring(prefix.length(), name.length() - 1) : name.substring(1);
        return Optional.of(service).filter(text -> text.indexOf(':') > 0).map(ServiceName::new)
                .filter(named -> resource(prefix, named).equals(resource));
    }

    @Override
    public void take(ServiceName service, long number) {
        int lock = ++lastLock;
        locks.put(service, lock);
        dlm.call(request(lock, PREFIX, service, LockMode.EX, LockFlags.of(LockFlag.PERSISTENT)), answer -> {
            if (isGranted(answer)) {
                eventQueue.accept(new ServicesEvent.LockGranted(service, number));
            } else {
                eventQueue.accept(new ServicesEvent.LockRefused(service, number, answer.toString()));
            }
        }, refused -> eventQueue.accept(new ServicesEvent.LockRefused(service, number, refused.getMessage())));
    }

    @Override
    public void drop(ServiceName service) {
        var lock = locks.remove(service);
        if (lock != null) {
            unlock(lock, PREFIX + service);
        }
    }

    private void unlock(int lock, String name) {
        var answered = new CompletableFuture<Void>();
        unlocking.add(answered);
        Consumer<Object> ended = outcome -> {
            LOG.debug("lock {}\": {}", name, outcome);
            unlocking.remove(answered);
            answered.complete(null);
        };
        dlm.call(new DlmRequest.Unlock(lock, LockFlags.of(LockFlag.FORCEUNLOCK), ValueBlock.ZERO), ended::accept,
                refused -> ended.accept(refused.getMessage()));
    }

    @Override
    public void takePart(Part part, boolean shared, long number) {
        int lock = ++lastLock;
        parts.put(part, lock);
        var resource = LockResource.of(LOCKSPACE, PART + part.name() + "\"");
        dlm.call(new DlmRequest.Lock(lock, resource, shared ? LockMode.PR : LockMode.EX,
                LockFlags.of(LockFlag.PERSISTENT), 0, ValueBlock.ZERO), answer -> eventQueue.accept(isGranted(answer)
                        ? new ServicesEvent.PartGranted(part, number)
                        : new ServicesEvent.PartRefused(part, number, answer.toString())),
                refused -> eventQueue.accept(new ServicesEvent.PartRefused(part, number, refused.getMessage())));
    }

    @Override
    public void sharePart(Part part) {
        dlm.call(new DlmRequest.Convert(parts.get(part), LockMode.PR, LockFlags.NONE, 0, ValueBlock.ZERO),
                done -> LOG.debug("lock of {} is shared: {}", part, done),
                refused -> LOG.warn("lock of {} cannot be shared: {}", part, refused.getMessage()));
    }

    @Override
    public void dropPart(Part part) {
        var lock = parts.remove(part);
        if (lock != null) {
            unlock(lock, PART + part.name());
        }
    }

    @Override
    public void takeArrival(ServiceName vm, long number) {
        int lock = ++lastLock;
        arrivals.put(vm, lock);
        var flags = LockFlags.of(LockFlag.PERSISTENT, LockFlag.NOQUEUE);
        dlm.call(request(lock, ARRIVAL, vm, LockMode.PR, flags), answer -> arrivalAnswered(vm, number, answer),
                refused -> arrivalRefused(vm, number, refused.getMessage()));
    }

    @Override
    public void dropArrival(ServiceName vm) {
        var lock = arrivals.remove(vm);
        if (lock != null) {
            unlock(lock, ARRIVAL + vm);
        }
    }

    /** Not persistent: nothing is left of it, whatever becomes of this process. */
    @Override
    public void tryArrival(ServiceName vm, long number) {
        int lock = ++lastLock;
        dlm.call(request(lock, ARRIVAL, vm, LockMode.EX, LockFlags.of(LockFlag.NOQUEUE)), answer -> {
            if (isGranted(answer)) {
                unlock(lock, ARRIVAL + vm);
            }
            arrivalAnswered(vm, number, answer);
        }, refused -> arrivalRefused(vm, number, refused.getMessage()));
    }

    private void arrivalAnswered(ServiceName vm, long number, DlmReply answer) {
        eventQueue.accept(new ServicesEvent.ArrivalAnswered(vm, number, isGranted(answer), answer.toString()));
    }

    private void arrivalRefused(ServiceName vm, long number, String why) {
        eventQueue.accept(new ServicesEvent.ArrivalAnswered(vm, number, false, why));
    }

    /** A recovery holds unlocks up. If dlmd were stopped meanwhile, this node would count as failed and be fenced. */
    private void awaitUnlocks() {
        CompletableFuture.allOf(unlocking.toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, ServicesEffect.End.LONGEST_UNLOCK.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    /** Nothing of it is used here any more: this node may leave the cluster. */
    private void closeLockspace() {
        try {
            dlm.call(new DlmRequest.CloseLockspace(LOCKSPACE, false), ANSWER);
        } catch (RefusedException inUse) {
            LOG.info("lockspace {} stays open: {}", LOCKSPACE, inUse.getMessage());
        } catch (IOException gone) {
            // It went while we end, as it does when cmand is lost: there is no lockspace left to close.
            LOG.info("lockspace {} is not closed: {}", LOCKSPACE, gone.getMessage());
        }
    }

    @Override
    public void close() throws IOException {
        closing.set(true);
        if (locks.isEmpty() && arrivals.isEmpty() && parts.isEmpty() && dlm.isOpen()) {
            awaitUnlocks();
            closeLockspace();
        }
        dlm.close();
    }
}

package org.quorate.cman.watchdog;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.cman.core.state.MembershipEffect;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.config.WatchdogConfig;
import org.quorate.system.Paths;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watchdog of this node. It is fed on the core's thread: feeds that waited in a queue could keep the node alive
 * long after its lease, and a driver that hangs resets the node anyway. A {@link ResetTimer} runs beside the armed
 * device, which may accept every call and still never fire.
 */
public final class WatchdogDevice implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogDevice.class);

    private final Paths paths;
    private final Consumer<MembershipEvent> eventQueue;
    /** The device while it is armed. Only the core's thread uses it. */
    private Optional<ArmedDevice> armed = Optional.empty();
    /** The timer of the latest arming; cancelled unless the device is armed. */
    private volatile Optional<ResetTimer> timer = Optional.empty();
    /** Whether cmand is ending, so that a test could leave the device armed. */
    private boolean closed;

    public WatchdogDevice(Paths paths, Consumer<MembershipEvent> eventQueue) {
        this.paths = paths;
        this.eventQueue = eventQueue;
    }

    /** Cancels the reset that an earlier cmand has left pending. Call it only if nothing relies on its locks. */
    public static void cancelPendingReset(Paths paths) throws IOException {
        ResetTimer.cancelLeftover(paths);
    }

    public void carryOut(MembershipEffect.OfWatchdog effect) {
        if (!effect.line().isEmpty()) {
            LOG.info("{}", effect.line());
        }
        try {
            switch (effect) {
                case MembershipEffect.TestWatchdog(var config) ->
                    Thread.ofPlatform().daemon().name("watchdog-test").start(() -> eventQueue.accept(test(config)));
                case MembershipEffect.ArmWatchdog(var config) -> report(arm(config));
                case MembershipEffect.FeedWatchdog() -> feed(armed.orElseThrow());
                case MembershipEffect.DisarmWatchdog _ -> disarm(armed.orElseThrow());
            }
        } catch (IOException failed) {
            LOG.error("cannot write to the watchdog, so it may reset this node: {}", failed.getMessage());
        }
    }

    /** Not on the core's thread, which would wait for itself if the queue were full. */
    private void report(MembershipEvent event) {
        Thread.startVirtualThread(() -> eventQueue.accept(event));
    }

    private MembershipEvent arm(WatchdogConfig config) {
        try {
            var device = ArmedDevice.open(paths, config);
            try {
                timer = Optional.of(ResetTimer.start(paths, device.timeout()));
            } catch (IOException failed) {
                device.disarm();
                throw failed;
            }
            armed = Optional.of(device);
            return new MembershipEvent.WatchdogOpened(device.timeout());
        } catch (IOException unfit) {
            return new MembershipEvent.WatchdogFailed(unfit.getMessage());
        }
    }

    private void feed(ArmedDevice device) throws IOException {
        timer.orElseThrow().renew(device.timeout());
        device.feed();
    }

    private void disarm(ArmedDevice device) throws IOException {
        armed = Optional.empty();
        try {
            device.disarm();
        } finally {
            timer.orElseThrow().cancel();
        }
    }

    private MembershipEvent test(WatchdogConfig config) {
        var path = paths.at(config.device());
        try {
            Drivers.provide(path);
            Drivers.requireStoppable(paths, path);
            var device = armAndDisarm(config);
            if (device.identity().equals(Drivers.SOFTDOG)) {
                Drivers.requireRebootingSoftdog();
                LOG.warn("{} is softdog, which cannot reset a kernel whose processors are all stuck", path);
            } else if (Drivers.cutsCrashDumpShort(paths, device.timeout())) {
                LOG.warn("after a kernel panic, {} resets this node within {} s, probably before kdump has written its"
                        + " dump; to get dumps, see watchdog.md", path, device.timeout().toSeconds());
            }
            LOG.info("the watchdog {} ({}) works, with a timeout of {} s", path, device.identity(),
                    device.timeout().toSeconds());
            return new MembershipEvent.WatchdogOpened(device.timeout());
        } catch (IOException unfit) {
            return new MembershipEvent.WatchdogFailed(unfit.getMessage());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new MembershipEvent.WatchdogFailed("its test was interrupted");
        }
    }

    private synchronized ArmedDevice armAndDisarm(WatchdogConfig config) throws IOException {
        if (closed) {
            throw new IOException("cmand is ending");
        }
        var device = ArmedDevice.open(paths, config);
        device.disarm();
        return device;
    }

    /** Waits for a test that is under way. An armed device and its timer run on, as this node may hold locks. */
    @Override
    public synchronized void close() {
        closed = true;
        try {
            if (timer.isPresent()) {
                timer.get().awaitEnd();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}

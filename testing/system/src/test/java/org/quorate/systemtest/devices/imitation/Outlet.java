package org.quorate.systemtest.devices.imitation;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.quorate.demo.site.Chassis;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;

/** The power of one blade. Orders are accepted at once, and carried out in turn, whatever becomes of their sender. */
final class Outlet {
    private final Chassis chassis;
    private final int bay;
    private final Consumer<PowerEvent> log;
    private final Executor orders = Executors.newSingleThreadExecutor();
    /** Until this moment of {@link System#nanoTime}, the outlet says "on" although the power may be gone. */
    private volatile long staleUntil = Long.MIN_VALUE;

    Outlet(Chassis chassis, int bay, Consumer<PowerEvent> log) {
        this.chassis = chassis;
        this.bay = bay;
        this.log = log;
    }

    boolean reportsOn() {
        return chassis.isOn(bay) || System.nanoTime() < staleUntil;
    }

    void orderOff(Behaviour behaviour) {
        long due = record(Step.ORDERED_OFF) + behaviour.switching().toNanos();
        orders.execute(() -> {
            Device.pause(Duration.ofNanos(due - System.nanoTime()));
            if (chassis.isOn(bay)) {
                staleUntil = Long.MAX_VALUE;
                chassis.power(bay, false);
                staleUntil = record(Step.OFF) + behaviour.report().toNanos();
            }
        });
    }

    void orderOn() {
        record(Step.ORDERED_ON);
        orders.execute(() -> {
            if (!chassis.isOn(bay)) {
                chassis.power(bay, true);
                record(Step.ON);
            }
        });
    }

    private long record(Step step) {
        var event = new PowerEvent(System.nanoTime(), step, bay);
        log.accept(event);
        return event.nanos();
    }
}

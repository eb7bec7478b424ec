package org.quorate.simulation.daemon;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.cman.core.state.MembershipEvent;
import org.quorate.simulation.world.WorldEvent;
import org.quorate.time.Moment;

/**
 * A hardware watchdog: it runs on while its machine stands still, and closing it armed feeds it once more. If it is
 * broken, the script {@code reset-timer} resets the machine, a second after the timeout from cmand's last feed.
 */
public final class Watchdog {
    private static final Duration SCRIPT_DELAY = Duration.ofSeconds(1);

    private final SimulatedNode node;
    /** The real length of its timeout; empty while it is disarmed. */
    private Optional<Duration> timeout = Optional.empty();
    /** Counts the feeds, so that only the timer of the last one fires. */
    private long feeds;
    private double rate = 1;
    private boolean busy;
    private boolean broken;
    private Optional<Stall> stall = Optional.empty();
    private int resets;

    /** cmand stands still before the first feed after that moment, then stands still again and is killed. */
    private record Stall(Moment from, Duration each) {}

    Watchdog(SimulatedNode node) {
        this.node = node;
    }

    /** From its next opening on, its timer runs at this rate. */
    public void runsAt(double newRate) {
        rate = newRate;
    }

    /** Sets whether another program has it open. */
    public void isBusy(boolean now) {
        busy = now;
    }

    /** From its next feed on, the device accepts every call and never fires. The script needs a running machine. */
    public void neverFires() {
        broken = true;
    }

    /** Gives the next feed from that moment on the worst course: late, and followed by cmand's late death. */
    public void stallsFrom(Moment from, Duration each) {
        stall = Optional.of(new Stall(from, each));
    }

    public boolean isArmed() {
        return timeout.isPresent();
    }

    /** How often it has reset its machine. */
    public int resets() {
        return resets;
    }

    /** Opens the device, and closes it again unless it is to stay armed. */
    MembershipEvent open(Duration wanted, boolean stays) {
        if (busy) {
            return new MembershipEvent.WatchdogFailed("it is in use");
        }
        timeout = Optional.of(Duration.ofNanos((long) (wanted.toNanos() / rate))).filter(_ -> stays);
        restart();
        return new MembershipEvent.WatchdogOpened(wanted);
    }

    void feed(Cmand cmand) {
        var worst = stall.filter(one -> !node.now().isBefore(one.from()));
        if (worst.isEmpty()) {
            restart();
            return;
        }
        stall = Optional.empty();
        node.say("watchdog", "cmand stands still before a feed");
        node.site().world().happened(new WorldEvent.Disturbed(List.of(node.machine().id()),
                node.now().plus(worst.get().each().multipliedBy(2))));
        cmand.process().pause();
        var time = node.site().world().time();
        time.after(worst.get().each(), () -> {
            if (cmand.process().isAlive()) {
                restart();
                time.after(worst.get().each(), cmand.process()::end);
            }
        });
    }

    void disarm() {
        timeout = Optional.empty();
        feeds++;
    }

    /** cmand has ended, or its machine is off. */
    void closed() {
        if (!node.machine().isOn()) {
            disarm();
        } else if (!broken) {
            restart();
        }
    }

    private void restart() {
        long feed = ++feeds;
        int boot = node.machine().boots();
        var delay = broken ? SCRIPT_DELAY : Duration.ZERO;
        timeout.ifPresent(length -> node.site().world().time().after(length.plus(delay), () -> {
            if (feed == feeds && node.machine().isOn() && node.machine().boots() == boot) {
                node.say("watchdog", "resets the machine");
                resets++;
                disarm();
                node.reboot();
            }
        }));
    }
}

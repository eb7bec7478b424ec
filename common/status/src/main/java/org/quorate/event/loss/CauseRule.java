package org.quorate.event.loss;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.event.ClusterEvent.FenceTried;
import org.quorate.event.ClusterEvent.GaveUp;
import org.quorate.event.ClusterEvent.GaveUp.Ground;
import org.quorate.event.ClusterEvent.HostProbed.Answer;
import org.quorate.event.ClusterEvent.NodeLost;
import org.quorate.event.ClusterEvent.NodeSuspected;
import org.quorate.event.ClusterEvent.NodeSuspected.Sign;
import org.quorate.event.ClusterEvent.Noticed;
import org.quorate.event.ClusterEvent.Ordered;
import org.quorate.event.ClusterEvent.Power;
import org.quorate.event.ClusterEvent.PowerAsked;
import org.quorate.event.DeviceKind;
import org.quorate.event.Trace;
import org.quorate.event.loss.Facts.At;

/**
 * The rule for the cause of a loss. The cause is what came first: a node that is cut off may go on to fail a stop,
 * reset itself and be found off. So whatever began after the node was last heard is a consequence. A wrong cause is
 * worse than none, so each cause needs evidence for it, and not only the lack of evidence for another.
 */
final class CauseRule {
    /** A slow fence device may act so long after its order. */
    private static final long ORDER_LEAD = 60_000;

    private final Facts facts;

    /** What a fence device has said about the node's power. */
    private record Reading(long millis, Power power, DeviceKind kind) {}

    CauseRule(Facts facts) {
        this.facts = facts;
    }

    Basis basis() {
        if (wasOrdered()) {
            return Basis.ORDER;
        }
        if (facts.has(Sign.STOP_FAILED) && !facts.fellSilent()) {
            return Basis.FENCED_FOR_STOP;
        }
        if (covers(Trace.PAUSED)) {
            return Basis.OWN_PAUSE;
        }
        return facts.fellSilent() || facts.firstSign().isEmpty() || wentSilentAfterSign() ? afterSilence()
                : whileRunning();
    }

    /** A node that does not react to its removal may have been dead already: the quorum disk notices that sooner. */
    private boolean wentSilentAfterSign() {
        return facts.has(Sign.EVICTED) && !facts.has(Sign.PROCESS_GONE) && facts.own(GaveUp.class).findAny().isEmpty()
                && !lastsAtSuspicion(Trace.QUORUM_DISK_FAILED);
    }

    /** The machine was alive when it was removed, or when its cmand ended. */
    private Basis whileRunning() {
        if (facts.has(Sign.EVICTED) && lastsAtSuspicion(Trace.QUORUM_DISK_FAILED) || wentBy(Trace.RESET_FOR_DISK)) {
            return Basis.QUORUM_DISK;
        }
        if (gaveUp(Ground.DAEMON_DIED)) {
            return Basis.DAEMON_ENDED;
        }
        if (gaveUp(Ground.DISK_FAILED)) {
            return Basis.SYSTEM_DISK;
        }
        if (gaveUp(Ground.DAEMON_SILENT) || lastsAtSuspicion(Trace.DAEMON_SILENT)) {
            return unlessDiskFailed(Basis.DAEMON_HUNG);
        }
        if (missedSurvivors()) {
            return Basis.HEARD_NOBODY;
        }
        if (facts.has(Sign.EVICTED)) {
            // Its last event has arrived, so the earlier one of a failed disk would have too.
            return facts.own(GaveUp.class).findAny().isPresent() ? Basis.QDISKD_STOPPED : Basis.EVICTED;
        }
        if (facts.firstSign().orElseThrow() != Sign.PROCESS_GONE || gaveUp(Ground.REMOVED) || gaveUp(Ground.KILLED)
                || gaveUp(Ground.REFUSED) || gaveUp(Ground.WATCHDOG)) {
            return unlessDiskFailed(Basis.REMOVED);
        }
        // The kernel of a new boot knows no cmand either.
        if (bootedBefore(facts.suspectedAt())) {
            return afterSilence();
        }
        return wasFoundOff() ? Basis.ENDED_THEN_OFF : unlessDiskFailed(Basis.DAEMON_ENDED);
    }

    /** A failing system disk can stop any program, but a node may also live with one for long. */
    private Basis unlessDiskFailed(Basis otherwise) {
        return lastsAtSuspicion(Trace.SYSTEM_DISK_FAILED) ? Basis.DISK_OR_DAEMON : otherwise;
    }

    /** The heartbeats stopped without a warning. The node's own account comes before what others could see. */
    private Basis afterSilence() {
        return ownReset().or(this::ranOn).or(this::crashed)
                .or(() -> Optional.of(Basis.ENDED_TOGETHER).filter(_ -> facts.hasEndedWithAll()))
                .or(this::seenFromOutside).orElseGet(this::unproven);
    }

    private Optional<Basis> ownReset() {
        if (missedSurvivorsBefore(facts.heardAt() + facts.slack())) {
            return Optional.of(Basis.HEARD_NOBODY);
        }
        if (wentBy(Trace.RESET_FOR_STOP) || facts.own(GaveUp.class)
                .anyMatch(one -> one.event().ground() == Ground.STOP_FAILED && isAtSilence(one.millis()))) {
            return Optional.of(Basis.RESET_FOR_STOP);
        }
        if (wentBy(Trace.RESET_FOR_DISK)) {
            return Optional.of(Basis.QUORUM_DISK);
        }
        if (gaveUp(Ground.DISK_FAILED)) {
            return Optional.of(Basis.SYSTEM_DISK);
        }
        if (gaveUp(Ground.DAEMON_DIED) || gaveUp(Ground.DAEMON_SILENT)) {
            return Optional.of(gaveUp(Ground.DAEMON_DIED) ? Basis.DAEMON_ENDED : Basis.DAEMON_HUNG);
        }
        return wentBy(Trace.RESET) ? Optional.of(Basis.RESET_ITSELF) : Optional.empty();
    }

    /** The machine ran during the silence. */
    private Optional<Basis> ranOn() {
        // A short such trace may also be the first moment of a freeze, unless ccsd has answered later.
        if (covers(Trace.NO_HEARTBEATS) || facts.has(Answer.CCSD) && lastsAtSuspicion(Trace.NO_HEARTBEATS)) {
            return Optional.of(unlessDiskFailed(Basis.DAEMON_HUNG));
        }
        boolean deaf = missedSurvivors();
        if (!deaf && !outlivedSilence()) {
            return Optional.empty();
        }
        if (facts.noticed(Trace.CLOCK_JUMPED).anyMatch(one -> one.event().amount() >= facts.silence() / 2)) {
            return Optional.of(Basis.CLOCK_JUMPED);
        }
        return Optional.of(deaf ? Basis.HEARD_NOBODY : Basis.RAN_UNHEARD);
    }

    private Optional<Basis> crashed() {
        if (facts.has(Answer.KERNEL_ONLY) || facts.has(Answer.CCSD)) {
            // The kernel has outlived the beginning of the silence; a watchdog may have made it panic later.
            return Optional.empty();
        }
        if (facts.has(Trace.PANIC) || facts.noticed(Trace.OOPS).anyMatch(one -> isAtSilence(one.millis()))) {
            return Optional.of(Basis.PANIC);
        }
        if (facts.all(FenceTried.class).map(At::event)
                .anyMatch(tried -> tried.success() && tried.kind() == DeviceKind.CRASH_DUMP)) {
            return Optional.of(Basis.CRASH_DUMP);
        }
        return facts.has(Trace.WATCHDOG_RESET) && brokeOff() ? Optional.of(Basis.WATCHDOG_FIRED) : Optional.empty();
    }

    private Optional<Basis> seenFromOutside() {
        if (facts.has(Answer.CCSD)) {
            return Optional.of(bootedBefore(facts.lostAt()) ? Basis.BOOTED_BY_ITSELF : Basis.ONLY_CMAND_SILENT);
        }
        if (facts.has(Answer.KERNEL_ONLY) && !bootedBefore(facts.lostAt())) {
            return Optional.of(unlessDiskFailed(Basis.ONLY_KERNEL_RAN));
        }
        if (wasFoundOff()) {
            // A suspended machine would have resumed, and not booted.
            boolean sure = facts.has(Trace.BOOTED) || readings().noneMatch(one -> one.kind() == DeviceKind.SUSPENDING);
            return Optional.of(sure ? Basis.FOUND_OFF : Basis.OFF_OR_SUSPENDED);
        }
        return Optional.empty();
    }

    private Basis unproven() {
        if (!brokeOff()) {
            return facts.firstSign().isEmpty() ? Basis.NO_SIGN : stayedOn() ? Basis.SILENT_WHILE_ON : Basis.SILENT;
        }
        if (bootedBefore(firstSwitching()) && firstSwitching() != Long.MAX_VALUE || facts.has(Answer.REFUSED)
                || bootedBefore(facts.lostAt())) {
            return Basis.BOOTED_BY_ITSELF;
        }
        // If nobody saw the silence, the device was asked much later, and the power may have returned by then.
        return stayedOn() && facts.firstSign().isPresent() && !lastsAtSuspicion(Trace.SYSTEM_DISK_FAILED)
                ? Basis.ENDED_WHILE_ON : Basis.ENDED;
    }

    /** An order for a node that had fallen silent already only deals with its loss. */
    private boolean wasOrdered() {
        var runs = facts.all(FenceTried.class).filter(one -> one.event().ordered()).toList();
        boolean ran = runs.stream().anyMatch(one -> one.event().success() && one.event().before() != Power.OFF
                && precedesSilence(one.millis() - one.event().tookMillis()));
        return ran || facts.all(Ordered.class).filter(one -> precedesSilence(one.millis())).anyMatch(order ->
                order.event().verb() == Ordered.Verb.KILL
                        || order.event().verb() == Ordered.Verb.FENCE && runs.isEmpty());
    }

    private boolean precedesSilence(long millis) {
        return millis >= facts.heardAt() - ORDER_LEAD && millis <= facts.lostAt()
                && millis <= facts.heardAt() + Math.max(1200, facts.silence() / 5);
    }

    /** Whether a time is that of the node's last heartbeat. */
    private boolean isAtSilence(long millis) {
        return Math.abs(millis - facts.heardAt()) <= facts.slack();
    }

    private boolean wentBy(Trace reset) {
        return facts.noticed(reset).anyMatch(one -> isAtSilence(one.millis()));
    }

    private boolean gaveUp(Ground ground) {
        return facts.own(GaveUp.class).anyMatch(one -> one.event().ground() == ground
                && one.millis() <= facts.heardAt() + facts.slack());
    }

    /** Whether a trouble with a length explains the silence: it began by then, and filled a good part of it. */
    private boolean covers(Trace trace) {
        long until = facts.fellSilent() ? facts.heardAt() + facts.silence() / 2 : facts.suspectedAt();
        return facts.noticed(trace).anyMatch(one -> began(one) <= facts.heardAt() + facts.slack()
                && one.millis() >= until);
    }

    /** Whether a trouble had been noticed, and was not over, when the node was first suspected. */
    private boolean lastsAtSuspicion(Trace trace) {
        return facts.noticed(trace).anyMatch(one -> one.millis() <= facts.suspectedAt() + facts.slack()
                && !hasPassed(one));
    }

    private boolean hasPassed(At<Noticed> trouble) {
        return facts.noticed(trouble.event().trace()).anyMatch(end -> !end.event().lasting()
                && end.millis() >= trouble.millis() && end.millis() < facts.suspectedAt());
    }

    private static long began(At<Noticed> trouble) {
        return trouble.millis() - trouble.event().amount();
    }

    /** Whether the node did not hear members that were alive. */
    private boolean missedSurvivors() {
        return missedSurvivorsBefore(Long.MAX_VALUE);
    }

    private boolean missedSurvivorsBefore(long millis) {
        var timedOut = facts.own(NodeSuspected.class).filter(one -> one.event().sign() == Sign.SILENT
                && facts.isSurvivor(one.event().node())).map(one -> new At<>(one.millis(), one.event().silentMillis()));
        var recalled = facts.noticed(Trace.NOT_HEARD).filter(one -> one.event().subjects().stream()
                        .anyMatch(facts::isSurvivor) && !hasPassed(one))
                .map(one -> new At<>(one.millis(), one.event().amount()));
        // A deafness that began only after the removal is its consequence.
        return Stream.concat(timedOut, recalled).anyMatch(one -> one.millis() <= millis
                && one.millis() - one.event() < facts.suspectedAt() - Math.min(facts.slack(), facts.silence() / 2));
    }

    /** Whether the node's record of that boot goes on well into the silence. */
    private boolean outlivedSilence() {
        if (!facts.fellSilent()) {
            return false;
        }
        // A fence device can end a silence so soon that its first half is still the wait for the next heartbeat.
        long well = facts.has(Sign.POWER_OFF) ? facts.suspectedAt() : facts.heardAt() + facts.silence() / 2;
        return endOfRecord().map(end -> end > well)
                // Without a boot, its ccsd would have noticed a pause or a hanging cmand.
                .orElseGet(() -> !facts.has(Trace.BOOTED) && facts.own(NodeLost.class).findAny().isPresent());
    }

    /** Whether the node's record of that boot ends with its last heartbeat. */
    private boolean brokeOff() {
        return endOfRecord().filter(this::isAtSilence).isPresent();
    }

    private Optional<Long> endOfRecord() {
        return facts.noticed(Trace.RECORD_ENDED).filter(one -> began(one) <= facts.heardAt()).map(At::millis)
                .reduce((_, later) -> later);
    }

    private boolean bootedBefore(long millis) {
        return facts.noticed(Trace.BOOTED).anyMatch(one -> one.millis() < millis);
    }

    /** When a fence method first began that can switch the node; the end of time if none has. */
    private long firstSwitching() {
        return facts.all(FenceTried.class).filter(one -> knowsPower(one.event().kind()))
                .filter(one -> one.millis() >= facts.heardAt())
                .mapToLong(one -> one.millis() - one.event().tookMillis()).min().orElse(Long.MAX_VALUE);
    }

    private static boolean knowsPower(DeviceKind kind) {
        return kind != DeviceKind.ACCESS && kind != DeviceKind.CRASH_DUMP;
    }

    /** The answers of fence devices from the silence up to the first switching, which any later "off" may be due to. */
    private Stream<Reading> readings() {
        var asked = facts.all(PowerAsked.class)
                .map(one -> new Reading(one.millis(), one.event().power(), one.event().kind()));
        var found = facts.all(FenceTried.class).map(one -> new Reading(one.millis() - one.event().tookMillis(),
                one.event().before(), one.event().kind()));
        long switched = firstSwitching();
        return Stream.concat(asked, found).filter(one -> knowsPower(one.kind()) && one.power() != Power.UNKNOWN
                && one.millis() >= facts.heardAt() && one.millis() <= switched);
    }

    /** A node that was still on earlier in its silence did not fall silent for lack of power. */
    private boolean wasFoundOff() {
        return readings().min(Comparator.comparingLong(Reading::millis)).filter(first -> first.power() == Power.OFF)
                .isPresent();
    }

    private boolean stayedOn() {
        return readings().anyMatch(one -> one.kind() != DeviceKind.OUTLET)
                && readings().allMatch(one -> one.power() == Power.ON);
    }
}

package org.quorate.event.loss;

import static org.quorate.event.loss.Cause.ALL_DOWN;
import static org.quorate.event.loss.Cause.CUT_OFF;
import static org.quorate.event.loss.Cause.DAEMON_FAILED;
import static org.quorate.event.loss.Cause.KERNEL_FAILED;
import static org.quorate.event.loss.Cause.ORDERED;
import static org.quorate.event.loss.Cause.PAUSED;
import static org.quorate.event.loss.Cause.POWER_LOST;
import static org.quorate.event.loss.Cause.STOP_FAILED;
import static org.quorate.event.loss.Cause.STORAGE_LOST;
import static org.quorate.event.loss.Cause.UNKNOWN;

import java.util.List;

/** What the evidence of a loss shows. Each constant has its cause, and the other causes that remain possible. */
public enum Basis {
    LEFT(ORDERED, "It left the cluster in order, so nothing has failed."),
    ORDER(ORDERED, "It was a healthy member until the order came."),
    FENCED_FOR_STOP(STOP_FAILED, "It asked to be fenced, so that the service could run elsewhere."),
    RESET_FOR_STOP(STOP_FAILED, "It reset itself, so that the service could run elsewhere."),
    OWN_PAUSE(PAUSED, "Its own record has a gap for the time in which it was silent."),
    ONLY_KERNEL_RAN(PAUSED, "Its kernel still accepted connections, but its programs did not run.", CUT_OFF),
    ENDED_WHILE_ON(PAUSED, "Its record breaks off when it fell silent, although it stayed on. A kernel that hangs or"
            + " panics without leaving a record looks the same, and so does a dip of the power.", KERNEL_FAILED,
            POWER_LOST),
    HEARD_NOBODY(CUT_OFF, "It ran on, and did not hear the others either."),
    RAN_UNHEARD(CUT_OFF, "It ran on and sent heartbeats, which did not arrive."),
    PANIC(KERNEL_FAILED, "Its kernel has left the record of a crash."),
    CRASH_DUMP(KERNEL_FAILED, "It reported that it was writing a crash dump."),
    WATCHDOG_FIRED(KERNEL_FAILED, "Its kernel and its programs stopped at once, and its watchdog then reset it. A"
            + " machine that is only frozen for so long looks the same.", PAUSED),
    DAEMON_ENDED(DAEMON_FAILED, "A daemon that the node cannot do without has ended, while the machine ran on."),
    DAEMON_HUNG(DAEMON_FAILED, "A daemon that the node cannot do without did no work, while the machine ran on."),
    QDISKD_STOPPED(DAEMON_FAILED, "Its qdiskd stopped writing, and had noticed no fault of the disk.", STORAGE_LOST),
    QUORUM_DISK(STORAGE_LOST, "It could no longer use the quorum disk."),
    SYSTEM_DISK(STORAGE_LOST, "It could no longer write to its own disk."),
    FOUND_OFF(POWER_LOST, "Its fence device found it off before anything had switched it."),
    ENDED_TOGETHER(ALL_DOWN, "Its record breaks off at the same moment as those of the others, and no node went on."),
    OFF_OR_SUSPENDED(UNKNOWN, "Its fence device found it off, but says that of a suspended machine too.", POWER_LOST,
            PAUSED),
    BOOTED_BY_ITSELF(UNKNOWN, "It booted again before anything had fenced it, and has no record of a reason.",
            POWER_LOST, KERNEL_FAILED),
    ENDED_THEN_OFF(UNKNOWN, "Its cmand ended while its kernel still ran, and then it was found off, as after a forced"
            + " shutdown.", ORDERED, DAEMON_FAILED, POWER_LOST),
    DISK_OR_DAEMON(UNKNOWN, "Its daemons stopped working while its own disk took no writes. That may be unrelated.",
            STORAGE_LOST, DAEMON_FAILED, PAUSED),
    RESET_ITSELF(UNKNOWN, "It reset itself, for a reason that does not show what had failed."),
    ENDED(UNKNOWN, "Its record breaks off when it fell silent, and no device can say whether it stayed on.",
            POWER_LOST, PAUSED, KERNEL_FAILED),
    CLOCK_JUMPED(UNKNOWN, "It seems to have run on, but its clock was late afterwards, as after a pause.", CUT_OFF,
            PAUSED),
    EVICTED(UNKNOWN, "It still ran, but had stopped writing to the quorum disk.", STORAGE_LOST, DAEMON_FAILED),
    REMOVED(UNKNOWN, "The other members could no longer work with it.", CUT_OFF, DAEMON_FAILED, STORAGE_LOST),
    ONLY_CMAND_SILENT(UNKNOWN, "Its heartbeats stopped arriving, but its ccsd still answered.", CUT_OFF, DAEMON_FAILED),
    SILENT_WHILE_ON(UNKNOWN, "It fell silent, and stayed on.", CUT_OFF, PAUSED, KERNEL_FAILED),
    SILENT(UNKNOWN, "It fell silent, and nothing shows why.", POWER_LOST, CUT_OFF, PAUSED, KERNEL_FAILED),
    NO_SIGN(UNKNOWN, "No record shows how it went.");

    private final Cause cause;
    private final String text;
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Cause> possible;

    Basis(Cause cause, String text, Cause... possible) {
        this.cause = cause;
        this.text = text;
        this.possible = List.of(possible);
    }

    /** The cause that this evidence proves, or {@link Cause#UNKNOWN}. */
    public Cause cause() {
        return cause;
    }

    /** The reasoning in whole sentences, in which "it" is the node. */
    public String text() {
        return text;
    }

    /** The other causes that this evidence does not rule out. */
    public List<Cause> possible() {
        return possible;
    }
}

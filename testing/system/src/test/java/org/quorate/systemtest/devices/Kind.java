package org.quorate.systemtest.devices;

import static org.quorate.systemtest.devices.imitation.Behaviour.PROMPT;

import java.time.Duration;
import org.quorate.systemtest.devices.imitation.Behaviour;
import org.quorate.systemtest.devices.imitation.DeviceType;

/** The columns of the table: kinds of device that sites have, and the sources of their times. */
enum Kind {
    NORMAL,
    /**
     * A login takes 7 s. That is beyond the 5 s that fence-agents allow by default, and within the 10 s to which
     * fence_rsa and fence_wti have raised that for slow firmware (commits 1c1883f8 and 55e2a56b). A power strip takes
     * 4 s, since net-snmp's commands give up after six tries of a second (snmpcmd(1)), whatever the agent allows.
     */
    SLOW_LOGIN,
    /**
     * The power goes 15 s after the order, which is the longest time that a pair must cope with by default. It is what
     * fence_ibm_powervs waits after an order; fence_bladecenter waits 10 s (commit 2e1aedd1).
     */
    SLOW_SWITCH,
    /**
     * The device says "on" for 25 s after the power has gone. fence-agents give up after 20 polls by default, and
     * fence_ibm_vpc and fence_kubevirt have raised that to 30 and 40.
     */
    SLOW_REPORT,
    /** A second caller is turned away. The list linux-cluster advised such devices for pairs (18 March 2011). */
    ONE_LOGIN,
    /** The password is not the one that the nodes know. */
    REFUSING;

    Behaviour behaviourOf(DeviceType type) {
        return switch (this) {
            case NORMAL -> PROMPT;
            case SLOW_LOGIN -> PROMPT.withLogin(Duration.ofSeconds(type == DeviceType.POWER_STRIP ? 4 : 7));
            case SLOW_SWITCH -> PROMPT.withSwitching(Duration.ofSeconds(15));
            case SLOW_REPORT -> PROMPT.withReport(Duration.ofSeconds(25));
            case ONE_LOGIN -> PROMPT.withLogins(1);
            case REFUSING -> PROMPT.withOtherPassword();
        };
    }
}

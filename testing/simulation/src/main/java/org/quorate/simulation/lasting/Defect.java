package org.quorate.simulation.lasting;

import java.time.Duration;
import java.util.List;
import org.quorate.simulation.daemon.SimulatedNode;
import org.quorate.simulation.daemon.Site;
import org.quorate.time.Chance;

/** A way in which a node can be broken for good: a reboot does not cure it. */
public enum Defect {
    DEAD("has no power any more", false),
    FROZEN("stands still, after each start again", false),
    CUT_OFF("and the others do not hear each other", false),
    MUTE("is not heard any more", false),
    DEAF("hears nobody any more", false),
    CMAND_HANGS("has a cmand that hangs after each start", true),
    CMAND_CORE_HANGS("has a disk on which cmand's core hangs after each start, while its heartbeats go on", true),
    FENCED_HANGS("has a fenced that hangs after each start", true),
    DLMD_HANGS("has a dlmd that hangs after each start", true),
    RGMANAGER_HANGS("has an rgmanager that hangs after each start", true),
    NO_LOCK_TRAFFIC("has a firewall that holds dlmd back", true),
    SLOW("has a tenth of its speed", true);

    private static final Duration SOONEST = Duration.ofSeconds(1);
    private static final Duration LATEST = Duration.ofSeconds(25);
    private static final Duration SLOW_STEP = Duration.ofMillis(4);
    /** The position of the quorum disk's heuristic that pings the router. */
    private static final int PING = 0;
    private static final List<String> DAEMONS = List.of("cmand", "fenced", "dlmd", "rgmanager");

    private final String what;
    private final boolean serves;

    Defect(String what, boolean serves) {
        this.what = what;
        this.serves = serves;
    }

    /** Whether people can use the services that run on such a node. */
    boolean serves() {
        return serves;
    }

    void begin(Site site, SimulatedNode node, Chance chance) {
        var machine = node.machine();
        site.world().trace().say("defect", machine + " " + what);
        var after = chance.between(SOONEST, LATEST);
        switch (this) {
            case DEAD -> machine.dismantle();
            case FROZEN -> DAEMONS.forEach(daemon -> machine.hangs(daemon, after));
            case CUT_OFF -> cut(site, node, true, true);
            case MUTE -> cut(site, node, true, false);
            case DEAF -> cut(site, node, false, true);
            case CMAND_HANGS -> machine.hangs("cmand", after);
            case CMAND_CORE_HANGS -> machine.coreHangs("cmand", after);
            case FENCED_HANGS -> machine.hangs("fenced", after);
            case DLMD_HANGS -> machine.hangs("dlmd", after);
            case RGMANAGER_HANGS -> machine.hangs("rgmanager", after);
            case NO_LOCK_TRAFFIC -> site.nodes().stream().filter(other -> other != node).forEach(other -> {
                site.world().firewall().close("dlmd", machine.id(), other.machine().id());
                site.world().firewall().close("dlmd", other.machine().id(), machine.id());
            });
            case SLOW -> machine.slowDown(SLOW_STEP);
        }
    }

    private static void cut(Site site, SimulatedNode node, boolean mute, boolean deaf) {
        var self = node.machine().id();
        // A ping needs both directions.
        node.failingHeuristics().add(PING);
        site.nodes().stream().filter(other -> other != node).map(other -> other.machine().id()).forEach(other -> {
            // Who has no cable does not reach fence devices either.
            site.fences().unreachable(self, other);
            if (mute) {
                site.links().cut(self, other);
            }
            if (deaf) {
                site.links().cut(other, self);
            }
        });
    }
}

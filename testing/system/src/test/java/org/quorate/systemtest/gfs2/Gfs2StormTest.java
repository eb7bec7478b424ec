package org.quorate.systemtest.gfs2;

import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.systemtest.kit.Together;
import org.quorate.systemtest.kit.Violations;

/** Random faults under three writers, for {@code quorate.minutes}. {@code quorate.first} is the seed. */
@Tag("alone")
@Tag("installed")
@Tag("nightly")
@Tag("part-gfs2-storm")
class Gfs2StormTest extends Gfs2Fixture {
    private enum Fault { POWER_CUT, DEAD_DLMD, PANIC, HANGING_DISK, PASSING_HANG, CUT_OFF, OUTAGE, RESTART }

    @Override
    Kernel kernel() {
        return Kernel.OLDEST;
    }

    @Test
    void noRecordIsLostAndAllComeBack() throws Exception {
        long seed = Long.getLong("quorate.first", 1);
        var random = new Random(seed);
        Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("quorate.minutes", 60)));
        boot();

        while (Instant.now().isBefore(end)) {
            Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            Blade node = cluster.node(1 + random.nextInt(3));
            System.out.printf("%tT -Dquorate.first=%d: %s of %s%n", System.currentTimeMillis(), seed, fault, node);
            cause(fault, node);
            cluster.awaitWriting(cluster.nodes());
            Violations.assertNone(cluster.violations(node));
        }

        cluster.judge();
    }

    private void cause(Fault fault, Blade node) {
        long boots = cluster.boots(node);
        switch (fault) {
            case POWER_CUT -> {
                node.powerOff();
                cluster.awaitWriting(cluster.nodes().stream().filter(other -> other != node).toList());
                node.powerOn();
            }
            case DEAD_DLMD -> node.signal("dlmd", "KILL");
            case PANIC -> node.run("sh", "-c", WITHDRAW);
            case HANGING_DISK -> hangDisk(node);
            case CUT_OFF -> node.links(Links.UNPLUGGED);
            case PASSING_HANG -> {
                hangDisk(node);
                cluster.await("the hang", () -> cluster.text(node, "run/cluster/dlmd.kernel").contains(" DISK "));
                mendDisk(node);
                return;
            }
            case OUTAGE -> {
                cutAllLinks();
                Together.forEach(cluster.nodes(), each -> each.links(Links.BOTH));
                return;
            }
            case RESTART -> {
                cluster.sh(node, "quorate stop --force && quorate start");
                return;
            }
        }
        cluster.await("the reboot of " + node, () -> cluster.boots(node) > boots);
        node.links(Links.BOTH);
    }
}

package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.devices.imitation.Behaviour;
import org.quorate.systemtest.devices.imitation.DeviceType;
import org.quorate.systemtest.devices.imitation.PowerEvent;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;
import org.quorate.systemtest.kit.Machines;

/**
 * A row of the table: one agent against kinds of device, from {@code quorate setup} to a failover. The kinds share one
 * site. Setup asks the devices only while there is no cluster, so all kinds meet it before the first failover.
 */
final class Row {
    private final Bench bench;
    private final Machines machines;

    private Row(Bench bench) {
        this.bench = bench;
        machines = bench.machines();
    }

    /** Runs all kinds. */
    static void run(Path folder, DeviceType type) throws Exception {
        run(folder, type, List.of(Kind.values()));
    }

    static void run(Path folder, DeviceType type, List<Kind> kinds) throws Exception {
        try (var bench = Bench.boot(folder, type, type.agent())) {
            var row = new Row(bench);
            kinds.forEach(row::trySetup);
            row.become(Kind.NORMAL);
            bench.createCluster("");
            for (Kind kind : kinds) {
                row.check(kind);
                row.failOver(kind);
                row.machines.settle();
            }
        }
    }

    private void become(Kind kind) {
        System.out.println(bench.type().agent() + " meets " + kind);
        bench.devices().behave(kind.behaviourOf(bench.type()));
    }

    private void trySetup(Kind kind) {
        become(kind);
        if (kind == Kind.REFUSING) {
            assertShowsRefusal(bench.quorate(machines.machine(1), bench.setupCommand()));
        } else {
            assertThat(bench.succeeds(machines.machine(1), bench.setupCommand() + " --dry-run"))
                    .contains("Checking the fence device");
        }
    }

    private void check(Kind kind) {
        become(kind);
        if (kind == Kind.REFUSING) {
            assertShowsRefusal(bench.quorate(machines.machine(1), "check --now -t 20"));
        } else {
            bench.succeeds(machines.machine(1), "check --now -t 20");
        }
    }

    private void assertShowsRefusal(Output output) {
        assertThat(output.status()).as(output.out()).isNotIn(0, Output.TIMED_OUT);
        assertThat(output.out()).contains(Bench.refusalOf(bench.type()))
                .contains(bench.type() == DeviceType.POWER_STRIP ? "community" : "password")
                .doesNotContain("for usage", "Traceback").doesNotContainPattern("\\d\\d:\\d\\d:\\d\\d,\\d{3}");
    }

    /** The owner is cut off and keeps running the service, so only its device can make way for the other node. */
    private void failOver(Kind kind) throws IOException {
        Blade victim = machines.owner();
        Blade survivor = machines.other(victim);
        long since = System.nanoTime();
        switch (kind) {
            case REFUSING -> cutOffWhile(kind.behaviourOf(bench.type()), victim, Kind.NORMAL);
            case ONE_LOGIN -> cutOffWhile(Behaviour.PROMPT.withLogins(0), victim, kind);
            case NORMAL, SLOW_LOGIN, SLOW_SWITCH, SLOW_REPORT -> bench.cutOff(victim);
        }

        bench.await(kind + ": the service moves", () -> machines.running().contains(survivor));

        assertThat(bench.steps(Step.OFF, since)).as("%s", kind).map(PowerEvent::bay).containsExactly(victim.number());
        assertThat(bench.awaitStep(Step.ON, since).bay()).as("%s", kind).isEqualTo(victim.number());
        assertThat(machines.twice()).as("%s", kind).isEmpty();
    }

    /** Cuts the owner off while its device lets nobody in, and changes the device once a fencing has failed. */
    private void cutOffWhile(Behaviour closed, Blade victim, Kind afterwards) throws IOException {
        Blade survivor = machines.other(victim);
        int logged = bench.fencedLog(survivor).length();
        bench.devices().behave(closed);
        bench.cutOff(victim);
        bench.await("the fencing fails", () ->
                bench.fencedLog(survivor).substring(logged).contains("fence " + Bench.nameOf(victim) + " failed"));
        assertThat(bench.quorate(survivor, "check -t 20").status()).isEqualTo(2);
        assertThat(machines.running()).containsExactly(victim);
        become(afterwards);
    }
}

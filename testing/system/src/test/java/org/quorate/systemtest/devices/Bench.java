package org.quorate.systemtest.devices;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.quorate.demo.site.Blade;
import org.quorate.demo.site.Links;
import org.quorate.demo.site.Output;
import org.quorate.systemtest.devices.imitation.DeviceType;
import org.quorate.systemtest.devices.imitation.Devices;
import org.quorate.systemtest.devices.imitation.PowerEvent;
import org.quorate.systemtest.devices.imitation.PowerEvent.Step;
import org.quorate.systemtest.kit.BladeSsh;
import org.quorate.systemtest.kit.Build;
import org.quorate.systemtest.kit.Machines;
import org.quorate.systemtest.kit.Needs;
import org.quorate.systemtest.kit.Polling;
import org.quorate.systemtest.kit.Violations;

/** Two machines with Quorate, ssh and imitated fence devices, on which {@code quorate setup} creates a pair. */
final class Bench implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String BOOT = """
            #!/bin/sh
            [ -e /etc/cluster/cluster.conf ] && /etc/init.d/cman start && /etc/init.d/rgmanager start
            """;

    private final Machines machines;
    private final DeviceType type;
    private final Path logs;
    private final long began = System.nanoTime();
    private Devices devices;

    private Bench(Machines machines, DeviceType type, String name) {
        this.machines = machines;
        this.type = type;
        logs = Path.of("target", "devices", name);
    }

    /** Boots the machines, which have no cluster yet. Their logs will be kept under this name. */
    static Bench boot(Path folder, DeviceType type, String name) throws Exception {
        Devices.require(type);
        Needs.programs("/usr/sbin/sshd", "ssh");
        var bench = new Bench(Machines.boot(folder, 2), type, name);
        try {
            bench.devices = Devices.start(bench.machines.site(), type, folder);
            for (Blade machine : bench.machines.all()) {
                bench.machines.install(Build.TREE, machine);
                Files.writeString(machine.root().orElseThrow().resolve("etc/init.d/cluster.sh"), BOOT);
                bench.machines.sh(machine, "rm -f /etc/cluster/authkey; chmod +x /etc/init.d/cluster.sh; "
                        + BladeSsh.ENABLE);
            }
            return bench;
        } catch (Exception failed) {
            bench.machines.close();
            throw failed;
        }
    }

    /** What the agent of a type prints about a wrong password. */
    static String refusalOf(DeviceType type) {
        return switch (type) {
            case IPMI -> "Unable to obtain correct plug status";
            // The agent ignores the status 401, and fails on the body.
            case REDFISH -> "KeyError: 'Members'";
            case BLADECENTER, VCENTER -> "Unable to connect/login to fencing device";
            case POWER_STRIP -> "Timeout: No Response";
        };
    }

    static String nameOf(Blade machine) {
        return "amcluster" + machine.number();
    }

    Machines machines() {
        return machines;
    }

    Devices devices() {
        return devices;
    }

    DeviceType type() {
        return type;
    }

    /** The command that creates the pair with the device {@code power}, and leaves all of its times at the default. */
    String setupCommand() {
        var words = new ArrayList<>(List.of("setup bench amcluster1 amcluster2 --token 5000 -a power=" + type.agent()));
        type.sharedParameters().forEach(parameter -> words.add("power/" + parameter));
        machines.all().forEach(node -> words.add("power/" + nameOf(node) + ":" + type.parameterOf(node.number())));
        return String.join(" -o ", words);
    }

    /** Creates the pair, with further options for {@code quorate setup}, and starts the service {@code web}. */
    void createCluster(String options) {
        succeeds(machines.machine(1), setupCommand() + " " + options);
        succeeds(machines.machine(1), "service add web script name=web file=/etc/init.d/worker-web --no-wait");
        machines.settle();
    }

    /** Runs {@code quorate}. Its errors are part of its output, which must not show the password. */
    Output quorate(Blade machine, String arguments) {
        Output output = machine.run(LIMIT.multipliedBy(2), "sh", "-c", "quorate " + arguments + " 2>&1");
        System.out.printf("%s %s# quorate %s%n%s", time(System.nanoTime()), machine, arguments, output.out());
        assertThat(output.out()).doesNotContain(Devices.PASSWORD);
        return output;
    }

    /** Runs {@code quorate}, which must succeed, and returns its output. */
    String succeeds(Blade machine, String arguments) {
        Output output = quorate(machine, arguments);
        assertThat(output.status()).as("quorate %s: %s", arguments, output.out()).isZero();
        return output.out();
    }

    /** Cuts a node off from its peer and from the devices, until it boots again. It keeps running its service. */
    void cutOff(Blade machine) {
        machine.links(Links.NONE, "bond1");
    }

    /** Lets the nodes lose each other until one of them boots again. Both still reach the devices. */
    void split() {
        machines.site().module().run(LIMIT, "nsenter", "-t", "1", "-n", "sh", "-ec",
                "for node in am1 am2; do ip link set $node-bond1 type bridge_slave isolated on; done").text();
    }

    /** Waits until the devices have logged a step after a moment of {@link System#nanoTime}, and returns the first. */
    PowerEvent awaitStep(Step step, long since) {
        await("a device logs " + step, () -> !steps(step, since).isEmpty());
        return steps(step, since).getFirst();
    }

    List<PowerEvent> steps(Step step, long since) {
        return devices.eventsSince(since).stream().filter(event -> event.step() == step).toList();
    }

    /** The log of a running node's fenced. */
    String fencedLog(Blade machine) throws IOException {
        return Files.readString(machine.root().orElseThrow().resolve("var/log/cluster/fenced.log"));
    }

    void await(String event, Callable<Boolean> come) {
        Polling.await(event, LIMIT, Duration.ofMillis(200)).until(come);
    }

    private String time(long nanos) {
        return Duration.ofNanos(nanos - began).toSeconds() + " s";
    }

    /** Keeps the logs, and fails if the service has ever run on both nodes. */
    @Override
    public void close() throws IOException {
        try (machines) {
            // A node that is off has its logs on its disk too.
            machines.all().forEach(Blade::powerOn);
            machines.report(logs);
            Files.write(logs.resolve("devices.log"), devices.eventsSince(began).stream()
                    .map(event -> time(event.nanos()) + " blade " + event.bay() + " " + event.step()).toList());
            Violations.assertNone(machines.twice());
        }
    }
}
